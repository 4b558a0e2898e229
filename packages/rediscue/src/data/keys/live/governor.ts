export interface Pace {
  /** How long others may have to wait for one of our pages, in milliseconds. */
  sliceMs: number;
  /** The same while nobody else uses the server, or while others wait longer for the machine. Default: `sliceMs`. */
  maxSliceMs?: number;
  /** Keys of one page, at least and at most. */
  least: number;
  most: number;
  /** Pages that the server has at a time: with two it never waits for us. */
  ahead: number;
  /** Share of the server's time that may be taken, 0 to 1. */
  maxCpu: number;
  /** The same while nobody else uses the server. Default: `maxCpu`. */
  maxCpuAlone?: number;
  /** The same while others need all of its time, so that the work ends. */
  minCpu: number;
  /** Take less where others need the time. */
  yields: boolean;
}

export const paces = {
  gentle: {
    // About as long as a server takes for one step of `redis-cli --memkeys`.
    sliceMs: 0.02,
    maxSliceMs: 0.15,
    least: 8,
    most: 50,
    ahead: 1,
    minCpu: 0.05,
    maxCpu: 1,
    yields: true,
  },
  /** Others seldom wait for a page, and no longer than for a few commands of their own. */
  careful: { sliceMs: 0.1, least: 20, most: 40, ahead: 1, minCpu: 0.02, maxCpu: 0.03, maxCpuAlone: 0.5, yields: true },
  fast: { sliceMs: 3, least: 64, most: 1000, ahead: 2, minCpu: 1, maxCpu: 1, yields: false },
} as const satisfies Record<string, Pace>;

/**
 * Each key takes at least three commands. Where a server is near, a page of a few keys is sometimes answered as fast as
 * a ping, and would seem to cost it nothing.
 */
const minKeyMs = 0.0025;
/** Pages whose best time is what a key costs. */
const window = 32;
/** Above this use of its thread a server's clients begin to wait for each other. */
const fullUse = 0.8;
const maxPauseMs = 100;
/** A page that takes this share of what others wait for the machine anyway isn't noticed. */
const unnoticedShare = 1 / 20;
/** Change of the typical delay with each answer: single ones hardly matter. */
const delayStep = 1.1;
const minDelayMs = 0.01;
/** A page of names costs at least this much, even if it was once answered faster than a ping. */
const minListingMs = 0.005;
/** Share of its thread that a server's own checks and a few connections take. */
const aloneUse = 0.0005;

/**
 * Says how many keys to ask for at a time, and how long to wait before the next page. It learns what a key costs the
 * server from how long answers take: the best of the last pages, since everything else that delays an answer is not
 * ours.
 */
export class Governor {
  pageKeys: number;
  readonly #pace: Pace;
  /** Duration of an answer that costs the server nothing: the round trip. */
  readonly #roundTripMs: number;
  #costs = { now: Number.POSITIVE_INFINITY, before: Number.POSITIVE_INFINITY, pages: 0 };
  #share: number;
  /** Half of all answers take longer than their work by this time. */
  #delayMs = minDelayMs;
  #isAlone = false;
  #owedMs = 0;
  #listingMs = Number.POSITIVE_INFINITY;

  constructor(pace: Pace, roundTripMs: number) {
    this.#pace = pace;
    this.#roundTripMs = roundTripMs;
    // Until it is known what others need.
    this.#share = pace.yields ? pace.minCpu : pace.maxCpu;
    this.pageKeys = pace.least;
  }

  /**
   * Takes in how long a page of `keys` took; null: something else was done meanwhile. Returns the milliseconds to wait
   * before the next one.
   */
  after(keys: number, tookMs: number | null): number {
    const { least, most } = this.#pace;
    if (keys === 0) return 0;
    if (tookMs !== null) this.#learn(Math.max(minKeyMs, (tookMs - this.#roundTripMs) / keys));
    const keyMs = Math.min(this.#costs.now, this.#costs.before);
    if (tookMs !== null) this.#learnDelay(tookMs - this.#roundTripMs - keyMs * keys);
    this.pageKeys = Math.round(Math.min(most, Math.max(least, this.#sliceMs() / keyMs)));
    return this.#pauseAfter(keyMs * keys);
  }

  /** The same for a page that only listed keys, of which few matched. */
  afterListing(tookMs: number): number {
    // It forgets slowly, as the server may get slower.
    this.#listingMs = Math.max(minListingMs, Math.min(this.#listingMs * 1.01, tookMs - this.#roundTripMs));
    return this.#pauseAfter(this.#listingMs);
  }

  #pauseAfter(costMs: number): number {
    this.#owedMs += costMs * (1 / this.#share - 1);
    // Timers know whole milliseconds only.
    if (this.#owedMs < 1) return 0;
    const pauseMs = Math.min(maxPauseMs, this.#owedMs);
    this.#owedMs -= pauseMs;
    return pauseMs;
  }

  /** Takes in which share of the server's thread others have used lately, 0 to 1: the rest may be ours. */
  onOthers(use: number): void {
    const { yields, minCpu, maxCpu, maxCpuAlone = maxCpu } = this.#pace;
    this.#isAlone = use < aloneUse;
    if (yields) this.#share = Math.min(this.#isAlone ? maxCpuAlone : maxCpu, Math.max(minCpu, 1 - use / fullUse));
  }

  #sliceMs(): number {
    const { sliceMs, maxSliceMs = sliceMs } = this.#pace;
    return this.#isAlone ? maxSliceMs : Math.min(maxSliceMs, Math.max(sliceMs, this.#delayMs * unnoticedShare));
  }

  #learnDelay(delayMs: number): void {
    this.#delayMs = delayMs > this.#delayMs ? this.#delayMs * delayStep : this.#delayMs / delayStep;
    this.#delayMs = Math.max(minDelayMs, this.#delayMs);
  }

  #learn(keyMs: number): void {
    const { now, before, pages } = this.#costs;
    this.#costs =
      pages < window ? { now: Math.min(now, keyMs), before, pages: pages + 1 } : { now: keyMs, before: now, pages: 1 };
  }
}
