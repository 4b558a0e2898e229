import { dayMs } from '../../../common/time/duration.ts';

/** The clock jumped back, so the times between come twice. Unix times in milliseconds. */
export interface SetBack {
  from: number;
  to: number;
}

/** After a smaller jump, writes keep the time before it until the clock has caught up. */
const minMs = 500;
export const checkEveryMs = 250;

/** Notices that the clock of this machine was set back. All shards share it, so that they record the same times. */
export class ClockWatch {
  readonly #onSetBack: (jump: SetBack) => void;
  readonly #jumps: SetBack[] = [];
  /** When those of the last day were noticed, by a clock that doesn't jump. */
  #recent: number[] = [];
  readonly #startedAt = Date.now();
  #latest = this.#startedAt;

  constructor(onSetBack: (jump: SetBack) => void) {
    this.#onSetBack = onSetBack;
  }

  /** Returns how many jumps there were so far. */
  check(): number {
    const now = Date.now();
    this.#recent = this.#recent.filter((at) => performance.now() - at < dayMs);
    // Each jump begins a timeline, and the clock of some virtual machines jumps every few seconds.
    if (this.#latest - now > minMs * 2 ** this.#recent.length) {
      this.#recent.push(performance.now());
      const jump = { from: this.#latest, to: now };
      this.#jumps.push(jump);
      this.#latest = now;
      this.#onSetBack(jump);
    }
    this.#latest = Math.max(this.#latest, now);
    return this.#jumps.length;
  }

  /** The jump after the first `known` ones. Null if there is none. */
  after(known: number): SetBack | null {
    this.check();
    return this.#jumps[known] ?? null;
  }

  /** The jump since an earlier run, which recorded until this time. Null if there was none. */
  sinceRun(endedAt: number): SetBack | null {
    // A run beside this one may have recorded more since this one started.
    if (endedAt - Date.now() <= minMs) return null;
    const jump = { from: endedAt, to: this.#startedAt };
    this.#onSetBack(jump);
    return jump;
  }
}
