import { dayMs } from '../../../common/time/duration.ts';
import { zonedTime } from '../../../common/time/zoned-time.ts';
import { completeAt, type KeptBackup, type Manifest, type Shard } from '../../backup/format/manifest.ts';
import type { ReadableStore } from '../../backup/format/shard-content.ts';
import { readRenamed } from '../commands/renamed-commands.ts';
import { archiveErrors } from '../errors.ts';
import { joiningMs, type Limits, listLimits } from '../format/limits.ts';
import { isReplaced, lineageOf, type Route, type Span, shardOn, spanOf } from '../format/lineage.ts';
import {
  afterJumpFirst,
  jumpsAfter,
  jumpsAfterBackup,
  jumpsOver,
  lastEndFirst,
  latestBeforeJump,
  latestTimeIn,
  occurrenceIn,
  occurrencesOf,
} from '../format/repeated-times.ts';
import { lastSegment, readSegment, type StoredSegment, segmentsOf } from '../format/segment.ts';
import { listTimelines, type Timeline, type Timelines } from '../format/timeline.ts';
import { type LastCommand, lastCommand } from './last-command.ts';

/**
 * The end point of a restore: everything up to a time, before an offset, or before the last command that begins with
 * these words.
 */
export type PointInTime =
  /** `occurrence`: which one, from 1, if the time came again because the clock was set back. */
  | { at: Date | 'latest'; occurrence?: number }
  /** `replicationId`: the beginning of the ID under which the server had this offset; null: the latest one. */
  | { beforeOffset: number; replicationId?: string | null }
  | { beforeCommand: readonly string[] };

interface Search extends Timelines {
  readable: ReadableStore;
  limits: Limits;
  point: PointInTime;
  /** No timeline that began later leads to it: Unix time in milliseconds. */
  startedBefore: number;
  /** The jumps of the clock back over this time, and which occurrence of it is meant. */
  jumps: readonly Timeline[];
  occurrence: number;
  signal: AbortSignal;
}

/**
 * On a busy machine the archive reads a write this much later than the client has its answer: nothing that was
 * acknowledged by a time may be missing from it.
 */
const latestReadMs = 50;

export interface ReplayPlan {
  manifest: Manifest;
  routes: Route[];
  /** When that came which a command or an offset leaves out; null for a time, and where nothing was left out. */
  leftOutAt: Date | null;
  /** The command that is left out; null for a time or an offset. */
  command: LastCommand | null;
  /** The archive was away at this time. What was written from then on is left out, as nobody knows when that was. */
  away: { from: Date; until: Date } | null;
  /** Which occurrence of a time this is, from 1; null unless the clock was set back over it. */
  occurrence: number | null;
}

/**
 * The latest of these backups from which the archive leads to a point in time, with a route for each shard. `backups`
 * are in order, the latest first. Throws `archive/not-covered`, `archive/ambiguous-time`, `archive/no-such-command`,
 * `archive/several-parts` and `archive/unreadable`.
 */
export async function planReplay(
  readable: ReadableStore,
  backups: readonly KeptBackup[],
  point: PointInTime,
  signal: AbortSignal,
): Promise<ReplayPlan> {
  const search = await searchFor(readable, backups, point, signal);
  const { jumps } = search;
  const all = Array.from({ length: occurrencesOf(jumps) }, (_, index) => index + 1);
  const plans: ReplayPlan[] = [];
  for (const occurrence of 'at' in point && point.occurrence !== undefined ? [point.occurrence] : all) {
    const plan = await planFrom(backups, { ...search, occurrence });
    if (plan !== null) plans.push(plan);
  }
  const [plan, ...others] = plans;
  if (plan === undefined) throw await notReached(backups, search);
  if (others.length === 0) return plan;
  const timeText = (at = '') => zonedTime(new Date(at));
  throw archiveErrors.ambiguousTime({
    time: pointText(point),
    jumps: [...new Set(jumps.map((jump) => `from ${timeText(jump.clockWas)} to ${timeText(jump.startedAt)}`))],
    first: plan.occurrence ?? 1,
    last: others.at(-1)?.occurrence ?? 2,
  });
}

async function searchFor(
  readable: ReadableStore,
  backups: readonly KeptBackup[],
  point: PointInTime,
  signal: AbortSignal,
): Promise<Search> {
  const startedBefore = 'at' in point && point.at !== 'latest' ? point.at.getTime() : Number.POSITIVE_INFINITY;
  const listed = await listTimelines(readable.store, signal);
  const jumps = jumpsOver(listed.timelines, startedBefore).filter(({ target }) =>
    backups.some(({ manifest }) => manifest.target === target),
  );
  const limits = await listLimits(readable.store, signal);
  return { readable, ...listed, limits, point, startedBefore, jumps, occurrence: 1, signal };
}

