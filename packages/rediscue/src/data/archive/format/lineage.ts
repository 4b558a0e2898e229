import type { Manifest, Shard } from '../../backup/format/manifest.ts';
import type { Timeline } from './timeline.ts';

/** A part of a history that one timeline holds. */
export interface Span {
  timeline: Timeline;
  /** Offset behind the last byte that counts: where the next timeline continues, or where a restore ends. */
  until: number;
}

/** A timeline and its ancestors, the latest first. */
export function lineageOf(timelines: readonly Timeline[], last: Timeline, until = Number.POSITIVE_INFINITY): Span[] {
  const spans: Span[] = [{ timeline: last, until }];
  for (let here = last; here.continues !== null;) {
    const before = timelines.find(({ id }) => id === here.continues);
    // It was removed, as no backup needs it any more.
    if (before === undefined) break;
    spans.push({ timeline: before, until: here.offset });
    here = before;
  }
  return spans;
}

/**
 * The span in which a snapshot was taken: from there on, the stream makes of it what the server became. A primary that
 * was replaced may have gone on under the same id: what it wrote beyond the span never was a part of this history.
 */
export const spanOf = (
  { replicationId, offset }: Pick<Shard, 'replicationId' | 'offset'>,
  spans: readonly Span[],
): Span | undefined =>
  spans.find(
    ({ timeline, until }) => timeline.replicationId === replicationId && offset >= timeline.offset && offset <= until,
  );

/**
 * Whether a later timeline follows a server that was promoted from this one's history. The former primary may have gone
 * on for longer, so the times of their ends don't show which one counts.
 */
export function isReplaced({ id, replicationId }: Timeline, timelines: readonly Timeline[]): boolean {
  const same = new Set(timelines.flatMap((each) => (each.replicationId === replicationId ? each.id : [])));
  return timelines.some(
    (next) => next.id > id && next.replicationId !== replicationId && same.has(next.continues ?? ''),
  );
}

/** The shard of a backup that a lineage continues from. */
export const shardOn = ({ shards }: Manifest, spans: readonly Span[]): Shard | undefined =>
  shards.find((shard) => spanOf(shard, spans) !== undefined);

/** Whether a backup has the shards of these lineages, and none that was removed since. */
export const isBaseOf = (manifest: Manifest, lineages: readonly (readonly Span[])[]): boolean =>
  manifest.shards.length <= lineages.length && lineages.every((spans) => shardOn(manifest, spans) !== undefined);

/** From the snapshot of one server to a point in time. */
export interface Route {
  shard: Shard;
  /** When the snapshot was asked for: Unix time in milliseconds. */
  since: number;
  /** The time that was asked for, if any. */
  at?: number;
  /** The spans of the history between them, in order. The last one ends at the point in time. */
  spans: Span[];
}
