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

/** A few keys in a database of their own are locks or the bindings of a queue, and come and go. */
const fewKeys = 10;

/**
 * The same, and for each database: after a FLUSHDB, a large cache in another database hides that data is gone. Only for
 * what is kept, not for warnings, because a queue is empty at times, too.
 */
export const canReplaceEachDatabase = (one: Contents, other: Contents): boolean =>
  canReplace(one, other) && lostKeys(other, one) === 0;

/** How many keys without a TTL are gone from the databases that have at most a quarter of them left. */
export const lostKeys = (before: Contents, after: Contents): number =>
  [...(before.permanent ?? [])].reduce((lost, [database, keys]) => {
    const left = after.permanent?.get(database) ?? 0;
    return keys < fewKeys || left > keys / 4 ? lost : lost + keys - left;
  }, 0);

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
