import type { KeptBackup, Manifest } from '../../backup/format/manifest.ts';
import type { Timeline } from './timeline.ts';

/** The timelines that begin with a jump of the clock back over a time: after each of them, that time came again. */
export const jumpsOver = (timelines: readonly Timeline[], at: number): Timeline[] =>
  timelines.filter(
    ({ startedAt, clockWas }) => clockWas !== undefined && Date.parse(startedAt) <= at && at <= Date.parse(clockWas),
  );

/** How often a time came, with the jumps over it. Each shard of a cluster records the same jump. */
export const occurrencesOf = (jumps: readonly Timeline[]): number =>
  1 + Math.max(0, ...[...Map.groupBy(jumps, ({ slot }) => slot).values()].map(({ length }) => length));

/** The later timelines of the same shard that begin with a jump. */
export const jumpsAfter = ({ id, target, slot }: Timeline, timelines: readonly Timeline[]): Timeline[] =>
  timelines.filter(
    (each) => each.clockWas !== undefined && each.id > id && each.target === target && each.slot === slot,
  );

/** The same for a backup, by its offset. Its date doesn't say on which side of a jump it was made. */
export function jumpsAfterBackup({ shards: [shard] }: Manifest, timelines: readonly Timeline[]): Timeline[] {
  const own = timelines.findLast((each) => each.replicationId === shard?.replicationId && each.offset <= shard.offset);
  return own === undefined ? [] : jumpsAfter(own, timelines);
}

/** Which occurrence of a time a timeline may have, from 1. A shard that joined after a jump has none of its own. */
export const occurrenceIn = (timeline: Timeline, jumps: readonly Timeline[]): number =>
  occurrencesOf(jumps) - jumpsAfter(timeline, jumps).length;

/** The latest time that the clock showed before it was set back: Unix time in milliseconds; 0 if it never was. */
export const latestBeforeJump = (timelines: readonly Timeline[]): number =>
  Math.max(0, ...timelines.flatMap(({ clockWas }) => (clockWas === undefined ? [] : [Date.parse(clockWas)])));

/** The latest time that a timeline may have. It is in the future if the clock was ahead. */
export function latestTimeIn(timeline: Timeline, timelines: readonly Timeline[]): number {
  const next = jumpsAfter(timeline, timelines).filter(
    ({ continues }) => continues === null || continues === timeline.id,
  );
  return Math.max(Date.now(), Date.parse(timeline.startedAt), latestBeforeJump(next));
}

/** A timeline may have a time shortly after the last check of the clock. */
const uncheckedMs = 1000;

/**
 * The timeline that ends last comes first; `at` is its last time. Of two archives side by side, it may have begun
 * first. Those that ended before the clock was set back come last, although they may have later times.
 */
export function lastEndFirst<End extends { timeline: Timeline; at: number }>(
  ends: readonly End[],
  timelines: readonly Timeline[],
): End[] {
  const jumps = timelines.filter(({ clockWas }) => clockWas !== undefined);
  const jumpsBehind = ({ timeline, at }: End) =>
    jumpsAfter(timeline, jumps).filter((jump) => at <= latestBeforeJump([jump]) + uncheckedMs).length;
  return ends.toSorted((one, other) => jumpsBehind(one) - jumpsBehind(other) || other.at - one.at);
}

/** Backups from after a jump of the clock come first: others may have later dates, but older data. */
export function afterJumpFirst(backups: readonly KeptBackup[], timelines: readonly Timeline[]): KeptBackup[] {
  return backups
    .map((backup) => ({ backup, jumps: jumpsAfterBackup(backup.manifest, timelines).length }))
    .sort((one, other) => one.jumps - other.jumps)
    .map(({ backup }) => backup);
}
