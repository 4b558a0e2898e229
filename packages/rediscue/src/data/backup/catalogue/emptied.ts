import { dayMs } from '../../../common/time/duration.ts';
import { type Contents, canReplace, contentsOf, nearlyEmpty } from '../format/contents.ts';
import type { Manifest } from '../format/manifest.ts';
import type { BackupStore } from '../stores/index.ts';
import { olderBackups } from './index.ts';

/** Reading thousands of backups would take too long. If a server shrank for good, a few backups show it. */
const maxManifests = { empty: 200, smaller: 8 };

const maxManifestsFor = ({ keys }: Contents): number => (keys === 0 ? maxManifests.empty : maxManifests.smaller);

/** The newest older backup of the same server with data that this one lacks. Null if there is none. */
export async function findFullerBackup(
  store: BackupStore,
  manifest: Manifest,
  signal: AbortSignal,
): Promise<Manifest | null> {
  const own = contentsOf(manifest);
  let left = maxManifestsFor(own);
  for await (const older of olderBackups(store, manifest, signal)) {
    if (!canReplace(own, contentsOf(older), nearlyEmpty)) return older;
    left -= 1;
    if (left === 0) break;
  }
  return null;
}

/** The same among backups that were read: `older` are those of the same server, the newest first. */
export function pickFullerBackup(manifest: Manifest, older: readonly Manifest[]): Manifest | null {
  const own = contentsOf(manifest);
  return older.slice(0, maxManifestsFor(own)).find((each) => !canReplace(own, contentsOf(each), nearlyEmpty)) ?? null;
}

/** A server whose newest backup is empty or nearly so, though an older one holds data. */
export interface EmptiedServer {
  target: string;
  id: string;
  at: string;
  keys: number;
  full: { id: string; at: string; keys: number };
}

/** A server that has had no backup while this many were made is probably retired. */
const maxNewest = 32;

/** `byTarget`: the regular backups of each server, the newest first. */
export async function emptiedServers(
  store: BackupStore,
  byTarget: readonly Manifest[][],
  signal: AbortSignal,
): Promise<EmptiedServer[]> {
  const emptied: EmptiedServer[] = [];
  const all = byTarget.flat();
  for (const [last, ...older] of byTarget) {
    if (last === undefined || all.filter(({ createdAt }) => createdAt > last.createdAt).length >= maxNewest) continue;
    const { keys, isUncounted } = contentsOf(last);
    if (isUncounted) continue;
    const found = keys === 0 ? await findFullerBackup(store, last, signal) : lastBeforeLoss(last, older);
    if (found === null) continue;
    const full = { id: found.id, at: found.createdAt, keys: contentsOf(found).keys };
    emptied.push({ target: last.target, id: last.id, at: last.createdAt, keys, full });
  }
  return emptied;
}

const minLostKeys = 100;
/** After this time, the smaller size counts as the usual one. */
const lossMs = 7 * dayMs;

/**
 * An app writes new keys as soon as its server was emptied. Caches and queues shrink too, so only keys without a TTL
 * count, and only if all backups of the week before had them, at least two: a backlog is in just some.
 */
function lastBeforeLoss(last: Manifest, older: readonly Manifest[]): Manifest | null {
  const permanentKeys = (manifest: Manifest) =>
    [...(contentsOf(manifest).permanent?.values() ?? [])].reduce((sum, keys) => sum + keys, 0);
  const needed = Math.max(minLostKeys, permanentKeys(last) / nearlyEmpty);
  const isFull = (manifest: Manifest) => permanentKeys(manifest) >= needed;
  const isWithin = (one: Manifest, of: Manifest) => Date.parse(of.createdAt) - Date.parse(one.createdAt) <= lossMs;
  const index = older.findIndex(isFull);
  const full = older[index];
  if (full === undefined || !(index === 0 || isWithin(full, last))) return null;
  // Keys that were given a TTL are still there.
  if (contentsOf(full).keys - contentsOf(last).keys < permanentKeys(full) / 2) return null;
  const before = older.slice(index + 1).filter((each, nth) => nth === 0 || isWithin(each, full));
  return before.length > 0 && before.every(isFull) ? full : null;
}

export const fullerDocument = (fuller: Manifest | null): { id: string; keys: number } | null =>
  fuller && { id: fuller.id, keys: contentsOf(fuller).keys };
