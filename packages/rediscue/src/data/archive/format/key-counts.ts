/** How many keys a server had, in all databases, when its stream was at an offset. */
export interface KeyCount {
  offset: number;
  /** Unix time in milliseconds. */
  at: number;
  keys: number;
}

/** More than come in a minute. Where the archive is held back, only every second one is kept. */
const maxCounts = 64;

/** Collects the counts of one history until they are stored: they show later when keys were lost. */
export class KeyCounts {
  #counts: KeyCount[] = [];

  add(count: KeyCount): void {
    // Nothing was written meanwhile.
    if (this.#counts.at(-1)?.offset === count.offset) this.#counts.pop();
    this.#counts.push(count);
    if (this.#counts.length > maxCounts) this.#counts = this.#counts.filter((_, index) => index % 2 === 0);
  }

  /** Removes and returns those up to an offset. */
  take(until: number): KeyCount[] {
    const next = this.#counts.findIndex(({ offset }) => offset > until);
    return this.#counts.splice(0, next < 0 ? this.#counts.length : next);
  }
}
