import { stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { linkOf, namesIn, procPath } from '../../../../common/os/proc.ts';
import type { DataFact } from '../../../../facts/index.ts';

type WrittenLog = NonNullable<NonNullable<DataFact['appendOnly']>['written']>;

export interface LogNames {
  /** The data directory, as this process reaches it. */
  directory: string;
  /** `appendfilename` */
  file: string;
  /** `appenddirname` */
  folder: string;
}

const deletedMark = / \(deleted\)$/;

/**
 * The log that a running server appends to, and whether its next start reads it. `parts` are the files that a start
 * reads. Undefined: its open files can't be seen, or none of them is a log.
 */
export async function writtenLog(
  pid: number,
  names: LogNames,
  parts: readonly string[],
): Promise<WrittenLog | undefined> {
  const own = new RegExp(`^${RegExp.escape(names.file)}(\\.\\d+\\.incr\\.aof)?$`);
  const open = (namesIn(procPath(pid, 'fd')) ?? []).flatMap((name) => {
    const descriptor = procPath(pid, `fd/${name}`);
    const link = linkOf(descriptor);
    return link?.startsWith('/') && own.test(basename(link.replace(deletedMark, ''))) ? [{ descriptor, link }] : [];
  });
  let found: WrittenLog | undefined;
  for (const { descriptor, link } of open) {
    const info = await stat(descriptor).catch(() => null);
    if (info === null) continue;
    const file = link.replace(deletedMark, '');
    // A server before 7.0 has one file, and reads it whatever else is there.
    const read = basename(file) === names.file ? [join(names.directory, names.file)] : parts;
    const isDeleted = info.nlink === 0 || deletedMark.test(link);
    const same = await Promise.all(
      read.map(async (path) => {
        const other = await stat(path).catch(() => null);
        // Some network file systems give a file another number each time; there the path has to do.
        const isPath = !isDeleted && other !== null && path.replace(/^\/proc\/\d+\/root/, '') === file;
        return isPath || (other?.ino === info.ino && other.dev === info.dev);
      }),
    );
    // After a rewrite, the server has the old file open for a moment too.
    if (same.includes(true)) return { file, state: 'read' };
    found = { file, state: isDeleted ? 'deleted' : 'elsewhere' };
  }
  return found;
}
