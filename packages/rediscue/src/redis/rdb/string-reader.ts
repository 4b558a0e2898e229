import type { Contents } from './contents.ts';
import { integerDigits, writeInteger } from './integers.ts';
import { maxRunLength, unpacked, unpackLzf } from './lzf.ts';
import { lzfStream } from './lzf-stream.ts';
import { notUnpacking, readStringHead, type StringHead, unpackWhole } from './strings.ts';
import type { ByteWindow, Drain } from './window.ts';

/** Longer strings are given in pieces. */
const longBytes = 1024 * 1024;
/** A larger buffer for unpacking is let go after its use. */
const keptBytes = 4 * 1024 * 1024;
/** So many packed bytes always unpack to the header of a structure. */
const headBytes = 64;

/**
 * Reads the strings of values. It skips them, checks them, or passes them to the receiver, as `sink` and `isThorough`
 * say. Nothing may be read behind a string before the next mark.
 */
export class StringReader {
  readonly from: ByteWindow;
  /** Compressed strings are unpacked even without a receiver. */
  readonly isThorough: boolean;
  /** The receiver of the current value. */
  sink: Contents | null = null;
  #scratch: Buffer = Buffer.allocUnsafeSlow(8 * 1024);
  readonly #digits = Buffer.alloc(integerDigits);

  constructor(from: ByteWindow, isThorough: boolean) {
    this.from = from;
    this.isThorough = isThorough;
  }

  /** Reads one string; `closes` when an element ends with it. Returns its length when unpacked. */
  read(closes: boolean): number {
    const head = readStringHead(this.from);
    this.expect(head);
    return this.give(head, closes);
  }

  /** Makes sure that what is behind the head can be given at once: afterwards nothing is begun again. */
  expect({ stored }: StringHead): void {
    if (stored <= longBytes && (this.sink !== null || this.isThorough)) this.from.need(stored);
  }

  give(head: StringHead, closes: boolean): number {
    const { from, sink } = this;
    const { kind, stored, bytes, offset } = head;
    if (kind === 'integer') {
      from.need(stored);
      const start = writeInteger(from.buffer.readIntLE(from.at, stored), this.#digits, integerDigits);
      from.at += stored;
      this.#text(this.#digits, start, integerDigits, closes);
      return integerDigits - start;
    }
    if (sink === null && (kind === 'plain' || !this.isThorough)) {
      from.skip(stored);
      return bytes;
    }
    if (stored > longBytes || bytes > keptBytes) {
      const drain: Drain = (piece, start, end, isLast) => {
        sink?.text(piece, start, end, isLast);
        if (isLast && closes) sink?.element(null);
      };
      from.pour(stored, kind === 'plain' ? drain : lzfStream(bytes, drain, () => notUnpacking(offset)));
      return bytes;
    }
    const at = from.at;
    from.need(stored);
    from.at += stored;
    if (kind === 'plain') this.#text(from.buffer, at, at + stored, closes);
    else {
      const output = this.#room(bytes);
      unpackWhole(from.buffer, at, at + stored, output, bytes, offset);
      this.#text(output, 0, bytes, closes);
    }
    return bytes;
  }

  /** Passes on text that is no string in the file. */
  giveText(text: string): void {
    const bytes = Buffer.from(text, 'latin1');
    this.sink?.text(bytes, 0, bytes.length, true);
  }

  #text(bytes: Buffer, start: number, end: number, closes: boolean): void {
    if (this.sink === null) return;
    this.sink.text(bytes, start, end, true);
    if (closes) this.sink.element(null);
  }

  #room(bytes: number): Buffer {
    const wanted = bytes + maxRunLength;
    if (this.#scratch.length >= wanted) return this.#scratch;
    const room = Buffer.allocUnsafeSlow(Math.max(wanted, 2 * this.#scratch.length));
    if (wanted <= keptBytes) this.#scratch = room;
    return room;
  }

  /** A string that is a packed structure, as a whole: its bytes lie in `bytes` from `start` to `end`. */
  readonly packed = { bytes: this.#scratch, start: 0, end: 0, isInFile: true };

  takePacked({ kind, stored, bytes, offset }: StringHead): void {
    const { from, packed } = this;
    from.need(stored);
    const at = from.at;
    from.at += stored;
    packed.isInFile = kind === 'plain';
    if (kind === 'plain') {
      packed.bytes = from.buffer;
      packed.start = at;
      packed.end = at + stored;
      return;
    }
    packed.bytes = this.#room(bytes);
    packed.start = 0;
    packed.end = bytes;
    // A number is only possible here if the file is damaged; then the structure's header will not fit.
    if (kind === 'integer') packed.end = 0;
    else unpackWhole(from.buffer, at, at + stored, packed.bytes, bytes, offset);
  }

  /** The first bytes of a packed structure, in `packed`, without what follows; the reader stays before them. */
  peekPacked({ kind, stored, bytes, offset }: StringHead, count: number): void {
    const { from, packed } = this;
    const here = Math.min(stored, kind === 'lzf' ? headBytes : count);
    from.need(here);
    const { at } = from;
    packed.isInFile = kind === 'plain';
    if (kind === 'plain') {
      packed.bytes = from.buffer;
      packed.start = at;
      packed.end = at + here;
      return;
    }
    packed.bytes = this.#scratch;
    packed.start = packed.end = 0;
    if (kind === 'integer') return;
    if (!unpackLzf(from.buffer, at, at + here, this.#scratch, 0, Math.min(count, bytes))) throw notUnpacking(offset);
    packed.end = unpacked.made;
  }
}
