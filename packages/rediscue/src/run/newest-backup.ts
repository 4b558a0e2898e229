import { isRediscueError } from '../common/errors.ts';
import { plural } from '../common/plural.ts';
import { quoted } from '../common/quoted.ts';
import { age } from '../common/text/layout.ts';
import { findBackup } from '../data/backup/catalogue.ts';
import { originOf } from '../data/backup/identity.ts';
import { storeAddress } from '../data/backup/project-store.ts';
import { openStore } from '../data/backup/stores/index.ts';
import { nameWithLogin } from '../stack/name-with-login.ts';
import { wholeTarget } from './by-hand.ts';
import type { Situation } from './runbook.ts';

/** What a person should know of the newest backup, before damaged data is cut. Nothing if there is none. */
export async function backupNotes({ project, target, view, tools }: Situation): Promise<string[]> {
  const { environment, signal } = tools;
  try {
    const store = await openStore(await storeAddress(undefined, project), environment);
    const { manifest } = await findBackup(store, 'latest', signal, originOf(target));
    const keys = manifest.shards.reduce((sum, shard) => sum + shard.keys, 0);
    const made = age(Math.max(0, (view.nowMs - Date.parse(manifest.createdAt)) / 1000));
    const known = await nameWithLogin(originOf(target), { folder: project, environment, signal });
    const to = quoted(known ?? wholeTarget(target));
    return [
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
