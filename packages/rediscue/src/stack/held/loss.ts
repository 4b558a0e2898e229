import { goesOn, type LogEnd, type Persistence } from './on-disk.ts';

/** First and last slot of a range that a server serves as a primary. Without a cluster that is all of them. */
export type Slots = readonly [from: number, to: number];

/** A server's data at its last answer. */
export interface DataSummary {
  pid: number;
  /** When its process was started, in ms since 1970. */
  startedAt: number;
  /** ISO time. */
  at: string;
  keys: number;
  /** How many of them expire. */
  expiring: number;
  /** Its replication offset. */
  offset: number;
  /** Empty for a replica. */
  serves: readonly Slots[];
  keeps: Persistence['keeps'];
  log: LogEnd;
  /** Its log lacked writes, because somebody had deleted or replaced files while it ran. */
  isIncomplete?: boolean;
}

/** Data that existed before a start, and is missing after it. */
export interface Loss {
  serves: readonly Slots[];
  /** The servers that had the data as primaries. */
  servers: string[];
  /** How many keys they had, and when (ISO time). */
  keys: number;
  at: string;
  /** How many are still there. */
  left: number;
}

/** Fewer than this share of the keys counts as a loss. */
const minShare = 0.9;

/** The start time of a process is less exact than this. */
const sameStartMs = 1000;

type Process = Pick<DataSummary, 'pid' | 'startedAt'>;
export const isSameProcess = (one: Process, other: Process): boolean =>
  one.pid === other.pid && Math.abs(one.startedAt - other.startedAt) < sameStartMs;

const sizeOf = (slots: readonly Slots[]): number => slots.reduce((sum, [from, to]) => sum + to - from + 1, 0);

function common(some: readonly Slots[], others: readonly Slots[]): Slots[] {
  const pairs = some.flatMap((one) => others.map((other) => [one, other] as const));
  return pairs
    .map(([one, other]): Slots => [Math.max(one[0], other[0]), Math.min(one[1], other[1])])
    .filter(([from, to]) => from <= to);
}

export const overlap = (some: readonly Slots[], others: readonly Slots[]): boolean => common(some, others).length > 0;

/**
 * Compares a primary's data after its start with that of the server that had the same slots before. Null: nothing
 * important is missing. When the log of writes is complete, the keys were deleted or have expired. `name`: of the
 * server `now`. `hasLoadedKeys`: its files had keys, even if all of them have expired.
 */
export function lossOf(
  name: string,
  now: DataSummary,
  before: ReadonlyMap<string, DataSummary>,
  hasLoadedKeys = false,
): Loss | null {
  const own = before.get(name);
  if (now.keeps === 'nothing' || (own !== undefined && isSameProcess(own, now))) return null;
  const served = [...before].filter(([, held]) => overlap(held.serves, now.serves));
  const share = ({ serves }: DataSummary) => sizeOf(common(serves, now.serves)) / sizeOf(serves);
  const total = (count: (held: DataSummary) => number) =>
    served.reduce((sum, [, held]) => sum + count(held) * share(held), 0);
  const keys = total((held) => held.keys);
  const isLogWhole = own !== undefined && !own.isIncomplete && now.keeps === 'log' && goesOn(now.log, own.log);
  if (isLogWhole && own.keys >= keys * minShare) return null;
  // A snapshot is older than the last known data. Keys may have expired since then.
  const lasting = (held: DataSummary) =>
    now.keeps === 'snapshot' && (now.keys > 0 || hasLoadedKeys) ? held.keys - held.expiring : held.keys;
  if (lasting(now) >= total(lasting) * minShare) return null;
  const at =
    served
      .map(([, held]) => held.at)
      .toSorted()
      .at(-1) ?? now.at;
  return { serves: now.serves, servers: served.map(([server]) => server), keys: Math.round(keys), at, left: now.keys };
}

/** Whether a start has brought the missing data back: the server now has as much as was lost, and did not before. */
export const isBack = (loss: Loss, now: DataSummary, own: DataSummary | undefined): boolean =>
  overlap(loss.serves, now.serves) &&
  now.keys >= loss.keys * minShare &&
  own !== undefined &&
  !isSameProcess(own, now) &&
  own.keys < loss.keys * minShare;
