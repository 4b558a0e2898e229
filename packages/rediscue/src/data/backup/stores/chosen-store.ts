import { basename, dirname } from 'node:path';
import type { Context } from '../../../common/command/context.ts';
import { errors } from '../../../common/errors/errors.ts';
import { printable } from '../../../common/text/printable.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { timeOf } from '../catalogue/identity.ts';
import { type BackupStore, openStore } from './index.ts';
import { storeAddress } from './project-store.ts';

/** The store that was named, or that of rediscue.yaml, or the folder `redis-backups`. */
export const chosenStore = async (given: string | undefined, { folder, environment }: Context): Promise<BackupStore> =>
  openStore(await storeAddress(given, folder), environment, folder);

/**
 * The same for a command that reads: a typing error must not look like a store without backups. Throws `store/missing`
 * and `cli/bad-value`.
 */
export async function existingStore(given: string | undefined, context: Context): Promise<BackupStore> {
  const store = await chosenStore(given, context);
  await store.assertExists({ signal: context.signal });
  await refuseOneBackup(store, context.signal);
  return store;
}

/** The folder of one backup would look like a store without any. */
async function refuseOneBackup(store: BackupStore, signal: AbortSignal): Promise<void> {
  const { address } = store;
  const id = basename(address);
  if (timeOf(id) === null) return;
  for await (const { name } of store.list('redis_', { signal })) if (name.includes('/')) return;
  throw errors.badValue({
    option: '--store',
    value: printable(address),
    right:
      'That is one backup. --store is the folder above it, and the name of the backup is its ID: ' +
      `rediscue backup show ${id} --store ${quoted(dirname(address))}`,
  });
}