/** Notes for the restore plan if the requested time occurred more than once. */
export const occurrenceNotes = ({ occurrence }: Pick<ReplayPlan, 'occurrence'>): string[] =>
  occurrence === null
    ? []
    : [
        `The archive's clock was set back over this time. This is occurrence ${occurrence}, ` +
          `${occurrence === 1 ? 'before' : 'after'} the jump.`,
      ];

/** Null where the archive leads from none of the backups to the point in time. */
async function planFrom(backups: readonly KeptBackup[], search: Search): Promise<ReplayPlan | null> {
  const { point, startedBefore, jumps, occurrence } = search;
  // A backup from before a jump of the clock has a later date than what follows it.
  const madeBefore = Math.max(startedBefore, occurrence > 1 ? latestBeforeJump(search.timelines) : 0);
  for (const { manifest } of afterJumpFirst(backups, search.timelines)) {
    if (Date.parse(manifest.createdAt) > madeBefore || startedBefore > wholeUntil(manifest, search)) continue;
    if (manifest.shards.length > 1 && !('at' in point)) throw archiveErrors.severalParts({});
    const routes: Route[] = [];
    let command: LastCommand | null = null;
    for (const shard of manifest.shards) {
      const found = await routeFrom(shard, manifest, search);
      if (found === null) break;
      routes.push(found.route);
      command = found.command;
    }
    if (routes.length < manifest.shards.length) continue;
    assertNewest(routes, search);
    const leftOutAt = 'at' in point ? null : await firstBehind(routes[0] as Route, search);
    const away = await awayAt(routes, search);
    return { manifest, routes, leftOutAt, command, away, occurrence: jumps.length > 0 ? occurrence : null };
  }
  return null;
}

async function notReached(backups: readonly KeptBackup[], search: Search): Promise<Error> {
  const { point, readable } = search;
  const [hidden] = search.damaged;
  if (hidden !== undefined) return unreadable(hidden);
  if ('beforeCommand' in point && search.timelines.length > 0)
    return archiveErrors.noSuchCommand({ command: point.beforeCommand.join(' ') });
  const periods = await periodsOf(backups, search);
  const before = periods.findLast(({ from }) => from <= search.startedBefore);
  const lacksShard = before?.isCutOff === true && before.until < search.startedBefore;
  return archiveErrors.notCovered({
    moment: lacksShard && 'at' in point && point.at === 'latest' ? 'the latest writes' : pointText(point),
    lacksShard,
    store: readable.store.address,
    covered: periodsText(periods),
  });
}

function pointText(point: PointInTime): string {
  if ('beforeOffset' in point) return `offset ${point.beforeOffset}`;
  if ('beforeCommand' in point || point.at === 'latest') return 'any time after a backup';
  return `${point.occurrence === undefined ? '' : `occurrence ${point.occurrence} of `}${zonedTime(point.at)}`;
}

/**
 * Until when the cluster had the same shards as in the backup: Unix time in milliseconds, or infinity. Without a shard
 * that joined since, keys that moved there would be missing unnoticed.
 */
function wholeUntil(manifest: Manifest, { timelines, limits, jumps, occurrence }: Search): number {
  const limit = limits.get(manifest.id) ?? Number.POSITIVE_INFINITY;
  if (manifest.shards.every(({ slots }) => slots === null)) return limit;
  const jumpsSince = jumpsAfterBackup(manifest, timelines);
  const earliest = Math.min(...jumpsSince.map(({ startedAt }) => Date.parse(startedAt)));
  const joined = timelines.filter((timeline) => {
    if (timeline.target !== manifest.target || occurrenceIn(timeline, jumps) > occurrence) return false;
    const at = Date.parse(timeline.startedAt);
    const between = jumpsSince.length - jumpsAfter(timeline, timelines).length;
    const isLater = between === 0 ? at > Date.parse(manifest.createdAt) : between > 0 && at >= earliest;
    return isLater && at <= limit && shardOn(manifest, lineageOf(timelines, timeline)) === undefined;
  });
  const ends = joined.map(({ startedAt, isKnownShard }) => Date.parse(startedAt) - (isKnownShard ? 0 : joiningMs));
  return Math.min(limit, ...ends);
}

