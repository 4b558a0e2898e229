import { isRediscueError } from '../../../common/errors/errors.ts';
import { completeAt, type KeptBackup } from '../../backup/format/manifest.ts';
import type { ReadableStore } from '../../backup/format/shard-content.ts';
import { archiveErrors } from '../errors.ts';
import { planReplay, restorablePeriods } from '../replay/replay-plan.ts';
import { listFailedReplays } from './failed-replays.ts';
import { listLimits } from './limits.ts';
import { isBaseOf, lineageOf, type Route } from './lineage.ts';
import { lastSegment, readSegment, type StoredSegment } from './segment.ts';
import { listTimelines } from './timeline.ts';

/** Data that a restore would refuse does not count as archived. */
const refusals: readonly string[] = [archiveErrors.table.notCovered.code, archiveErrors.table.unreadable.code];

/**
 * The time of the last byte that a restore from one of these backups can bring back; null where the archive adds
 * nothing to them. `backups` are in order, the latest first. Only names are read, and nothing is replayed.
 */
async function latestIn(
  readable: ReadableStore,
  backups: readonly KeptBackup[],
  signal: AbortSignal,
): Promise<{ until: Date; routes: readonly Route[]; ends: (StoredSegment | null)[] } | null> {
  const found = await planReplay(readable, backups, { at: 'latest' }, signal).catch((error: unknown) => {
    if (isRediscueError(error) && refusals.includes(error.code)) return null;
    throw error;
  });
  if (found === null) return null;
  const ends = await Promise.all(found.routes.map((route) => endOf(route, readable, signal)));
  // Of a cluster that part counts which lags most.
  const end = Math.min(...ends.map((segment) => segment?.endedAt ?? 0));
  const isSetBack = found.routes.some(({ spans }) => spans.slice(1).some(({ timeline }) => timeline.clockWas));
  return isSetBack || end > Date.parse(found.manifest.createdAt)
    ? { until: new Date(end), routes: found.routes, ends }
    : null;
}

export const archivedUntil = async (
  readable: ReadableStore,
  backup: KeptBackup,
  signal: AbortSignal,
): Promise<Date | null> => (await latestIn(readable, [backup], signal))?.until ?? null;

/** Between these times, a restore can go back to any second. */
export interface ArchivedSpan {
  from: Date;
  until: Date;
}

/** The latest span without a gap. `backups` are those of one target, the latest first. Null: nothing is archived. */
export async function archivedSpan(
  readable: ReadableStore,
  backups: readonly KeptBackup[],
  signal: AbortSignal,
): Promise<ArchivedSpan | null> {
  const latest = await latestIn(readable, backups, signal);
  if (latest === null) {
    const last = (await restorablePeriods(readable, backups, signal)).at(-1);
    return last?.isCutOff && last.until > last.from ? { from: new Date(last.from), until: new Date(last.until) } : null;
  }
  const { timelines } = await listTimelines(readable.store, signal);
  const lineages = latest.routes.flatMap(({ spans }) => {
    const last = spans.at(-1);
    return last === undefined ? [] : [lineageOf(timelines, last.timeline, last.until)];
  });
  const limits = await listLimits(readable.store, signal);
  // Its history leads to the same end, without a gap.
  const bases = backups.filter(({ manifest }) => !limits.has(manifest.id) && isBaseOf(manifest, lineages));
  const failed = await listFailedReplays(readable.store, signal);
  const first = bases.findLast(({ manifest }) => !failed.has(manifest.id)) ?? bases[0];
  if (first === undefined) return null;
  const from = completeAt(first.manifest);
  if (failed.has(first.manifest.id)) return { from, until: from };
  return { from, until: new Date(Math.max(Number(from), Number(latest.until))) };
}

export interface Completeness {
  /** The server has confirmed that no write before this time is missing. */
  completeUntil: Date;
  /** A last segment can't be read, as without its key, so the server may have confirmed more. */
  isUnread: boolean;
}

/**
 * Up to when `span` has every write, by the word of the servers. Its own end may be only the time at which a late write
 * arrived. It reads the last segment of each shard.
 */
export async function completenessOf(
  readable: ReadableStore,
  backups: readonly KeptBackup[],
  span: ArchivedSpan,
  signal: AbortSignal,
): Promise<Completeness> {
  const latest = await latestIn(readable, backups, signal);
  if (latest === null) return { completeUntil: span.until, isUnread: false };
  const confirmedAt = async (segment: StoredSegment | null): Promise<number | null> => {
    try {
      return (segment && (await readSegment(readable, segment, signal)).confirmedAt) ?? 0;
    } catch (error) {
      if (isRediscueError(error)) return null;
      throw error;
    }
  };
  const times = await Promise.all(latest.ends.map(confirmedAt));
  const confirmed = Math.min(Number(span.until), ...times.map((time) => time ?? 0));
  return { completeUntil: new Date(Math.max(Number(span.from), confirmed)), isUnread: times.includes(null) };
}

/** Null if no segment ends on this route. */
async function endOf({ spans }: Route, { store }: ReadableStore, signal: AbortSignal): Promise<StoredSegment | null> {
  const [latest] = spans.slice(-1);
  // A timeline that has just begun has no segment yet; what an earlier one holds beyond its span, a primary wrote that
  // had been replaced.
  for (const span of spans.toReversed()) {
    const { timeline, until } = span;
    const last = await lastSegment(store, timeline.id, Date.parse(timeline.startedAt), signal);
    // The latest one may have grown since the route was planned.
    if (last !== null && (span === latest || last.to <= until)) return last;
  }
  return null;
}
