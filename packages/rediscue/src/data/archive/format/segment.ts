import { constants, createZstdCompress, createZstdDecompress } from 'node:zlib';
import { z } from 'zod';
import { dayMs } from '../../../common/time/duration.ts';
import { encryptionErrors } from '../../backup/encryption/errors.ts';
import { type ContentTransform, encryptedEnding } from '../../backup/encryption/index.ts';
import type { ReadableStore } from '../../backup/format/shard-content.ts';
import type { BackupStore } from '../../backup/stores/index.ts';
import { archiveErrors } from '../errors.ts';
import { digestOf, documentIn, whole } from './document.ts';
import type { KeyCount } from './key-counts.ts';

/**
 * A piece of the command stream in the store. Its name says all that is needed for finding it, and holds a digest of
 * its bytes: `archive/segments/TIMELINE/DAY/FROM-TO-TIME-DIGEST.zst`.
 */
export interface StoredSegment {
  name: string;
  /** Offsets in the server's history: behind the last byte before it, and behind its own last byte. */
  from: number;
  to: number;
  /** Everything that the server had written at this time is before `to`: Unix time in milliseconds. */
  endedAt: number;
}

/**
 * Bytes of the stream carry no time. Everything that the server had written at `at`, Unix time in milliseconds, is
 * before `offset`, and perhaps a little of what it wrote next.
 */
export interface Mark {
  offset: number;
  at: number;
}

export interface SegmentContent {
  from: number;
  marks: Mark[];
  /** How many keys the server had, in order; none if it wasn't asked, or an earlier release wrote this. */
  keys: KeyCount[];
  /**
   * The server has said that it had written nothing behind this segment at that time. Without its word, marks are times
   * of arrival, which may be late. 0 or absent: it hasn't said so.
   */
  confirmedAt?: number;
  bytes: Buffer;
}

/** No segment has more raw bytes, so that one fits into memory. */
export const maxSegmentBytes = 8 * 1024 * 1024;
/** A chunk that comes last may reach beyond. */
const maxReadBytes = 2 * maxSegmentBytes;

const folderOf = (timeline: string) => `archive/segments/${timeline}/`;
const dayOf = (at: number): string => new Date(at).toISOString().slice(0, 10).replaceAll('-', '');
const digits = (offset: number): string => String(offset).padStart(16, '0');

export async function* once(bytes: Buffer): AsyncGenerator<Buffer> {
  yield bytes;
}

/** A frame that `zstd -d` passes over. Source: RFC 8878, "Skippable Frames". */
const skippable = 0x184d2a50;
const frameHeadBytes = 8;
const integer = z.number().int();
const Head = z.object({
  schema: z.literal(1),
  marks: z.array(z.tuple([integer, integer])),
  keyCounts: z.array(z.tuple([integer, integer, integer])).default([]),
  confirmedAt: integer.optional(),
});

const parameters = {
  // The server needs this processor more than the store needs its last tenth.
  [constants.ZSTD_c_compressionLevel]: 1,
  [constants.ZSTD_c_checksumFlag]: 1,
};

/** The object that a segment becomes: the times in a frame of their own, then the compressed stream. */
export async function encodeSegment(
  timeline: string,
  { from, marks, keys, confirmedAt, bytes }: SegmentContent,
  encrypt: ContentTransform | null,
): Promise<StoredSegment & { object: Buffer }> {
  const head = Buffer.from(
    JSON.stringify({
      schema: 1,
      marks: marks.map(({ offset, at }) => [offset, at]),
      keyCounts: keys.map(({ offset, at, keys: count }) => [offset, at, count]),
      confirmedAt,
    }),
  );
  const frame = Buffer.alloc(frameHeadBytes);
  frame.writeUInt32LE(skippable, 0);
  frame.writeUInt32LE(head.length, 4);
  const plain = Buffer.concat([frame, head, await whole(createZstdCompress({ params: parameters }).end(bytes))]);
  const object = encrypt === null ? plain : await whole(encrypt(once(plain)));
  const to = from + bytes.length;
  const endedAt = marks.at(-1)?.at ?? 0;
  const ending = encrypt === null ? '' : encryptedEnding;
  const file = `${digits(from)}-${digits(to)}-${endedAt}-${digestOf(object)}.zst${ending}`;
  return {
    name: `${folderOf(timeline)}${dayOf(endedAt)}/${file}`,
    from,
    to,
    endedAt,
    object,
  };
}

