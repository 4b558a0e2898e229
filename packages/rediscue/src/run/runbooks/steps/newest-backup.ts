import { isRediscueError } from '../../../common/errors/errors.ts';
import { age } from '../../../common/text/layout.ts';
import { plural } from '../../../common/text/plural.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { archivedUntil } from '../../../data/archive/format/archived-until.ts';
import { originOf } from '../../../data/backup/catalogue/identity.ts';
import { findBackup } from '../../../data/backup/catalogue/index.ts';
import type { KeptBackup } from '../../../data/backup/format/manifest.ts';
import type { BackupStore } from '../../../data/backup/stores/index.ts';
import { openStore } from '../../../data/backup/stores/index.ts';
import { storeAddress } from '../../../data/backup/stores/project-store.ts';
import { nameWithLogin } from '../../../stack/name-with-login.ts';
import type { Situation } from '../../plan/runbook.ts';
import { wholeTarget } from '../../servers/by-hand.ts';

/** What a person should know of the newest backup, before damaged data is cut. Nothing if there is none. */
export async function backupNotes({ project, target, view, tools }: Situation): Promise<string[]> {
  const { environment, signal } = tools;
  try {
    const store = await openStore(await storeAddress(undefined, project), environment);
    const backup = await findBackup(store, 'latest', signal, originOf(target));
    const { manifest } = backup;
    const keys = manifest.shards.reduce((sum, shard) => sum + shard.keys, 0);
    const made = age(Math.max(0, (view.nowMs - Date.parse(manifest.createdAt)) / 1000));
    const known = await nameWithLogin(originOf(target), { folder: project, environment, signal });
    const to = quoted(known ?? wholeTarget(target));
    return [
      ...(await archiveNotes(store, backup, signal)),
      `The newest backup is ${made} old and has ${plural(keys, 'key')}. ` +
        'To use that instead: rediscue run restore-backup',
      `Or add the keys that are missing afterwards: rediscue backup restore latest --keys '*' --to ${to}`,
    ];
  } catch (error) {
    // Without a backup, or if its store can't be read now, the repair is still the best that can be done.
    if (isRediscueError(error) && !signal.aborted) return [];
    throw error;
  }
}

/** Offers the archive, if it has writes from after this backup. */
export async function archiveNotes(store: BackupStore, backup: KeptBackup, signal: AbortSignal): Promise<string[]> {
  const until = await archivedUntil({ store, decrypt: null }, backup, signal).catch((error: unknown) => {
    if (isRediscueError(error) && !signal.aborted) return null;
    throw error;
  });
  if (until === null) return [];
  return [`The archive has later writes. To use it: rediscue run restore-backup --set at=${until.toISOString()}`];
}
