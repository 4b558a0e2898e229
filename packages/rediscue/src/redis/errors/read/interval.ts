import { msBetween, type Position } from './relapse.ts';

/** Clients log one failure several times, and many logs count whole seconds. */
const togetherMs = 1500;
const comparedGaps = 3;

/** An error came three times or more, and lately at even distances. */
export interface Steady {
  everyMs: number;
  /** Each time, an entry said in between that it works again. The log ends before it is overdue. */
  comesBack: boolean;
}

/** After this many of its intervals without the error, it is no longer due. */
export const dueIntervals = 3;

/** The distances between the entries of one error. */
export class Interval {
  #last: Position | null = null;
  #gaps: { ms: number; hadRecovered: boolean }[] = [];

  take(error: Position, hadRecovered: boolean): void {
    // Some logs have the newest entry first.
    const ms = this.#last && Math.abs(msBetween(this.#last, error) ?? Number.NaN);
    if (ms !== null && ms < togetherMs) return;
    this.#gaps = ms ? [...this.#gaps, { ms, hadRecovered }].slice(-comparedGaps) : [];
    this.#last = error;
  }

  until(end: Position): Steady | null {
    const all = this.#gaps.map(({ ms }) => ms);
    const [least, most] = [Math.min(...all), Math.max(...all)];
    if (this.#last === null || all.length < 2 || most - least > Math.max(1000, most / 10)) return null;
    const everyMs = Math.round((least + most) / 2);
    const isDue = (msBetween(this.#last, end) ?? 0) <= dueIntervals * everyMs;
    return { everyMs, comesBack: isDue && this.#gaps.every(({ hadRecovered }) => hadRecovered) };
  }
}
