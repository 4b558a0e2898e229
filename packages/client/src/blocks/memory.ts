/** Values in memory, up to a number of bytes. The least recently used value is dropped first. */
export class Memory<T> {
  readonly #entries = new Map<string, { value: T; bytes: number }>();
  readonly #maxBytes: number;
  #bytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get(key: string): T | undefined {
    const entry = this.#entries.get(key);
    if (entry) {
      // A map keeps its order, so the last one is the one used last.
      this.#entries.delete(key);
      this.#entries.set(key, entry);
    }
    return entry?.value;
  }

  /** Doesn't count as a use. */
  peek(key: string): T | undefined {
    return this.#entries.get(key)?.value;
  }

  keys(): string[] {
    return [...this.#entries.keys()];
  }

  set(key: string, value: T, bytes: number): void {
    this.delete(key);
    if (bytes > this.#maxBytes) return;
    this.#entries.set(key, { value, bytes });
    this.#bytes += bytes;
    for (const [oldest] of this.#entries) {
      if (this.#bytes <= this.#maxBytes) break;
      this.delete(oldest);
    }
  }

  delete(key: string): void {
    this.#bytes -= this.#entries.get(key)?.bytes ?? 0;
    this.#entries.delete(key);
  }

  deleteIf(matches: (key: string, value: T) => boolean): void {
    for (const [key, { value }] of this.#entries) if (matches(key, value)) this.delete(key);
  }
}

/** At most: V8 needs one or two bytes for a character, and some for the objects around them. */
export const bytesOf = (...texts: readonly string[]): number =>
  texts.reduce((sum, text) => sum + 2 * text.length + 50, 200);
