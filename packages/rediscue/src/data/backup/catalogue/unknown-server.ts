import { resolveHost } from '../../../diagnose/sources/probes/wire/resolve.ts';
import type { Target } from '../../../redis/target/index.ts';
import type { BackupStore } from '../stores/index.ts';
import { originOf } from './identity.ts';
import { listBackups } from './index.ts';

const lookupMs = 2000;

/**
 * Whether a target is most likely a typing error: it was typed, its host does not exist, and the store has no backup of
 * it. A target that existed before, or that a file names, counts as lost. Without an answer of the name servers nothing
 * is known.
 */
export async function isUnknownServer(target: Target, store: BackupStore, signal: AbortSignal): Promise<boolean> {
  const { sources, addresses } = target.fact;
  if (sources[0]?.kind !== 'argument' || addresses.length === 0) return false;
  const answers = await Promise.all(
    addresses.map(({ host }) => resolveHost(host, (ms) => Math.min(ms, lookupMs), signal)),
  );
  if (answers.some(({ state }) => state !== 'not-found')) return false;
  const { backups } = await listBackups(store, signal);
  return backups.every(({ manifest }) => manifest.target !== originOf(target));
}
