import { readInt24, readInt32, readUint32 } from './integers.ts';
import { endMark, PackedCursor, uncounted } from './packed-cursor.ts';

const integerBytes: Readonly<Record<number, number>> = { 192: 3, 208: 5, 224: 9, 240: 4, 254: 2 };

/** Length of what describes an entry, by its first byte, with the number of an integer; 0 for an unknown encoding. */
function headerBytes(first: number): number {
  if (first < 0x40) return 1;
  if (first < 0x80) return 2;
  if (first < 0xc0) return 5;
  return integerBytes[first] ?? (first >= 0xf1 && first <= 0xfd ? 1 : 0);
}

/** The predecessor of listpacks, used before Redis 7. */
export class Ziplist extends PackedCursor {
  #counted = 0;
  #head = 0;

  protected begin(start: number, end: number): void {
    this.#head = start;
    if (end - start < 11) throw this.broken(start, 'ziplist shorter than its header');
    if (readUint32(this.blob, start) !== end - start)
      throw this.broken(start, 'ziplist with another size than its header says');
    if (this.blob[end - 1] !== endMark) throw this.broken(end - 1, 'ziplist without its end mark');
    this.#counted = this.blob.readUInt16LE(start + 8);
    this.at = start + 10;
    this.limit = end - 1;
  }

  next(): boolean {
    const { blob, limit } = this;
    const begin = this.at;
    if (begin >= limit) {
      if (this.#counted !== uncounted && this.#counted !== this.taken)
        throw this.broken(this.#head + 8, `ziplist of ${this.taken} entries that says it has ${this.#counted}`);
      return false;
    }
    // First the length of the entry before, then what it is.
    const at = begin + (blob[begin] === 254 ? 5 : 1);
    const first = blob[at] as number;
    const header = headerBytes(first);
    if (header === 0) throw this.broken(begin, 'ziplist entry of no known encoding');
    if (at + header > limit) throw this.broken(begin, 'ziplist entry beyond the end');
    let next = at + header;
    if (first < 0xc0) {
      let length = first;
      if (first >= 0x80) length = blob.readUInt32BE(at + 1);
      else if (first >= 0x40) length = ((first & 0x3f) << 8) | (blob[at + 1] as number);
      this.text(next, length);
      next += length;
    } else if (first === 0xc0) this.number(blob.readInt16LE(at + 1));
    else if (first === 0xd0) this.number(readInt32(blob, at + 1));
    else if (first === 0xe0) this.number64(at + 1);
    else if (first === 0xf0) this.number(readInt24(blob, at + 1));
    else if (first === 0xfe) this.number(blob.readInt8(at + 1));
    else this.number((first & 0x0f) - 1);
    if (next > limit) throw this.broken(begin, 'ziplist entry beyond the end');
    this.at = next;
    this.taken++;
    return true;
  }
}