/** Without the timeline that can't be read, a restore would end too early, and unnoticed. */
function assertNewest(routes: readonly Route[], { damaged, point, startedBefore }: Search): void {
  if ('beforeOffset' in point) return;
  const newest = Math.min(...routes.map(({ spans }) => Date.parse(spans.at(-1)?.timeline.startedAt ?? '')));
  const hidden = damaged.find(({ startedAt }) => startedAt > newest && startedAt <= startedBefore);
  if (hidden !== undefined) throw unreadable(hidden);
}

const unreadable = ({ file }: Timelines['damaged'][number]) =>
  archiveErrors.unreadable({ file, why: 'it was changed or damaged' });

/** The timelines to which a snapshot leads, the latest first. Where the end counts, that is the one that ends last. */
async function timelinesFrom(shard: Shard, search: Search): Promise<Timeline[]> {
  const { point, startedBefore, jumps, occurrence, timelines } = search;
  const meant = timelines.filter(
    (last) => Date.parse(last.startedAt) <= startedBefore && occurrenceIn(last, jumps) === occurrence,
  );
  const found = meant
    .filter((last) => spanOf(shard, lineageOf(timelines, last)) !== undefined)
    .filter((last) => !('at' in point && isReplaced(last, meant)))
    .toReversed();
  if (found.length < 2 || 'beforeOffset' in point || ('at' in point && point.at !== 'latest')) return found;
  const ends = found.map(async (timeline) => ({ timeline, at: await endedAt(timeline, search) }));
  return lastEndFirst(await Promise.all(ends), timelines).map(({ timeline }) => timeline);
}

const lastIn = (timeline: Timeline, { readable, timelines, signal }: Search): Promise<StoredSegment | null> =>
  lastSegment(readable.store, timeline.id, Date.parse(timeline.startedAt), signal, latestTimeIn(timeline, timelines));

/** The last time that a timeline has: Unix time in milliseconds. */
const endedAt = async (timeline: Timeline, search: Search): Promise<number> =>
  (await lastIn(timeline, search))?.endedAt ?? Date.parse(timeline.startedAt);

/** Null where the archive does not lead from the snapshot to the point in time. */
async function routeFrom(
  shard: Shard,
  manifest: Manifest,
  search: Search,
): Promise<{ route: Route; command: LastCommand | null } | null> {
  const { readable, point, timelines, signal } = search;
  const { createdAt, target } = manifest;
  const since = Date.parse(createdAt);
  for (const last of await timelinesFrom(shard, search)) {
    const lineage = lineageOf(timelines, last);
    const first = spanOf(shard, lineage) as Span;
    const until = await endIn(last, manifest, search);
    if (until === null || until < shard.offset) continue;
    const before = lineage.slice(1, lineage.indexOf(first) + 1).toReversed();
    const route: Route = { shard, since, spans: [...before, { timeline: last, until }] };
    if ('at' in point && point.at !== 'latest') route.at = point.at.getTime();
    if (!('beforeCommand' in point)) return { route, command: null };
    const renamed = await readRenamed(readable, target, signal);
    const command = await lastCommand(readable, route, point.beforeCommand, renamed, signal);
    if (command !== null) return { route: upTo(route, command.offset), command };
  }
  return null;
}

/** The offset at which a timeline reaches the point in time; null where it does not. */
async function endIn(timeline: Timeline, base: Manifest, search: Search): Promise<number | null> {
  const { readable, timelines, point, signal } = search;
  const startedAt = Date.parse(timeline.startedAt);
  const last = await lastIn(timeline, search);
  const end = last?.to ?? timeline.offset;
  if ('beforeOffset' in point) {
    const isMeant = timeline.replicationId.startsWith(point.replicationId ?? '');
    return isMeant && point.beforeOffset >= timeline.offset && point.beforeOffset <= end ? point.beforeOffset : null;
  }
  if ('beforeCommand' in point || point.at === 'latest') return end;
  const at = point.at.getTime();
  // If the next run continued where this one ended, the writes between the two are only known from its start.
  if (last === null || at > last.endedAt)
    return timelines.some((next) => next.continues === timeline.id && Date.parse(next.startedAt) > at) ? end : null;
  const until = at + latestReadMs;
  let reached = timeline.offset;
  for await (const segment of segmentsOf(
    readable.store,
    timeline.id,
    Math.max(startedAt, Math.min(Date.parse(base.createdAt), at) - dayMs),
    at + dayMs,
    signal,
  )) {
    if (segment.endedAt > until) {
      const { marks } = await readSegment(readable, segment, signal);
      const mark = marks.findLast((each) => each.at <= until);
      if (mark !== undefined) return mark.offset;
      // Writes from before the first backup are removed. The times of writes during that backup are unknown.
      return segment.from > reached && at < Date.parse(base.createdAt) + base.durationMs ? null : segment.from;
    }
    reached = segment.to;
  }
  // Nothing follows for a day: a clock that was far ahead has skipped this time.
  return last.endedAt > until && jumpsAfter(timeline, timelines).length > 0 ? null : reached;
}

