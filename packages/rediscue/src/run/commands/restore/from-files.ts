import { readdir, stat } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import type { Context } from '../../../common/command/context.ts';
import type { Doubt } from '../../../common/command/doubt.ts';
import { errors } from '../../../common/errors/errors.ts';
import { printable } from '../../../common/text/printable.ts';
import { zonedTime } from '../../../common/time/zoned-time.ts';
import { describeFiles, type MeantSource } from '../../../data/backup/catalogue/doubts.ts';
import { timeOf } from '../../../data/backup/catalogue/identity.ts';
import { assertPresent, isPath } from '../../../data/backup/catalogue/refuse-file.ts';
import { backupErrors } from '../../../data/backup/errors.ts';
import { explainInterruption } from '../../../data/backup/explain-interruption.ts';
import { total } from '../../../data/backup/format/contents.ts';
import { backupOfFiles } from '../../../data/backup/from-files/backup-of-files.ts';
import { type DataFiles, dataFilesAt, otherLogs } from '../../../data/backup/from-files/data-files.ts';
import { otherSnapshot, savedAt } from '../../../data/backup/from-files/file-times.ts';
import { refusePacked } from '../../../data/backup/from-files/packed-file.ts';
import { imageOf, withProgramOrImage } from '../../../data/backup/scratch/any-program.ts';
import { scratchOf } from '../../../data/backup/scratch/index.ts';
import { openStore } from '../../../data/backup/stores/index.ts';
import { storeAddress } from '../../../data/backup/stores/project-store.ts';
import type { Target } from '../../../redis/target/index.ts';
import type { RestoreRequest } from './request.ts';
import { type RestoreSource, sourceInJournal } from './source.ts';

interface NamedFiles {
  path: string;
  files: DataFiles;
  /** They were given instead of a store. */
  isStore: boolean;
}

/** Files of a server that were named instead of a backup; null if there are none. */
async function namedFiles({ backup: id, store }: RestoreRequest, { folder }: Context): Promise<NamedFiles | null> {
  const named = id === 'latest' ? store : id;
  // The folder of a backup is no data folder.
  if (named === undefined || named.includes('://') || timeOf(basename(id)) !== null) return null;
  const path = resolve(folder, named);
  const isStore = id === 'latest';
  if (isStore && (await readdir(path).catch(() => [])).some((name) => timeOf(name) !== null)) return null;
  if (isPath(id)) await assertPresent(path);
  const files = await dataFilesAt(path);
  // An ID has neither. What exists is meant.
  const found = files === null && !isStore && /[./]/.test(named) ? await stat(path).catch(() => null) : null;
  if (found?.isFile()) await refusePacked(path);
  if (found !== null) throw backupErrors.noDataFile({ file: path });
  for (const part of files?.kind === 'log' ? files.files : []) await assertPresent(part);
  return files && { path, files, isStore };
}

/** Makes a backup of a dump.rdb or an append-only file that was named instead of one. Null if none was. */
export async function sourceFromFiles(
  request: RestoreRequest,
  context: Context,
  target: Target | null,
): Promise<(RestoreSource & AsyncDisposable & { doubt: Doubt<MeantSource> | null }) | null> {
  const named = await namedFiles(request, context);
  if (named === null) return null;
  const { path, files, isStore } = named;
  const point = request.pointInTime;
  const beforeCommand = point !== null && 'beforeCommand' in point ? point.beforeCommand : null;
  if (point !== null && (beforeCommand === null || files.kind === 'snapshot'))
    throw errors.conflictingOptions({
      options: `${printable(path)} and a point in time`,
      why:
        files.kind === 'snapshot'
          ? 'A snapshot has the data of one time only. Remove the option.'
          : 'An append-only file has no times. Use --before-command, such as --before-command FLUSHALL.',
    });
  const { signal } = context;
  const address = await storeAddress(isStore ? undefined : request.store, context.folder);
  const store = await openStore(address, context.environment);
  const scratch = await scratchOf(request, context, target);
  let step = '';
  using _ = request.progress?.(() => `${path}: ${step}`);
  const onStep = (next: string) => {
    step = next;
  };
  const at = await savedAt(files);
  const image = imageOf(request.server === undefined ? target : null, signal);
  const made = await explainInterruption(signal, 'nothing was changed', () =>
    withProgramOrImage(scratch.program, image, (program) =>
      backupOfFiles({ ...scratch, program, files, beforeCommand, onStep, signal }),
    ),
  );
  const other = beforeCommand === null ? await otherSnapshot(files, made, signal) : null;
  const log = { keys: total(made.manifest).keys, at, isStore };
  const doubt = other !== null && files.kind === 'log' ? describeFiles({ ...log, parts: files.files }, other) : null;
  const notes = [
    ...(/\.\d+\.incr\.aof$/.test(path)
      ? ['Warning: this part has only the writes since the last rewrite. For all data, name its folder.']
      : []),
    ...(/\.\d+\.base\.(aof|rdb)$/.test(path)
      ? ['Warning: this part lacks the writes since the last rewrite. For all data, name its folder.']
      : []),
    ...(await otherLogs(path, files)).map(
      (log) =>
        `Warning: this leaves out the append-only file ${printable(log)}, which may have newer data. Unless it is ` +
        'damaged, you can name it instead of the folder.',
    ),
    ...(made.isCutShort
      ? ['The append-only file ends in the middle of a command or transaction, which is left out.']
      : []),
  ];
  const time =
    beforeCommand === null
      ? `of ${at === null ? 'an unknown time' : zonedTime(at)}`
      : `before the last ${printable(beforeCommand.join(' '))}`;
  return {
    ...made,
    doubt,
    title: `${path} ${time}`,
    notes,
    about: { file: path, isCutShort: made.isCutShort, otherSnapshot: other },
    fuller: null,
    store,
    extras: { store, decrypt: null },
    inJournal: sourceInJournal(address, made.manifest, true, request, context),
  };
}
