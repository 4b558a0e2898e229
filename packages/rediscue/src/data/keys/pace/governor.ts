export interface Pace {
  /** How long others may have to wait for one slice of our work, in milliseconds. */
  sliceMs: number;
  /** The weight that a slice may always have: what delays each answer, such as a sync, doesn't shrink with it. */
  least: number;
  /** Slices that a near server has at a time: with two it never waits for us. */
  ahead: number;
  /** Share of the server's time that may be taken, 0 to 1. */
  maxCpu: number;
  /** The same while others need all of its time, so that the work ends. */
  minCpu: number;
  /** Take less where others need the time. */
  yields: boolean;
}

export const paces = {
  /** A slice takes about as long as one step of `redis-cli --memkeys`. */
  gentle: { sliceMs: 0.025, least: 20, ahead: 1, minCpu: 0.05, maxCpu: 1, yields: true },
  /** A slice is shorter than one step of a loop over `SCAN … COUNT 1000`. */
  careful: { sliceMs: 0.5, least: 200, ahead: 1, minCpu: 0.1, maxCpu: 1, yields: true },
  fast: { sliceMs: 3, least: 500, ahead: 2, minCpu: 1, maxCpu: 1, yields: false },
} as const satisfies Record<string, Pace>;

/** Work is weighed in simple commands. A server needs as long for one as to serialize 256 bytes. */
export const weightOf = (commands: number, bytes: number): number => commands + bytes / 256;

/** What a weight of 1 costs at least, even if the time of an answer doesn't show it. */
const minCostMs = 0.001;
/** Slices whose best time is what their kind of work costs. */
const window = 16;
/** An answer within this many of the best round trips was delayed by the network alone. */
const jitter = 1.25;
/** Above this use of its thread a server's clients begin to wait for each other. */
const fullUse = 0.8;
/** Share of its thread that a server's own checks and a few connections take. */
const aloneUse = 0.0005;
const aloneSliceMs = 1;
/** Where each answer waits for the network or the machine, a slice may take this share of that wait. */
const delayShare = 1 / 20;
/** Change of the typical delay with each answer: single ones hardly matter. */
const delayStep = 1.1;
const maxUnderWay = 32;
const maxCorrection = 4;
const maxTurnMs = 1000;

/** What a server's thread did between two measurements. */
export interface Use {
  /** The share that others took, 0 to 1. */
  others: number;
  /** Null: unknown. */
  ownMs: number | null;
}

/**
 * Says how much work to send at a time, and how often. It learns what each kind of work costs the server from how long
 * answers take beyond the round trip: the best of the last ones, since whatever else delays an answer is not ours.
 */
export class Governor {
  /** The quickest answer so far. */
  roundTripMs = Number.POSITIVE_INFINITY;
  readonly #pace: Pace;
  readonly #costs = new Map<string, number[]>();
  #share: number;
  /** Half of all answers take longer. */
  #delayMs = 0;
  #isAlone = false;
  #estimatedMs = 0;
  /** From far away, costs vanish in the jitter. The server's own account shows by how much they are too low. */
  #correction = 1;

  constructor(pace: Pace) {
    this.#pace = pace;
    // Until it is known what others need.
    this.#share = Math.min(pace.minCpu, pace.maxCpu);
  }

  /** Slices that the server itself may have at a time. */
  get ahead(): number {
    return this.#isAlone ? paces.fast.ahead : this.#pace.ahead;
  }

  /** Slices that may be unanswered: one for each millisecond of the way, since those are no load. */
  get underWay(): number {
    if (!Number.isFinite(this.roundTripMs)) return 1;
    return Math.min(maxUnderWay, this.ahead + Math.floor(this.roundTripMs));
  }

  sliceWeight(kind: string): number {
    const { least, sliceMs } = this.#pace;
    if (!this.#costs.has(kind)) return least;
    const spareMs = this.#isAlone ? aloneSliceMs : Math.min(paces.careful.sliceMs, this.#delayMs * delayShare);
    return Math.max(least, Math.max(sliceMs, spareMs) / this.#costOf(kind));
  }

  /** Takes in a slice that is sent. Returns the milliseconds from its start to that of the next one. */
  turnOf(kind: string, weight: number): number {
    const costMs = weight * this.#costOf(kind);
    this.#estimatedMs += costMs;
    return Math.min(maxTurnMs, (costMs * this.#correction) / this.#share);
  }

  /** Takes in how long an answer took. Returns the part that the distance doesn't explain. */
  onAnswer(tookMs: number): number {
    this.roundTripMs = Math.min(this.roundTripMs, tookMs);
    this.#delayMs = Math.max(this.roundTripMs, this.#delayMs * (tookMs > this.#delayMs ? delayStep : 1 / delayStep));
    return Math.max(0, tookMs - this.roundTripMs * jitter);
  }

  onSlice(kind: string, weight: number, workMs: number): void {
    // The time of a small rest is mostly overhead.
    if (weight < this.#pace.least / 2) return;
    const costs = this.#costs.get(kind) ?? [];
    if (costs.push(Math.max(minCostMs, workMs / weight)) > window) costs.shift();
    this.#costs.set(kind, costs);
  }

  onUse({ others, ownMs }: Use): void {
    const { yields, minCpu, maxCpu } = this.#pace;
    this.#isAlone = others < aloneUse;
    if (yields) this.#share = Math.min(maxCpu, Math.max(minCpu, 1 - others / fullUse));
    if (ownMs !== null && this.#estimatedMs > 0)
      this.#correction = Math.min(maxCorrection, Math.max(1, ownMs / this.#estimatedMs));
    this.#estimatedMs = 0;
  }

  #costOf(kind: string): number {
    return Math.min(...(this.#costs.get(kind) ?? [minCostMs]));
  }
}
