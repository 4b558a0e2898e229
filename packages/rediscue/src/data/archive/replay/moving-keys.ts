import { dayMs } from '../../../common/time/duration.ts';
import type { ReadableStore } from '../../backup/format/shard-content.ts';
import { CommandScanner } from '../commands/command-scanner.ts';
import type { Route, Span } from '../format/lineage.ts';
import { type StoredSegment, segmentsOf } from '../format/segment.ts';
import { timeAt, timedStreamOf } from '../format/stream.ts';

/** The streams of two shards may give one event times that differ by so much. */
const skewMs = 50;
/** A shard that got no key for so long is not importing any. */
const pauseMs = 500;
/** If a stream ends so much earlier than another, its server was lost. The later writes of the others count. */
const maxAheadMs = 60_000;

interface Tail {
  route: Route;
  segments: StoredSegment[];
  /** The route has all writes until then: Unix time in milliseconds. */
  endsAt: number;
}

/**
 * MIGRATE is a RESTORE-ASKING on one shard and a DEL on another, and their routes never end at quite the same time. So
 * a shard that gives keys away ends before it deletes one that may not have arrived.
 */
export async function keepMovingKeys(
  readable: ReadableStore,
  routes: readonly Route[],
  signal: AbortSignal,
): Promise<readonly Route[]> {
  if (routes.length < 2) return routes;
  const tails: Tail[] = [];
  for (const route of routes) tails.push(await tailOf(readable, route, signal));
  for (const importing of tails) {
    const since = importing.endsAt - pauseMs;
    const arrived = new Set<string | undefined>();
    for await (const { keys, at } of commandsIn(readable, importing, 'RESTORE-ASKING', since, signal))
      if (at >= since) arrived.add(keys[0]);
    if (arrived.size === 0) continue;
    for (const tail of tails) {
      if (tail === importing || tail.endsAt > importing.endsAt + maxAheadMs) continue;
      let isSource = false;
      for await (const { keys, at, offset } of commandsIn(readable, tail, 'DEL', since, signal)) {
        isSource ||= keys.some((key) => arrived.has(key));
        if (!isSource || at <= importing.endsAt || keys.every((key) => arrived.has(key))) continue;
        const { spans } = tail.route;
        tail.route = { ...tail.route, spans: spans.with(-1, { ...(spans.at(-1) as Span), until: offset }) };
        break;
      }
    }
  }
  return tails.map(({ route }) => route);
}

async function tailOf({ store }: ReadableStore, route: Route, signal: AbortSignal): Promise<Tail> {
  const { timeline, until } = route.spans.at(-1) as Span;
  const since = Math.max(Date.parse(timeline.startedAt), route.since - dayMs);
  const segments: StoredSegment[] = [];
  let endsAt = 0;
  for await (const segment of segmentsOf(store, timeline.id, since, (route.at ?? Date.now()) + dayMs, signal)) {
    // Without a time, this one was stored after the route was planned.
    if (route.at === undefined && segment.to > until) break;
    endsAt = Math.min(segment.endedAt - skewMs, route.at ?? Number.POSITIVE_INFINITY);
    segments.push(segment);
    while ((segments[0] as StoredSegment).endedAt < endsAt - maxAheadMs - pauseMs) segments.shift();
    if (segment.to > until) break;
  }
  return { route, segments, endsAt };
}

/** The commands with this name, from the segment that has this time to the end of the route. */
async function* commandsIn(
  readable: ReadableStore,
  { route, segments }: Tail,
  name: 'DEL' | 'RESTORE-ASKING',
  since: number,
  signal: AbortSignal,
): AsyncGenerator<{ keys: string[]; at: number; offset: number }> {
  const first = segments.find(({ endedAt }) => endedAt >= since);
  if (first === undefined) return;
  const shard = { ...route.shard, offset: Math.max(first.from, route.shard.offset) };
  const keys = name === 'DEL' ? Number.POSITIVE_INFINITY : 1;
  const wants = (each: string) => (each === name ? keys : null);
  const scanner = new CommandScanner({ wants, offset: shard.offset, isWhole: false });
  for await (const { bytes, marks } of timedStreamOf(readable, { ...route, shard }, signal))
    for (const { arguments: found, offset } of scanner.scan(bytes))
      yield { keys: found.map((key) => key.toString('latin1')), at: timeAt(marks, offset), offset };
}
