import { probeSeconds } from '../../diagnose/judge/causes/alerts/index.ts';
import { Highest } from './highest.ts';
import { RunningTotal } from './running-total.ts';
import { Trend } from './trend.ts';
import type { Measurement, Window, WindowNeed } from './window.ts';

export function newWindow({ kind, seconds }: WindowNeed): Window {
  if (kind === 'average') return new Average(seconds);
  if (kind === 'p99') return new Highest(seconds);
  return kind === 'trend' ? new Trend(seconds) : new Total(seconds, sums[kind]);
}

interface Sum {
  /** The amount that a new value adds. */
  growth(value: number, at: number, before: Measurement): number;
  read(total: RunningTotal, at: number, isCurrent: boolean, seconds: number): number | undefined;
}

const counter: Sum = {
  // One that is lower than before was reset, and counts from 0 again.
  growth: (value, _, before) => (value < before.value ? value : value - before.value),
  read: (total, at) => total.growth(at),
};

/**
 * A value covers the time since the previous one, but not a gap without measurements. A fault may have begun at any
 * time in between, so one failed probe must not count as a whole interval of a minute.
 */
const coveredMs = ({ value, everyMs }: Measurement): number =>
  value === 0 ? Math.min(everyMs, 1000 * probeSeconds) : everyMs;

const sums = {
  increase: counter,
  rate: { ...counter, read: (total, at, isCurrent) => total.perSecond(at, isCurrent) },
  changes: { ...counter, growth: (value, _, before) => (value === before.value ? 0 : 1) },
  'share-of-time': {
    growth: (value, at, before) => (value * Math.min(at - before.at, coveredMs(before))) / 1000,
    read: (total, at, _, seconds) => {
      const growth = total.growth(at);
      return growth === undefined ? undefined : growth / seconds;
    },
  },
} as const satisfies Record<string, Sum>;

class Total implements Window {
  readonly #seconds: number;
  readonly #sum: Sum;
  readonly #total: RunningTotal;

  constructor(seconds: number, sum: Sum) {
    this.#seconds = seconds;
    this.#sum = sum;
    this.#total = new RunningTotal(seconds);
  }

  add(at: number, value: number, before: Measurement | undefined): void {
    this.#total.add(at, before === undefined ? 0 : this.#sum.growth(value, at, before));
  }

  read(at: number, isCurrent: boolean): number | undefined {
    return this.#sum.read(this.#total, at, isCurrent, this.#seconds);
  }

  get state(): readonly number[][] {
    return [this.#total.points];
  }
}

class Average implements Window {
  readonly #sum: RunningTotal;
  readonly #count: RunningTotal;

  constructor(seconds: number) {
    this.#sum = new RunningTotal(seconds);
    this.#count = new RunningTotal(seconds);
  }

  add(at: number, value: number): void {
    this.#sum.include(at, value);
    this.#count.include(at, 1);
  }

  read(at: number): number | undefined {
    const count = this.#count.growth(at);
    return count ? (this.#sum.growth(at) ?? 0) / count : undefined;
  }

  get state(): readonly number[][] {
    return [this.#sum.points, this.#count.points];
  }
}
