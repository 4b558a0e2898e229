import { createReadStream, existsSync } from 'node:fs';
import { access, appendFile, type FileHandle, open, readFile, stat, unlink, writeFile } from 'node:fs/promises';
import { basename, join, parse, relative, resolve } from 'node:path';
import { z } from 'zod';
import { errors } from '../../common/errors/errors.ts';
import { isSystemError, reason } from '../../common/errors/system-error.ts';
import { giveBack } from '../../common/os/file-owner.ts';
import { guardSpace } from '../../data/backup/sources/server-disk.ts';
import { keysErrors } from '../../data/keys/index.ts';
import type { Tools } from '../servers/tools.ts';
import { UsedLength } from './used-length.ts';

/** Where a step saves what it changes: `file` is a path from the project, or a name in the run's own folder. */
export const Copy = z.object({ file: z.string(), in: z.enum(['project', 'run']) });
export type Copy = z.infer<typeof Copy>;

type Folders = Pick<Tools, 'project' | 'folder'>;

/** Lists the files that a step has written. */
const listOf = ({ file }: Copy, { folder }: Folders): string => join(folder, `${basename(file)}.files`);

const usedLengthOf = (path: string, { folder }: Folders): string => join(folder, `${basename(path)}.used`);

/** Has the length of a file that was closed. Earlier releases didn't write it. */
const lengthOf = (path: string, { folder }: Folders): string => join(folder, `${basename(path)}.length`);

/**
 * A new file in which a step saves what it is about to change. One that stays empty is removed. Whoever continues a
 * step after a crash gets another one, in the run's folder: the end of the first may be cut off. Throws
 * `output/not-written` and `backup/shared-disk`.
 */
export async function newCopy(copy: Copy, folders: Folders & Partial<Pick<Tools, 'target' | 'signal'>>, begin: Buffer) {
  const failed = (error: unknown) =>
    isSystemError(error)
      ? errors.notWritten(
          { file: copy.file, why: error.code === 'EEXIST' ? 'it already exists' : reason(error) },
          { cause: error },
        )
      : error;
  const { folder, project, target, signal } = folders;
  const before = await pathsOf(copy, folders);
  const { name, ext } = parse(copy.file);
  const path =
    before.length === 0
      ? resolve(copy.in === 'project' ? project : folder, copy.file)
      : join(folder, `${name}.${before.length + 1}${ext}`);
  // The project may be moved before an undo.
  const inProject = relative(project, path);
  const entry = `${JSON.stringify(inProject.startsWith('..') ? path : inProject)}\n`;
  const assertSpace = target && signal && (await guardSpace(path, target, signal));
  let file: FileHandle;
  try {
    // Only this run writes to its folder. An empty file elsewhere may be that of another command.
    const isLeft = copy.in === 'run' && (await isEmptyFile(path));
    file = await open(path, isLeft ? 'a' : 'wx', 0o600);
    giveBack(path);
  } catch (error) {
    throw failed(error);
  }
  let isEmpty = true;
  let size = 0;
  const used = new UsedLength(usedLengthOf(path, folders));
  return {
    get isEmpty() {
      return isEmpty;
    },
    /** Takes a whole batch, and resolves once it is on the disk. */
    add: async (content: Buffer) => {
      await assertSpace?.(content.length);
      try {
        if (isEmpty) await appendFile(listOf(copy, folders), entry, { mode: 0o600, flush: true });
        const whole = isEmpty ? Buffer.concat([begin, content]) : content;
        isEmpty = false;
        await file.appendFile(whole);
        await file.datasync();
        size += whole.length;
      } catch (error) {
        throw failed(error);
      }
    },
    /** The keys of this many bytes at its end are unchanged so far. After an interruption, they don't count. */
    setUnused: (bytes: number) => {
      try {
        used.set(size - bytes);
      } catch (error) {
        throw failed(error);
      }
    },
    [Symbol.asyncDispose]: async () => {
      if (used.bytes !== null) await file.truncate(used.bytes);
      if (!isEmpty) await file.sync();
      await file.close();
      // On a full disk, the copy itself matters more.
      if (!isEmpty)
        await writeFile(lengthOf(path, folders), String(used.bytes ?? size), { mode: 0o600 }).catch(() => null);
      used.remove();
      if (isEmpty) await unlink(path);
    },
  };
}

/** A step that was killed before it had found a key has left one. */
const isEmptyFile = async (path: string): Promise<boolean> => {
  const found = await stat(path).catch(() => null);
  return found?.isFile() === true && found.size === 0;
};

/**
 * What a step has saved, the newest file first. Throws `keys/no-file` if one is gone, and after the last one
 * `keys/short-file` if one has lost its end.
 */
export async function* savedIn(
  copy: Copy,
  folders: Folders,
  { mayBeGone = false } = {},
): AsyncGenerator<AsyncIterable<Buffer>> {
  const paths = (await pathsOf(copy, folders)).filter((path) => !mayBeGone || existsSync(path));
  for (const path of paths)
    await access(path).catch((error: unknown) => {
      throw keysErrors.noFile({ file: path, why: isSystemError(error) ? reason(error) : String(error) });
    });
  let short: Error | null = null;
  for (const path of paths.toReversed()) {
    const used = await UsedLength.read(usedLengthOf(path, folders));
    const saved = used ?? Number(await readFile(lengthOf(path, folders), 'utf8').catch(() => ''));
    const { size } = await stat(path);
    if (size < saved) short = keysErrors.shortFile({ file: relative(folders.project, path), size, saved });
    if (used !== 0) yield createReadStream(path, used === null ? {} : { end: used - 1 });
  }
  if (short !== null && !mayBeGone) throw short;
}

/** The size of what a step has saved. `savedIn` reports a file that is gone. */
export async function savedBytes(copy: Copy, folders: Folders): Promise<number> {
  let sum = 0;
  for (const path of await pathsOf(copy, folders)) sum += (await stat(path).catch(() => null))?.size ?? 0;
  return sum;
}

export const pathsOf = async (copy: Copy, folders: Folders): Promise<string[]> =>
  (await filesOf(copy, folders)).map((file) => resolve(folders.project, file));

/** The files that a step has written, from the project's folder, the oldest first. */
export async function filesOf(copy: Copy, folders: Folders): Promise<string[]> {
  const text = await readFile(listOf(copy, folders), 'utf8').catch(() => '');
  // A line that was cut off names a file that is still empty.
  return text
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as string);
}
