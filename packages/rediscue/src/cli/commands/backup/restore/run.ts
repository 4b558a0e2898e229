import { errors, isRediscueError } from '../../../../common/errors.ts';
import { zonedTime } from '../../../../common/zoned-time.ts';
import { archivedUntil } from '../../../../data/archive/restore.ts';
import { assertCertain, findBackup } from '../../../../data/backup/catalogue.ts';
import { findFullerBackup } from '../../../../data/backup/emptied.ts';
import { originOf } from '../../../../data/backup/identity.ts';
import type { KeptBackup, Manifest } from '../../../../data/backup/manifest.ts';
import { storeAddress } from '../../../../data/backup/project-store.ts';
import { assertOpens, type ReadableStore } from '../../../../data/backup/shard-content.ts';
import { skippedDocument, skippedLines } from '../../../../data/backup/skipped-lines.ts';
import { oneTarget } from '../../../../stack/one-target.ts';
import type { Outcome, World } from '../../../command.ts';
import { existingStore } from '../chosen-store.ts';
import { readableStore } from '../readable-store.ts';
import { sourceFromFiles } from './from-files.ts';
import type { RestoreCall } from './options.ts';
import { pointInTimeOf, rebuiltAt } from './point-in-time.ts';
import { refuseFolder } from './refuse-folder.ts';
import { runRestoreKeys, selectionOf } from './some-keys.ts';
import { type RestoreSource, sourceInJournal } from './source.ts';
import { runRestoreToFolder } from './to-folder.ts';
import { runRestoreToServer } from './to-server.ts';

export async function runRestore(call: RestoreCall, world: World): Promise<Outcome> {
  const { to, dir } = call.options;
  if (to !== undefined && dir !== undefined)
    throw errors.conflictingOptions({
      options: '--to and --dir',
      why: 'Use --to for a running server, or --dir for a stopped one.',
    });
  if (to === undefined && dir === undefined)
    throw errors.missingArgument({
      name: '--to TARGET or --dir DIR',
      command: 'backup restore',
      example: 'rediscue backup restore latest --dir /var/lib/redis',
    });
  await refuseFolder(call.options, world);
  const selection = selectionOf(call.options);
  const pointInTime = pointInTimeOf(call.options);
  const target = to === undefined ? null : await oneTarget(to, world);
  const restore = (source: RestoreSource) => {
    if (target === null) return runRestoreToFolder(dir as string, source, call, world);
    if (selection !== null) return runRestoreKeys(target, source, selection, call, world);
    return runRestoreToServer(target, source, call, world);
  };
  await using files = await sourceFromFiles(call, pointInTime, world);
  // Awaited here, as below: what was made for this restore is deleted at the end of the block.
  if (files !== null) return await restore(files);
  const address = await storeAddress(call.options.store, world.folder);
  const store = await existingStore(address, world);
  const [id = 'latest'] = call.arguments;
  const backup = await findBackup(store, id, world.signal, target && originOf(target));
  // Scripts rely on `latest --dir`. It changes no running server, and says which backup it took.
  if (target !== null) assertCertain(backup, pointInTime !== null);
  const { manifest } = backup;
  const readable = await readableStore(store, manifest, call.options);
  await assertOpens(readable, manifest, world.signal);
  await using rebuilt =
    pointInTime === null ? null : await rebuiltAt(pointInTime, readable, manifest, call, target, world);
  const fuller = rebuilt === null ? await findFullerBackup(store, manifest, world.signal) : null;
  const source: RestoreSource = {
    ...(rebuilt ?? { readable, manifest }),
    title: titleOf(rebuilt?.manifest ?? manifest, rebuilt?.words),
    notes: [
      // A point in time has the same data from whichever backup it starts, unless the archive ends before a newer one.
      ...(pointInTime === null || ('at' in pointInTime && pointInTime.at === 'latest') ? skippedLines(backup) : []),
      ...(rebuilt?.notes ?? (id === 'latest' ? await laterWrites(readable, backup, world.signal) : [])),
    ],
    about: { ...rebuilt?.about, ...skippedDocument(backup) },
    extras: readable,
    fuller,
    store,
    inJournal: sourceInJournal(address, manifest, rebuilt !== null, call.options, world),
  };
  return await restore(source);
}

/** Who asks for `latest` wants the newest data, and an archive may have newer data than the newest backup. */
async function laterWrites(readable: ReadableStore, backup: KeptBackup, signal: AbortSignal): Promise<string[]> {
  const until = await archivedUntil(readable, backup, signal).catch((error: unknown) => {
    // The backup doesn't need the archive.
    if (isRediscueError(error) && !signal.aborted) return null;
    throw error;
  });
  return until === null
    ? []
    : [`The archive goes on until ${zonedTime(until)}. To restore the writes since this backup too, add --at latest.`];
}

const titleOf = (
  { id, target, createdAt }: Manifest,
  time = `on ${createdAt.slice(0, 16).replace('T', ' ')} UTC`,
): string => `${target} ${time} (${id})`;
