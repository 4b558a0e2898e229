import { callsBetween, growth, keysIn, type Reading, sum } from './reading.ts';

export interface LostKeys {
  /** `unknown`: no command, expiry or eviction that the server counts explains it. */
  by: 'FLUSHALL' | 'FLUSHDB' | 'restart' | 'failover' | 'eviction' | 'unknown';
  /** The only database that was emptied, if others have keys. The numbers are then of that one. */
  database: number | null;
  before: number;
  after: number;
}

/** Fewer keys come and go in normal use. */
const minLostKeys = 10;
/** The same where the loss is partial, or no command proves it. */
export const minUnprovenKeys = 100;
/** Lost keys are back when there is this share of them again. */
export const refilledShare = 0.9;

/** Between two readings of one run of a primary. */
export function deletedKeys(before: Reading, now: Reading): LostKeys | null {
  if (before.keys === null || now.keys === null) return null;
  const command = (['FLUSHALL', 'FLUSHDB'] as const).find((each) => callsBetween(before, now, each.toLowerCase()) > 0);
  const left = (name: string) => now.keys?.get(name) ?? 0;
  const emptied = [...before.keys].filter(([name, count]) =>
    command ? count >= minLostKeys && left(name) < count / 2 : count >= minUnprovenKeys && left(name) < count / 10,
  );
  const [first, second] = emptied;
  if (first === undefined) return null;
  const [had, has] = [sum(before.keys.values()), sum(now.keys.values())];
  if (command === undefined && isExplained(before, now, had - has)) return null;
  const by = command ?? 'unknown';
  if (by === 'FLUSHALL' || second !== undefined || had === first[1])
    return { by, database: null, before: had, after: has };
  return { by, database: Number(first[0].slice('db'.length)), before: first[1], after: left(first[0]) };
}

/** Whether applications may have deleted this many keys, or Redis itself. */
function isExplained(before: Reading, now: Reading, count: number): boolean {
  const dropped = now.droppedKeys === null ? before.expiringKeys : growth(before.droppedKeys, now.droppedKeys);
  return (
    before.replicationId !== now.replicationId ||
    dropped + growth(before.commands, now.commands) >= count / 2 ||
    callsBetween(before, now, 'del', 'unlink', 'swapdb', 'migrate') > 0
  );
}

/** Between the last reading of a primary and the first of its next run, or of the server that took over. */
export function missingKeys(before: Reading, now: Reading, by: 'restart' | 'failover'): LostKeys | null {
  const [had, has] = [keysIn(before), keysIn(now)];
  if (had === null || has === null) return null;
  const expired = by === 'restart' ? (now.droppedKeys ?? 0) : 0;
  const [hadLasting, hasLasting] = [had - before.expiringKeys, has - now.expiringKeys];
  const isMost = had >= minLostKeys && has + expired < had / 2;
  const isPart = hadLasting - hasLasting >= Math.max(minUnprovenKeys, hadLasting / 10);
  return isMost || isPart ? { by, database: null, before: had, after: has } : null;
}
