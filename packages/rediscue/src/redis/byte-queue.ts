const nothing = Buffer.alloc(0);
const nearBytes = 16;
/** A number of so many digits is exact. */
const maxDigits = 15;

/**
 * Bytes in, bytes out, in order. Appending many small chunks costs as much as one large one: the store doubles when it
 * is full, and a search for a byte continues where it stopped.
 */
export class ByteQueue {
  #store: Buffer = nothing;
  #start = 0;
  #end = 0;
  /** The store is the caller's chunk: it is read, never written. */
  #borrowed = false;
  #searched = 0;
  #searchedFor = -1;
  /** Bytes taken since the beginning. */
  consumed = 0;
  lineBytes = 0;

  get length(): number {
    return this.#end - this.#start;
  }

  push(chunk: Buffer): void {
    if (this.length === 0) {
      this.#store = chunk;
      this.#start = 0;
      this.#end = chunk.length;
      this.#borrowed = true;
      return;
    }
    const total = this.length + chunk.length;
    if (this.#borrowed || this.#end + chunk.length > this.#store.length) {
      // Room at the front is used again before the store grows.
      const grown =
        this.#borrowed || total * 2 > this.#store.length ? Buffer.allocUnsafe(Math.max(256, total * 2)) : this.#store;
      this.#store.copy(grown, 0, this.#start, this.#end);
      this.#end -= this.#start;
      this.#start = 0;
      this.#store = grown;
      this.#borrowed = false;
    }
    chunk.copy(this.#store, this.#end);
    this.#end += chunk.length;
  }

  at(index: number): number | undefined {
    return index < this.length ? this.#store[this.#start + index] : undefined;
  }

  /** Position of the first such byte, -1 when it has not come yet. */
  indexOf(byte: number): number {
    const from = this.#searchedFor === byte ? this.#searched : 0;
    // Most lines are short: a few steps are quicker than a call of the runtime's own search.
    const near = Math.min(this.#end, this.#start + from + nearBytes);
    let at = this.#start + from;
    while (at < near && this.#store[at] !== byte) at++;
    if (at === near) {
      const further = near === this.#end ? -1 : this.#store.subarray(near, this.#end).indexOf(byte);
      at = further === -1 ? -1 : near + further;
    }
    const found = at === -1 ? -1 : at - this.#start;
    this.#searchedFor = byte;
    this.#searched = found === -1 ? this.length : found;
    return found;
  }

  /**
   * The number of a first line such as `:17` or `$5`, the most frequent kind by far; -1 where it is none, has a sign,
   * or has not come whole. `lineBytes` is the length of that line then.
   */
  numberLine(): number {
    const store = this.#store;
    const first = this.#start + 1;
    const end = Math.min(this.#end - 1, first + maxDigits);
    let value = 0;
    let at = first;
    for (; at < end; at++) {
      const digit = (store[at] as number) - 48;
      if (digit < 0 || digit > 9) break;
      value = value * 10 + digit;
    }
    if (at === first || at >= end || store[at] !== 13 || store[at + 1] !== 10) return -1;
    this.lineBytes = at + 2 - this.#start;
    return value;
  }

  text(from: number, to: number): string {
    return this.#store.toString('utf8', this.#start + from, this.#start + to);
  }

  /** A copy of its own, so that a small part does not keep a large store alive. */
  copy(from: number, to: number): Buffer {
    const copy = Buffer.allocUnsafe(to - from);
    this.#store.copy(copy, 0, this.#start + from, this.#start + to);
    return copy;
  }

  take(bytes: number): void {
    this.#start += bytes;
    this.consumed += bytes;
    this.#searched = 0;
    if (this.length === 0) this.clear();
  }

  clear(): void {
    this.#store = nothing;
    this.#start = 0;
    this.#end = 0;
    this.#searched = 0;
    this.#borrowed = false;
  }
}