/** An archive that continues a second later has missed nothing that a person would notice. */
const minAwayMs = 1000;

/** Between which times nothing was recorded, if the point in time is there. */
async function awayAt(routes: readonly Route[], search: Search): Promise<ReplayPlan['away']> {
  const { timelines, startedBefore: at } = search;
  for (const { spans } of routes) {
    const { timeline } = spans.at(-1) as Span;
    const next = timelines.find((each) => each.continues === timeline.id && Date.parse(each.startedAt) > at);
    if (next === undefined) continue;
    const [from, until] = [await endedAt(timeline, search), Date.parse(next.startedAt)];
    if (from < at && until - from > minAwayMs) return { from: new Date(from), until: new Date(until) };
  }
  return null;
}

/** When the first byte behind a route came. */
async function firstBehind({ since, spans }: Route, { readable, timelines, signal }: Search): Promise<Date | null> {
  const { timeline, until } = spans.at(-1) as Span;
  for await (const segment of segmentsOf(
    readable.store,
    timeline.id,
    Math.max(Date.parse(timeline.startedAt), Math.min(since, Date.now()) - dayMs),
    latestTimeIn(timeline, timelines) + dayMs,
    signal,
  )) {
    if (segment.to <= until) continue;
    const { marks } = await readSegment(readable, segment, signal);
    return new Date(marks.find(({ offset }) => offset > until)?.at ?? segment.endedAt);
  }
  return null;
}

/** A route that ends earlier, at an offset on this one. */
function upTo({ spans, ...route }: Route, offset: number): Route {
  const last = spans.findIndex(({ until }) => offset <= until);
  return { ...route, spans: [...spans.slice(0, last), { ...(spans[last] as Span), until: offset }] };
}

/** Times that can be restored for all shards: Unix times in milliseconds. None, if it ends before it begins. */
export interface Period {
  /** The ID of the backup that it begins with. */
  backup: string;
  from: number;
  until: number;
  /** It ends because a cluster's shards changed. */
  isCutOff: boolean;
}

/** The oldest first. Only names are read. */
export const restorablePeriods = async (
  readable: ReadableStore,
  backups: readonly KeptBackup[],
  signal: AbortSignal,
): Promise<Period[]> => periodsOf(backups, await searchFor(readable, backups, { at: 'latest' }, signal));

async function periodsOf(backups: readonly KeptBackup[], search: Search): Promise<Period[]> {
  const { timelines } = search;
  const ends: { lineage: Span[]; at: number }[] = [];
  for (const last of timelines.filter(({ id }) => !timelines.some((next) => next.continues === id))) {
    const lineage = lineageOf(timelines, last);
    if (backups.some(({ manifest }) => shardOn(manifest, lineage)))
      ends.push({ lineage, at: await endedAt(last, search) });
  }
  const endOf = (shard: Shard) => Math.max(...ends.filter(({ lineage }) => spanOf(shard, lineage)).map(({ at }) => at));
  const periods: Period[] = [];
  let previous: Manifest | undefined;
  for (const { manifest } of backups.toReversed()) {
    const end = Math.min(...manifest.shards.map(endOf));
    if (!Number.isFinite(end)) continue;
    const [from, whole] = [Number(completeAt(manifest)), wholeUntil(manifest, search)];
    const ending = { until: Math.min(Math.max(from, end), whole), isCutOff: Number.isFinite(whole) };
    const last = periods.at(-1);
    // A server that starts again has other data, even if no time lies between.
    const earlier = previous;
    const isContinued = ends.some(({ lineage }) => earlier && shardOn(earlier, lineage) && shardOn(manifest, lineage));
    previous = manifest;
    if (last === undefined || from > last.until || !isContinued) periods.push({ backup: manifest.id, from, ...ending });
    else if (ending.until >= last.until) Object.assign(last, ending);
  }
  return periods;
}

const maxPeriods = 3;

function periodsText(periods: readonly Period[]): string | null {
  const texts = periods
    .filter(({ from, until }) => from <= until)
    .slice(-maxPeriods)
    .map(({ from, until }) => `from ${zonedTime(new Date(from))} to ${zonedTime(new Date(until))}`);
  return texts.length === 0 ? null : `all writes ${texts.join(', and ')}`;
}
