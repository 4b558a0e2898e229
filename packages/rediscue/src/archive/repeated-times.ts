import type { KeptBackup } from '../backup/manifest.ts';
import { lineageOf, shardOn } from './lineage.ts';
import type { Timeline } from './timeline.ts';

/** The timelines that begin with a jump of the clock back over a time: after each of them, that time came again. */
export const jumpsOver = (timelines: readonly Timeline[], at: number): Timeline[] =>
  timelines.filter(
    ({ startedAt, clockWas }) => clockWas !== undefined && Date.parse(startedAt) <= at && at <= Date.parse(clockWas),
  );

/** How often a time came, with the jumps over it. Each shard of a cluster records the same jump. */
export const occurrencesOf = (jumps: readonly Timeline[]): number =>
  1 + Math.max(0, ...[...Map.groupBy(jumps, ({ slot }) => slot).values()].map(({ length }) => length));

/** Which occurrence of a time a timeline may have, from 1. A shard that joined after a jump has none of its own. */
export function occurrenceIn({ id, slot }: Timeline, jumps: readonly Timeline[]): number {
  return occurrencesOf(jumps) - jumps.filter((jump) => jump.slot === slot && jump.id > id).length;
}

/** The latest time that the clock showed before it was set back: Unix time in milliseconds; 0 if it never was. */
export const latestBeforeJump = (timelines: readonly Timeline[]): number =>
  Math.max(0, ...timelines.flatMap(({ clockWas }) => (clockWas === undefined ? [] : [Date.parse(clockWas)])));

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
  const jumpsAfter = ({ timeline: { id, target, slot }, at }: End) =>
    timelines
      .filter((later) => later.id > id && later.target === target && later.slot === slot)
      .filter(({ clockWas }) => clockWas !== undefined && at <= Date.parse(clockWas) + uncheckedMs).length;
  return ends.toSorted((one, other) => jumpsAfter(one) - jumpsAfter(other) || other.at - one.at);
}

/** Backups that lead beyond the last jump of the clock come first: others may have later dates, but older data. */
export function beyondJumpFirst(backups: readonly KeptBackup[], timelines: readonly Timeline[]): KeptBackup[] {
  const own = timelines.filter(({ target }) => backups.some(({ manifest }) => manifest.target === target));
  const jump = own.findLastIndex(({ clockWas }) => clockWas !== undefined);
  const lineages = (jump < 0 ? [] : own.slice(jump)).map((last) => lineageOf(timelines, last));
  const leading = new Set(backups.filter(({ manifest }) => lineages.some((spans) => shardOn(manifest, spans))));
  return [...leading, ...backups.filter((backup) => !leading.has(backup))];
}