/** Throws `archive/unreadable` where a bit is not as it was written. */
export async function readSegment(
  { store, decrypt }: ReadableStore,
  { name, from, to }: StoredSegment,
  signal: AbortSignal,
): Promise<SegmentContent> {
  const unreadable = (why: string, cause?: unknown) => archiveErrors.unreadable({ file: name, why }, { cause });
  const stored = await whole(store.get(name, { signal, length: 2 * maxReadBytes }));
  if (!name.includes(`-${digestOf(stored)}.zst`)) throw unreadable('its bytes are not those that were written');
  const isEncrypted = name.endsWith(encryptedEnding);
  if (isEncrypted && decrypt === null) throw encryptionErrors.noKey({});
  const object = isEncrypted && decrypt !== null ? await whole(decrypt(once(stored))) : stored;
  const start = object.length < frameHeadBytes ? 0 : frameHeadBytes + object.readUInt32LE(4);
  const head = documentIn(Head, object.toString('utf8', frameHeadBytes, start));
  if (head === null) throw unreadable('it is nothing that this version knows');
  const bytes = await whole(createZstdDecompress().end(object.subarray(start)), maxReadBytes).catch((error: Error) => {
    throw unreadable(error.message, error);
  });
  if (bytes.length !== to - from) throw unreadable('it is not as long as its name says');
  return {
    from,
    marks: head.marks.map(([offset, at]) => ({ offset, at })),
    keys: head.keyCounts.map(([offset, at, keys]) => ({ offset, at, keys })),
    // Earlier releases didn't write it. A count of keys is an answer of the server, too.
    confirmedAt: head.confirmedAt ?? head.keyCounts.at(-1)?.[1] ?? 0,
    bytes,
  };
}

const form = /\/(\d{16})-(\d{16})-(\d+)-[0-9a-f]{16}\.zst(\.age)?$/;

/**
 * The segments of a timeline that ended on these days or between them, in their order. They follow each other without a
 * gap.
 */
export async function* segmentsOf(
  store: BackupStore,
  timeline: string,
  since: number,
  until: number,
  signal: AbortSignal,
): AsyncGenerator<StoredSegment> {
  for (const days of prefixesOf(since, until)) {
    for await (const { name } of store.list(`${folderOf(timeline)}${days}`, { signal })) {
      const [, from, to, endedAt] = form.exec(name) ?? [];
      if (endedAt !== undefined) yield { name, from: Number(from), to: Number(to), endedAt: Number(endedAt) };
    }
  }
}

/** The folder prefixes of these days. A whole year or month takes one prefix: a clock may be wrong by decades. */
function* prefixesOf(since: number, until: number): Generator<string> {
  const end = dayOf(until + dayMs);
  let day = since - (since % dayMs);
  while (day <= until) {
    const name = dayOf(day);
    const isWhole = (length: number) => '0101'.endsWith(name.slice(length)) && !end.startsWith(name.slice(0, length));
    const length = [4, 6].find(isWhole);
    yield length === undefined ? `${name}/` : name.slice(0, length);
    const [year, month] = [new Date(day).getUTCFullYear(), new Date(day).getUTCMonth()];
    day = length === undefined ? day + dayMs : Date.UTC(year, length === 4 ? 12 : month + 1);
  }
}

/** Beyond this, a search backwards goes in growing steps. */
const dayByDayMs = 100 * dayMs;

/** The latest segment of a timeline; null while it has none. `until`: the latest time that the timeline may have. */
export async function lastSegment(
  store: BackupStore,
  timeline: string,
  since: number,
  signal: AbortSignal,
  until = Date.now(),
): Promise<StoredSegment | null> {
  // A clock that was set back may have left segments of tomorrow.
  for (let day = until + dayMs; day > since - dayMs;) {
    const first = until - day > dayByDayMs ? Math.max(day - (until - day), since - dayMs) : day;
    let last: StoredSegment | null = null;
    for await (const segment of segmentsOf(store, timeline, first, day, signal)) last = segment;
    if (last !== null) return last;
    day = first - dayMs;
  }
  return null;
}
