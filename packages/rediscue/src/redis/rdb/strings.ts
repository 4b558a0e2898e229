import { Damage } from './damage.ts';
import { readInt32, readUint32 } from './integers.ts';
import { maxRunLength, unpacked, unpackLzf } from './lzf.ts';
import type { ByteWindow } from './window.ts';

const beyond = (offset: number) => new Damage('cut', offset, 'a length points beyond the end of the file');

/** The length values that mark a special encoding: integers of 1, 2 and 4 bytes, and compressed data. */
const special = { int8: -1, int16: -2, int32: -3, lzf: -4 } as const;

/** Reads a length, or one of `special`. 64-bit values beyond 2^53 are rounded. */
export function readLength(from: ByteWindow): number {
  const first = from.byte();
  if (first < 0x40) return first;
  if (first < 0x80) return ((first & 0x3f) << 8) | from.byte();
  if (first === 0x80) return from.take(4).readUInt32BE(0);
  if (first === 0x81) {
    const bytes = from.take(8);
    return bytes.readUInt32BE(0) * 4294967296 + bytes.readUInt32BE(4);
  }
  if (first >= 0xc0 && first <= 0xc3) return 0xbf - first;
  throw new Damage(
    'structure',
    from.offset - 1,
    first >= 0xc0 ? `no string encoding ${first & 0x3f}` : `no length begins with the byte 0x${first.toString(16)}`,
  );
}

/** A plain number; a string's special encoding in its place is damage. */
export function readNumber(from: ByteWindow): number {
  const offset = from.offset;
  const number = readLength(from);
  if (number < 0) throw new Damage('structure', offset, 'a string where a number is due');
  return number;
}

/** A count of items of at least one byte each: more than there are bytes left is damage. */
export function readCount(from: ByteWindow): number {
  const offset = from.offset;
  const count = readNumber(from);
  if (count > from.remaining) throw beyond(offset);
  return count;
}

/** A time of eight bytes, in milliseconds. */
export function readTime(from: ByteWindow): number {
  from.need(8);
  const { buffer, at } = from;
  from.at += 8;
  return readInt32(buffer, at + 4) * 4294967296 + readUint32(buffer, at);
}

/** How a string is stored, before its bytes. The object is reused by the next call. */
export interface StringHead {
  /** Offset of the string's first byte, its length included. */
  offset: number;
  kind: 'plain' | 'integer' | 'lzf';
  /** Bytes that follow in the file. */
  stored: number;
  /** Length when it is unpacked; 0 for an integer, whose digits count once they are known. */
  bytes: number;
}
const head: StringHead = { offset: 0, kind: 'plain', stored: 0, bytes: 0 };

export function readStringHead(from: ByteWindow): StringHead {
  const offset = from.offset;
  const length = readLength(from);
  head.offset = offset;
  if (length >= 0) {
    head.kind = 'plain';
    head.stored = head.bytes = length;
  } else if (length > special.lzf) {
    head.kind = 'integer';
    if (length === special.int8) head.stored = 1;
    else head.stored = length === special.int16 ? 2 : 4;
    head.bytes = 0;
  } else {
    head.kind = 'lzf';
    head.stored = readNumber(from);
    head.bytes = readNumber(from);
    // No LZF data grows more than 264 bytes for three: a bigger claim is no size to allocate.
    if (head.bytes > head.stored * 264)
      throw new Damage('structure', offset, 'compressed data that cannot unpack to the length it says');
  }
  if (head.stored > from.remaining) throw beyond(offset);
  return head;
}

/** A string as a whole: plain ones as a view that is valid until the walk yields, others unpacked. */
export function readString(from: ByteWindow): Buffer {
  const { offset, kind, stored, bytes } = readStringHead(from);
  const view = from.take(stored);
  if (kind === 'plain') return view;
  if (kind === 'integer') return Buffer.from(String(view.readIntLE(0, stored)), 'latin1');
  const output = Buffer.allocUnsafe(bytes + maxRunLength);
  unpackWhole(view, 0, stored, output, bytes, offset);
  return output.subarray(0, bytes);
}

/** Unpacks to exactly `size` bytes at the beginning of `output`, which has `maxRunLength` more. */
export function unpackWhole(
  input: Buffer,
  start: number,
  end: number,
  output: Buffer,
  size: number,
  offset: number,
): void {
  if (!unpackLzf(input, start, end, output, 0, size) || unpacked.made !== size || unpacked.at !== end)
    throw notUnpacking(offset);
}

export const notUnpacking = (offset: number): Damage =>
  new Damage('structure', offset, 'compressed data that does not unpack to the length it says');
