import { dayMs } from '../../../common/time/duration.ts';
import type { ReadableStore } from '../../backup/format/shard-content.ts';
import type { BackupStore } from '../../backup/stores/index.ts';
import { archiveErrors } from '../errors.ts';
import type { Route } from './lineage.ts';
import { latestBeforeJump } from './repeated-times.ts';
import { type Mark, readSegment, type StoredSegment, segmentsOf } from './segment.ts';

/** A piece of the stream, and when it came. */
export interface TimedBytes {
  bytes: Buffer;
  /** The offset of the first byte. */
  from: number;
  marks: readonly Mark[];
}

/** When the byte at an offset came, or one soon after it: Unix time in milliseconds. */
export const timeAt = (marks: readonly Mark[], offset: number): number =>
  (marks.find((mark) => mark.offset > offset) ?? marks.at(-1))?.at ?? 0;

/** Streams a server's writes between its snapshot and a point in time. Throws `archive/unreadable`. */
export async function* streamOf(readable: ReadableStore, route: Route, signal: AbortSignal): AsyncGenerator<Buffer> {
  for await (const { bytes } of timedStreamOf(readable, route, signal)) yield bytes;
}

/** The same with times. While one segment is used, the next one is fetched. */
export async function* timedStreamOf(
  readable: ReadableStore,
  route: Route,
  signal: AbortSignal,
): AsyncGenerator<TimedBytes> {
  let next: Promise<TimedBytes> | null = null;
  for await (const part of partsOf(readable.store, route, signal)) {
    const ready = next;
    next = readPart(readable, part, signal);
    // It is waited for one part later.
    next.catch(() => undefined);
    if (ready !== null) yield await ready;
  }
  if (next !== null) yield await next;
}

interface Part {
  segment: StoredSegment;
  from: number;
  until: number;
}

async function* partsOf(store: BackupStore, { shard, since, spans }: Route, signal: AbortSignal): AsyncGenerator<Part> {
  let at = shard.offset;
  const last = Math.max(Date.now(), latestBeforeJump(spans.map(({ timeline }) => timeline))) + dayMs;
  for (const { timeline, until } of spans) {
    const missing = () => archiveErrors.unreadable({ file: timeline.id, why: `the data at offset ${at} is missing` });
    // The backup and the archive may come from machines with different clocks.
    const first = Math.max(Date.parse(timeline.startedAt), at > timeline.offset ? since - dayMs : 0);
    if (at < until)
      for await (const segment of segmentsOf(store, timeline.id, first, last, signal)) {
        if (segment.to <= at) continue;
        if (segment.from > at) throw missing();
        const end = Math.min(segment.to, until);
        yield { segment, from: at, until: end };
        at = end;
        if (at === until) break;
      }
    if (at < until) throw missing();
  }
}

async function readPart(
  readable: ReadableStore,
  { segment, from, until }: Part,
  signal: AbortSignal,
): Promise<TimedBytes> {
  const { bytes, marks } = await readSegment(readable, segment, signal);
  return { bytes: bytes.subarray(from - segment.from, until - segment.from), from, marks };
}
