import { plural } from '../../common/text/plural.ts';
import { infoNumber, roleNamed, sumOfReported } from '../../facts/servers/info.ts';
import { tightensEviction } from '../../redis/eviction.ts';
import { parseKeyspace } from '../../redis/index.ts';
import { type Info, idOf, type Reading } from '../servers/reading.ts';
import { isEvictingCache } from './refusing.ts';

/** Commands that can remove a key, as INFO commandstats names them. */
const removing = /^cmdstat_.*(del|unlink|pop|rem|trim|move|rename|store|migrate|expire|getex|eval|fcall|sort)/;
/** Fewer keys may be those of a queue that has run empty. */
const minKeys = 100;

const limitsIn = (info: Info): Map<string, string> =>
  new Map([
    ['maxmemory', info.get('maxmemory') ?? '0'],
    ['maxmemory-policy', info.get('maxmemory_policy') ?? ''],
  ]);
const sumOf = (readings: readonly Reading[], count: (info: Info) => number): number =>
  readings.reduce((sum, { info }) => sum + count(info), 0);

/** How far a count has risen; 0 for a server that wasn't read before. It begins again after a restart. */
function riseOf(now: Reading, before: readonly Reading[], count: (info: Info) => number): number {
  const same = before.find((each) => idOf(each) === idOf(now));
  if (same !== undefined) return Math.max(0, count(now.info) - count(same.info));
  const earlier = before.find(({ name }) => name === now.name);
  // Behind a proxy, the same name may lead to another server that has run for long.
  return earlier !== undefined && hasStartedSince(earlier.info, now.info) ? count(now.info) : 0;
}

/** False where the server doesn't report its clock and its uptime. */
function hasStartedSince(earlier: Info, now: Info): boolean {
  const [then, time] = [infoNumber(earlier, 'server_time_usec'), infoNumber(now, 'server_time_usec')];
  const uptime = infoNumber(now, 'uptime_in_seconds');
  return then !== undefined && time !== undefined && uptime !== undefined && uptime < (time - then) / 1e6 + 2;
}

const evictedIn = (info: Info): number => sumOfReported(info, 'evicted_keys');

/**
 * Keys that servers have evicted because of the change: it made their limits stricter, or added data. A cache that is
 * full all the time, or that the app fills meanwhile, evicts without us.
 */
export function evictedKeys(before: readonly Reading[], after: readonly Reading[], addsData: boolean): string[] {
  return after.flatMap((now) => {
    const earlier = before.find((each) => idOf(each) === idOf(now)) ?? before.find(({ name }) => name === now.name);
    const keys = riseOf(now, before, evictedIn);
    if (earlier === undefined || keys === 0) return [];
    const isStricter = tightensEviction(now.info, limitsIn(earlier.info), [...limitsIn(now.info)]);
    return isStricter || (addsData && !isEvictingCache(earlier.info))
      ? [`${now.name} has evicted ${plural(keys, 'key')} to stay below its memory limit.`]
      : [];
  });
}

const primariesOf = (readings: readonly Reading[]): Reading[] =>
  readings.filter(({ info }) => roleNamed(info.get('role')) === 'primary');

/** A primary has restarted, or another server is the primary now. */
export const hasOtherPrimary = (before: readonly Reading[], after: readonly Reading[]): boolean =>
  primariesOf(after).some((now) => !primariesOf(before).some((each) => idOf(each) === idOf(now)));

const callsOf = (names: RegExp) => (info: Info) =>
  [...info].reduce(
    (sum, [field, text]) => sum + (names.test(field) ? Number(/^calls=(\d+)/.exec(text)?.[1] ?? 0) : 0),
    0,
  );

/** Key counts say something only after a restart or failover, and if nobody has flushed the data meanwhile. */
const areComparable = (before: readonly Reading[], after: readonly Reading[]): boolean =>
  hasOtherPrimary(before, after) &&
  primariesOf(before).length === primariesOf(after).length &&
  !primariesOf(after).some(
    (each) => each.info.get('loading') === '1' || riseOf(each, before, callsOf(/^cmdstat_flush/)) > 0,
  );

/** Commands since its start that may have removed keys. A flush removes any number. */
export const removalsIn = (info: Info): number =>
  callsOf(/^cmdstat_(flush|swapdb)/)(info) > 0 ? Number.POSITIVE_INFINITY : callsOf(removing)(info);

/** Hashes whose fields expire. Such a key ends with its last field. */
export const fadingIn = (info: Info): number =>
  info
    .values()
    .reduce((sum, text) => sum + Number(/,(?:subexpiry|keys_with_volatile_items)=(\d+)/.exec(text)?.[1] ?? 0), 0);

export const lastingKeys = (servers: readonly Info[]): number =>
  servers.flatMap(parseKeyspace).reduce((sum, { keys, expires }) => sum + keys - expires, 0);

/** How many keys without a TTL are missing at least. New keys of one database don't make up for another. */
export function shortfall(before: readonly Info[], after: readonly Info[]): number {
  const missing = new Map<number, number>();
  const add = (database: number, keys: number) => missing.set(database, (missing.get(database) ?? 0) + keys);
  for (const { database, keys, expires } of before.flatMap(parseKeyspace)) add(database, keys - expires);
  for (const { database, keys } of after.flatMap(parseKeyspace)) add(database, -keys);
  const fading = before.reduce((sum, info) => sum + fadingIn(info), 0);
  return missing.values().reduce((sum, keys) => sum + Math.max(0, keys), -fading);
}

/** `unsure`: the app may have deleted several keys with one command, or while nobody counted. */
export type CountAnswer = 'clear' | 'lost' | 'unsure';

/** `removals`: commands that may have removed keys between the two counts. `isAllCounted`: there were no others. */
export function judgeCounts(counts: {
  missing: number;
  lasting: number;
  removals: number;
  isAllCounted: boolean;
}): CountAnswer {
  const { missing, lasting, removals, isAllCounted } = counts;
  if (missing <= removals) return 'clear';
  return (isAllCounted && removals === 0) || missing > Math.max(minKeys, lasting / 2) ? 'lost' : 'unsure';
}

/**
 * Whether keys without a TTL came through a failover, or a restart of a stack. Null if there was none: in a process
 * that goes on, only commands and eviction remove them.
 */
export function compareCounts(
  before: readonly Reading[],
  after: readonly Reading[],
): { is: CountAnswer; text: string } | null {
  if (!areComparable(before, after)) return null;
  const [earlier, now] = [primariesOf(before), primariesOf(after)];
  const infos = (readings: readonly Reading[]) => readings.map(({ info }) => info);
  const rise = (count: (info: Info) => number) => now.reduce((sum, each) => sum + riseOf(each, before, count), 0);
  const lasting = lastingKeys(infos(earlier));
  const present = sumOf(now, (info) => parseKeyspace(info).reduce((sum, db) => sum + db.keys, 0));
  // A replica counts the deletions of its primary, too. Those of a process that has stopped are unknown.
  const isAllCounted =
    before.every(({ info }) => info.has('cmdstat_info')) &&
    (now.every((one) => before.some((other) => idOf(other) === idOf(one))) || sumOf(before, callsOf(removing)) === 0);
  const missing = shortfall(infos(earlier), infos(now)) - rise(evictedIn);
  return {
    is: judgeCounts({ missing, lasting, removals: rise(callsOf(removing)), isAllCounted }),
    text:
      `Redis had ${plural(lasting, 'key')} without a TTL before, ` +
      `and has ${plural(present, 'key')} now (${now.map(({ name }) => name).join(', ')}).`,
  };
}
