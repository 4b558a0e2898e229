import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { Context } from '../../../common/command/context.ts';
import { settleDoubt } from '../../../common/command/doubt.ts';
import { errors, isRediscueError } from '../../../common/errors/errors.ts';
import { printable } from '../../../common/text/printable.ts';
import { zonedTime } from '../../../common/time/zoned-time.ts';
import { loadConfig } from '../../../config/load.ts';
import { archivedUntil } from '../../../data/archive/restore.ts';
import { findArchiveDoubt, findLatestDoubt, type MeantSource } from '../../../data/backup/catalogue/doubts.ts';
import { findFullerBackup } from '../../../data/backup/catalogue/emptied.ts';
import { originOf, timeOf } from '../../../data/backup/catalogue/identity.ts';
import { findBackup } from '../../../data/backup/catalogue/index.ts';
import { skippedDocument, skippedLines } from '../../../data/backup/catalogue/skipped-lines.ts';
import type { KeptBackup, Manifest } from '../../../data/backup/format/manifest.ts';
import { notDumpedLines } from '../../../data/backup/format/not-dumped.ts';
import { readableStore } from '../../../data/backup/format/readable-store.ts';
import { assertOpens, type ReadableStore } from '../../../data/backup/format/shard-content.ts';
import { existingStore } from '../../../data/backup/stores/chosen-store.ts';
import { storeAddress } from '../../../data/backup/stores/project-store.ts';
import { explainRights } from '../../../data/group/missing-right.ts';
import { layout } from '../../../stack/layout.ts';
import { oneTarget } from '../../../stack/one-target.ts';
import { locate } from '../../../stack/open-stack.ts';
import { sourceFromFiles } from './from-files.ts';
import { rebuiltAt } from './point-in-time.ts';
import type { RestoreRequest } from './request.ts';
import { type KeysRestore, restoreSomeKeys } from './some-keys.ts';
import { type RestoreSource, sourceInJournal } from './source.ts';
import { type FolderRestore, restoreIntoFolder } from './to-folder.ts';
import { restoreAllData, type ServerRestore } from './to-server.ts';

export type Restore = FolderRestore | ServerRestore | KeysRestore;

/** `rediscue backup restore` */
export async function restoreBackup(request: RestoreRequest, context: Context): Promise<Restore> {
  await refuseFolder(request, context);
  const { backup: id, to, pointInTime, keys } = request;
  const into =
    'folder' in to ? to : { named: to.server, target: await oneTarget(to.server, context, { isOfRun: true }) };
  const target = 'target' in into ? into.target : null;
  const restore = (source: RestoreSource): Promise<Restore> => {
    if ('folder' in into) return restoreIntoFolder(into.folder, source, request, context);
    const restoring =
      keys === null
        ? restoreAllData(into, source, request, context)
        : restoreSomeKeys(into, source, keys, request, context);
    return restoring.catch(explainRights(into.target));
  };
  const restoreInstead = ({ backup, without }: MeantSource): Promise<Restore> => {
    const rest = { ...(without === 'at' && { pointInTime: null }), ...(without === 'store' && { store: undefined }) };
    return restoreBackup({ ...request, backup, ...rest }, context);
  };
  await using files = await sourceFromFiles(request, context, target);
  // Awaited here, as below: what was made for this restore is deleted at the end of the block.
  if (files?.doubt) return await restoreInstead(await settleDoubt(files.doubt, request));
  if (files !== null) return await restore(files);
  const address = await storeAddress(request.store, context.folder);
  const store = await existingStore(address, context);
  const backup = await findBackup(store, id, context.signal, target && originOf(target));
  const at = pointInTime !== null && 'at' in pointInTime ? pointInTime.at : null;
  const doubt = findLatestDoubt(backup, at instanceof Date ? at : pointInTime !== null);
  if (doubt !== null) return await restoreInstead(await settleDoubt(doubt, request));
  const { manifest } = backup;
  const readable = await readableStore(store, manifest, request);
  await assertOpens(readable, manifest, context.signal);
  await using rebuilt =
    pointInTime === null ? null : await rebuiltAt(pointInTime, readable, manifest, request, target, context);
  const atEnd = rebuilt !== null && at === 'latest' && findArchiveDoubt(rebuilt.manifest, rebuilt.base, backup.regular);
  const meant = atEnd ? await settleDoubt(atEnd, request) : null;
  // The other candidate is the one that was just rebuilt.
  if (meant?.without === 'at') return await restoreInstead(meant);
  const fuller = rebuilt === null ? await findFullerBackup(store, manifest, context.signal) : null;
  const source: RestoreSource = {
    ...(rebuilt ?? { readable, manifest }),
    title: titleOf(rebuilt?.manifest ?? manifest, rebuilt?.words),
    notes: [
      ...notDumpedLines(manifest),
      // A point in time has the same data from whichever backup it starts, unless the archive ends before a newer one.
      ...(pointInTime === null || at === 'latest' ? skippedLines(backup) : []),
      ...(rebuilt?.notes ?? (id === 'latest' ? await laterWrites(readable, backup, context.signal) : [])),
    ],
    about: { ...rebuilt?.about, ...skippedDocument(backup) },
    extras: readable,
    fuller,
    store,
    inJournal: sourceInJournal(address, manifest, rebuilt !== null, request, context),
  };
  return await restore(source);
}

/** `latest` should mean the newest data, but an archive may have newer data than the newest backup. */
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

/** A store would be taken for a server that doesn't answer. Throws `cli/bad-value`. */
async function refuseFolder({ to, store }: RestoreRequest, context: Context): Promise<void> {
  if ('folder' in to) {
    if (store === undefined && (await kindOf(to.folder, context)) === 'store')
      throw errors.badValue({
        option: '--dir',
        value: printable(to.folder),
        right: "That is a folder of backups. Name it with --store. --dir is the server's data folder.",
      });
    return;
  }
  const kind = await kindOf(to.server, context);
  if (kind === 'store')
    throw errors.badValue({
      option: '--to',
      value: printable(to.server),
      right: 'Those are backups, not a server. Name them with --store. --to is the server to restore to.',
    });
  if (kind === 'folder')
    throw errors.badValue({
      option: '--to',
      value: printable(to.server),
      right:
        'That is a folder, not a server. Did you mean --dir? It restores into the data folder of a stopped server.',
    });
}

async function kindOf(text: string, context: Context): Promise<'store' | 'folder' | null> {
  if (/^s3:\/\//i.test(text)) return 'store';
  if (text.includes('://') || existsSync(layout(locate(text, context).folder).stack)) return null;
  const names = await readdir(resolve(context.folder, text)).catch(() => null);
  if (names === null || Object.hasOwn((await loadConfig(context.folder))?.settings.targets ?? {}, text)) return null;
  if (names.some((name) => timeOf(name) !== null)) return 'store';
  // A service is often called like the folder beside it.
  return /[/\\]|^\./.test(text) ? 'folder' : null;
}
