import { listBackups } from '../../backup/catalogue/index.ts';
import { textContent } from '../../backup/format/objects.ts';
import type { BackupStore } from '../../backup/stores/index.ts';

/**
 * By the ID of a backup, the last time at which its cluster had the same shards: Unix time in milliseconds. Later, a
 * replay would delete the keys that moved to a new shard, and have no copy of them.
 */
export type Limits = ReadonlyMap<string, number>;

/** Where nobody saw when it began, keys may have moved to a new shard for so long before it was noticed. */
export const joiningMs = 60_000;

const folder = 'archive/limits/';
const nameOf = (id: string, until: number): string => `${folder}${id}-${until}`;

export async function listLimits(store: BackupStore, signal: AbortSignal): Promise<Limits> {
  const limits = new Map<string, number>();
  for await (const { name } of store.list(folder, { signal })) {
    const [, id, until] = /^(.+)-(\d+)$/.exec(name.slice(folder.length)) ?? [];
    if (id !== undefined) limits.set(id, Math.min(Number(until), limits.get(id) ?? Number.POSITIVE_INFINITY));
  }
  return limits;
}

/** Gives a limit to each backup of a target that has none. */
export async function limitBackups(
  store: BackupStore,
  target: string,
  until: number,
  signal: AbortSignal,
): Promise<void> {
  const limits = await listLimits(store, signal);
  for (const { manifest } of (await listBackups(store, signal)).backups)
    if (manifest.target === target && !limits.has(manifest.id))
      await store.put(nameOf(manifest.id, until), textContent('\n'), { signal });
}

export const removeLimit = (store: BackupStore, id: string, until: number, signal: AbortSignal) =>
  store.remove(nameOf(id, until), { signal });
