import type { Context } from '../../../common/command/context.ts';
import { isRediscueError } from '../../../common/errors/errors.ts';
import { addressText } from '../../../common/network/address.ts';
import { signalWithin } from '../../../common/time/deadline.ts';
import type { Stack } from '../../../stack/stack.ts';
import { total } from '../format/contents.ts';
import type { Manifest } from '../format/manifest.ts';
import { openStore } from '../stores/index.ts';
import { storeAddress } from '../stores/project-store.ts';
import { listBackups } from './index.ts';

/** A store that doesn't answer in this time is ignored. */
const patienceMs = 5000;

export interface NewestBackup {
  id: string;
  /** ISO time. */
  at: string;
  keys: number;
  isEncrypted: boolean;
}

/**
 * The newest backup of a stack that holds keys, in the store that commands use by themselves. Null: there is none, or
 * it cannot be read.
 */
export async function newestBackup({ host, nodes }: Stack, context: Context): Promise<NewestBackup | null> {
  const within = signalWithin(patienceMs, context.signal);
  const addresses = new Set(nodes.map(({ port }) => addressText({ host, port })));
  const isOurs = ({ shards, incident }: Manifest) =>
    !incident && shards.some(({ source }) => addresses.has(source.server));
  try {
    const store = await openStore(await storeAddress(undefined, context.folder), context.environment);
    const { backups } = await listBackups(store, within);
    const newest = backups.find(({ manifest }) => isOurs(manifest) && total(manifest).keys > 0)?.manifest;
    if (newest === undefined) return null;
    return { id: newest.id, at: newest.createdAt, keys: total(newest).keys, isEncrypted: newest.encryption !== null };
  } catch (error) {
    if (!isRediscueError(error) && !within.aborted) throw error;
    return null;
  }
}
