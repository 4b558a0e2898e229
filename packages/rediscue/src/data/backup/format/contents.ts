import type { Manifest } from './manifest.ts';

/** How much a backup holds. */
export interface Contents {
  keys: number;
  /** Length of the snapshots before compression. */
  bytes: number;
  /** Keys of each part of a cluster, by its slots. */
  parts: ReadonlyMap<string, number>;
  /** Keys without a TTL in each database. */
  permanent?: ReadonlyMap<number, number>;
  /** Some keys may not be counted, because they are newer than this version of Rediscue. */
  isUncounted?: boolean;
}

export function contentsOf({ shards }: Manifest): Contents {
  const permanent = new Map<number, number>();
  for (const { database, keys, expiring } of shards.flatMap(({ databases }) => databases))
    permanent.set(database, (permanent.get(database) ?? 0) + keys - expiring);
  return {
    permanent,
    keys: shards.reduce((sum, { keys }) => sum + keys, 0),
    bytes: shards.reduce((sum, { sourceBytes }) => sum + sourceBytes, 0),
    parts: new Map(shards.flatMap(({ slots, keys }) => (slots === null ? [] : [[JSON.stringify(slots), keys]]))),
    isUncounted: shards.some(({ notAnalysed }) => notAnalysed !== undefined),
  };
}

/**
 * Whether a backup can take the place of another one: it holds more than that fraction of its data, as a whole and in
 * each part of a cluster. After a FLUSHALL it can't, even if a few keys were written since. Keys come and go, so a
 * backup that holds somewhat less still can.
 */
export function canReplace(one: Contents, other: Contents, fraction = 1 / 4): boolean {
  const isEnough = (has: number, had: number) => had === 0 || has > had * fraction;
  if (other.keys === 0) return true;
  if (one.isUncounted) return isEnough(one.bytes, other.bytes);
  const parts = [...other.parts].every(([slots, keys]) => isEnough(one.parts.get(slots) ?? keys, keys));
  return parts && isEnough(one.keys, other.keys) && isEnough(one.bytes, other.bytes);
}

/** Caches and queues often shrink to less than half, but rarely to this fraction. */
export const nearlyEmpty = 1 / 10;

/**
 * Whether data may have been lost between two backups: the server is nearly empty, or a database has lost much of its
 * keys without a TTL. Each database counts alone, because after a FLUSHDB a large cache in another one hides the loss.
 * `left`: the share of its keys at which a large database counts.
 */
export const isMarkedDrop = (before: Contents, after: Contents, left = 1 / 2): boolean =>
  !canReplace(after, before, nearlyEmpty) ||
  (!after.isUncounted &&
    [...(before.permanent ?? [])].some(([database, keys]) =>
      isMuchLess(after.permanent?.get(database) ?? 0, keys, left),
    ));

/** A few keys in a database of their own are locks or the bindings of a queue, and come and go. */
const isMuchLess = (has: number, had: number, left: number): boolean =>
  (had >= 100 && has <= had * left) || (had >= 10 && has <= had / 4);

/** All parts of a backup together: keys, bytes in the store, bytes as the servers sent them. */
export function total({ shards }: Manifest): { keys: number; stored: number; source: number } {
  const sum = { keys: 0, stored: 0, source: 0 };
  for (const { keys, bytes, sourceBytes } of shards) {
    sum.keys += keys;
    sum.stored += bytes;
    sum.source += sourceBytes;
  }
  return sum;
}
