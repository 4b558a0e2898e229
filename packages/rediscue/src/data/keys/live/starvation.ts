/** The time that a process in the idle class could have had on a processor: its own, and what nobody used. */
export interface SpareTime {
  atMs: number;
  spareMs: number;
}

/** Of one processor. */
const minSpareShare = 1 / 4;
/** A machine is often busy for this long. */
const minWaitMs = 2000;

export const hasSpare = (before: SpareTime, now: SpareTime): boolean =>
  now.spareMs - before.spareMs >= (now.atMs - before.atMs) * minSpareShare;

/**
 * Decides when work in the idle class starts again outside of it. That loses what was done, so it happens once the work
 * has waited for as long as it has run: a short burst doesn't restart a long scan.
 */
export class Starvation {
  #last: SpareTime;
  #ranMs = 0;
  #waitedMs = 0;

  constructor(first: SpareTime) {
    this.#last = first;
  }

  /** Whether the last measurement found no spare time. */
  isWaiting = false;

  /** Takes in a measurement. True: give up. */
  isTooLong(now: SpareTime): boolean {
    const passedMs = now.atMs - this.#last.atMs;
    this.isWaiting = !hasSpare(this.#last, now);
    if (this.isWaiting) this.#waitedMs += passedMs;
    else this.#ranMs += passedMs;
    this.#last = now;
    return this.#waitedMs >= Math.max(minWaitMs, this.#ranMs);
  }
}
