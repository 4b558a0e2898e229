import { type Crc64Lanes, crc64Lanes, laneBytes, lanes } from './crc64-lanes.ts';

/** Reflected polynomial of the CRC-64 that RDB files end with ("Jones"); low and high 32 bits. */
const polyLow = 0xac4bc9b5;
const polyHigh = 0x95ac9329;

// Eight tables of 256, so that eight bytes are taken in one step; 64 bits as two halves, because BigInt would be a
// hundred times slower.
const low = new Int32Array(8 * 256);
const high = new Int32Array(8 * 256);

for (let byte = 0; byte < 256; byte++) {
  let lo = byte;
  let hi = 0;
  for (let bit = 0; bit < 8; bit++) {
    const carry = lo & 1;
    lo = (lo >>> 1) | (hi << 31);
    hi >>>= 1;
    if (carry) {
      lo ^= polyLow;
      hi ^= polyHigh;
    }
  }
  low[byte] = lo;
  high[byte] = hi;
}
for (let index = 256; index < 8 * 256; index++) {
  const lo = low[index - 256] as number;
  const hi = high[index - 256] as number;
  low[index] = ((lo >>> 8) | (hi << 24)) ^ (low[lo & 255] as number);
  high[index] = (hi >>> 8) ^ (high[lo & 255] as number);
}

/**
 * The engine makes quick code of what is called often: of one call for each large chunk it did so only after hundreds
 * of megabytes.
 */
const stepBytes = 4096;

const blockBytes = lanes.length * laneBytes;

interface Blocks extends Crc64Lanes {
  /**
   * A table that advances a checksum by one lane's length, for each value of each of its eight bytes. The 64-bit
   * entries are split into low and high halves.
   */
  low: Int32Array;
  high: Int32Array;
}
let blocks: Blocks | null | undefined;

function prepareBlocks(): Blocks | null {
  const own = crc64Lanes(low, high);
  if (own === null) return null;
  const moved = { low: new Int32Array(8 * 256), high: new Int32Array(8 * 256) };
  // The memory still holds zeros. They show what becomes of each single bit, and so of every value.
  for (let first = 0; first < 64; first += lanes.length) {
    own.sums.fill(0);
    for (const lane of lanes) own.sums[2 * lane + ((first + lane) >> 5)] = 1 << ((first + lane) & 31);
    own.run();
    for (const lane of lanes) {
      const bit = first + lane;
      for (let value = 0; value < 256; value++) {
        if (((value >> (bit & 7)) & 1) === 0) continue;
        const at = 256 * (bit >> 3) + value;
        moved.low[at] = (moved.low[at] as number) ^ (own.sums[2 * lane] as number);
        moved.high[at] = (moved.high[at] as number) ^ (own.sums[2 * lane + 1] as number);
      }
    }
  }
  return { ...own, ...moved };
}

/** A running CRC-64 over a stream of bytes. */
export class Crc64 {
  #lo = 0;
  #hi = 0;

  update(bytes: Buffer, from = 0, to = bytes.length): void {
    let start = from;
    if (to - from >= blockBytes) {
      blocks ??= prepareBlocks();
      if (blocks !== null)
        for (; to - start >= blockBytes; start += blockBytes)
          this.#block(blocks, bytes.subarray(start, start + blockBytes));
    }
    // A whole word at once: half of the time went into putting bytes together.
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const whole = to - ((to - start) & 7);
    for (let at = start; at < whole; at += stepBytes) this.#words(view, at, Math.min(whole, at + stepBytes));
    for (let at = whole; at < to; at++) this.#byte(bytes[at] as number);
  }

  #block({ run, sums, bytes, low: movedLow, high: movedHigh }: Blocks, block: Buffer): void {
    bytes.set(block);
    sums.fill(0);
    sums[0] = this.#lo;
    sums[1] = this.#hi;
    run();
    let lo = 0;
    let hi = 0;
    for (const lane of lanes) {
      const [before, beforeHigh] = [lo, hi];
      lo = sums[2 * lane] as number;
      hi = sums[2 * lane + 1] as number;
      for (let byte = 0; byte < 8; byte++) {
        const at = 256 * byte + (((byte < 4 ? before : beforeHigh) >>> (8 * (byte & 3))) & 255);
        lo ^= movedLow[at] as number;
        hi ^= movedHigh[at] as number;
      }
    }
    this.#lo = lo;
    this.#hi = hi;
  }

  #words(view: DataView, from: number, to: number): void {
    let lo = this.#lo;
    let hi = this.#hi;
    for (let at = from; at < to; at += 8) {
      lo ^= view.getInt32(at, true);
      hi ^= view.getInt32(at + 4, true);
      const a = 1792 + (lo & 255);
      const b = 1536 + ((lo >>> 8) & 255);
      const c = 1280 + ((lo >>> 16) & 255);
      const d = 1024 + (lo >>> 24);
      const e = 768 + (hi & 255);
      const f = 512 + ((hi >>> 8) & 255);
      const g = 256 + ((hi >>> 16) & 255);
      const h = hi >>> 24;
      lo =
        (low[a] as number) ^
        (low[b] as number) ^
        (low[c] as number) ^
        (low[d] as number) ^
        (low[e] as number) ^
        (low[f] as number) ^
        (low[g] as number) ^
        (low[h] as number);
      hi =
        (high[a] as number) ^
        (high[b] as number) ^
        (high[c] as number) ^
        (high[d] as number) ^
        (high[e] as number) ^
        (high[f] as number) ^
        (high[g] as number) ^
        (high[h] as number);
    }
    this.#lo = lo;
    this.#hi = hi;
  }

  #byte(byte: number): void {
    const index = (this.#lo ^ byte) & 255;
    this.#lo = ((this.#lo >>> 8) | (this.#hi << 24)) ^ (low[index] as number);
    this.#hi = (this.#hi >>> 8) ^ (high[index] as number);
  }

  /** Whether these eight bytes (little endian, as at the end of an RDB file) are the checksum of all that was seen. */
  matches(bytes: Buffer): boolean {
    return bytes.length >= 8 && bytes.readInt32LE(0) === (this.#lo | 0) && bytes.readInt32LE(4) === (this.#hi | 0);
  }

  /** The checksum as in a file, into eight bytes. */
  writeTo(bytes: Buffer, at: number): void {
    bytes.writeInt32LE(this.#lo | 0, at);
    bytes.writeInt32LE(this.#hi | 0, at + 4);
  }

  /** As 16 hexadecimal digits, most significant first. */
  toString(): string {
    return (this.#hi >>> 0).toString(16).padStart(8, '0') + (this.#lo >>> 0).toString(16).padStart(8, '0');
  }
}
