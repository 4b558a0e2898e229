import { readInt24, readInt32, readUint32 } from './integers.ts';
import { endMark, PackedCursor, uncounted } from './packed-cursor.ts';

/**
 * Each entry ends with its own length in 7 bits a byte, for reading backwards. The highest number of each size is
 * written with one byte more.
 */
function backLengthBytes(length: number): number {
  if (length < 128) return 1;
  if (length < 16383) return 2;
  if (length < 2097151) return 3;
  return length < 268435455 ? 4 : 5;
}

/** The encoding of small values since Redis 7, and of streams since Redis 5. */
export class Listpack extends PackedCursor {
  #counted = 0;
  #head = 0;

  protected begin(start: number, end: number): void {
    this.#head = start;
    if (end - start < 7) throw this.broken(start, 'listpack shorter than its header');
    if (readUint32(this.blob, start) !== end - start)
      throw this.broken(start, 'listpack with another size than its header says');
    if (this.blob[end - 1] !== endMark) throw this.broken(end - 1, 'listpack without its end mark');
    this.#counted = this.blob.readUInt16LE(start + 4);
    this.at = start + 6;
    this.limit = end - 1;
  }

  next(): boolean {
    const { at, blob, limit } = this;
    if (at >= limit) {
      if (this.#counted !== uncounted && this.#counted !== this.taken)
        throw this.broken(this.#head + 4, `listpack of ${this.taken} entries that says it has ${this.#counted}`);
      return false;
    }
    const first = blob[at] as number;
    let length = 1;
    if (first < 0x80) this.number(first);
    else if (first < 0xc0) {
      length += first & 0x3f;
      this.text(at + 1, first & 0x3f);
    } else length = this.#longer(first, at);
    const next = at + length + backLengthBytes(length);
    if (next > limit) throw this.broken(at, 'listpack entry beyond the end');
    this.at = next;
    this.taken++;
    return true;
  }

  /** Entries whose first byte is 0xc0 or more. Returns the length without that for reading backwards. */
  #longer(first: number, at: number): number {
    const { blob, limit } = this;
    const header = first < 0xf0 ? 2 : ([5, 3, 4, 5, 9][first - 0xf0] ?? 0);
    if (header === 0) throw this.broken(at, 'listpack entry of no known encoding');
    if (at + header > limit) throw this.broken(at, 'listpack entry beyond the end');
    if (first < 0xe0) this.number(((((first & 0x1f) << 8) | (blob[at + 1] as number)) << 19) >> 19);
    else if (first < 0xf0) {
      const length = ((first & 0x0f) << 8) | (blob[at + 1] as number);
      this.text(at + 2, length);
      return 2 + length;
    } else if (first === 0xf0) {
      const length = readUint32(blob, at + 1);
      this.text(at + 5, length);
      return 5 + length;
    } else if (first === 0xf1) this.number(blob.readInt16LE(at + 1));
    else if (first === 0xf2) this.number(readInt24(blob, at + 1));
    else if (first === 0xf3) this.number(readInt32(blob, at + 1));
    else this.number64(at + 1);
    return header;
  }
}
