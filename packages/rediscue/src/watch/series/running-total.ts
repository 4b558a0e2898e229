import { dropFirst } from './numbers.ts';

/** A window is remembered in this many parts, so that a day needs no more room than a minute. */
const parts = 60;

/**
 * A sum that only grows, sampled at some points of its window. Its growth is the difference of two points, so thinning
 * them only loses the exact time: an event up to one part before the window may still count.
 */
export class RunningTotal {
  /** Time and total, alternately, the oldest first. */
  readonly points: number[] = [];
  readonly #span: number;
  readonly #part: number;

  constructor(seconds: number) {
    this.#span = seconds * 1000;
    this.#part = this.#span / parts;
  }

  add(at: number, growth: number): void {
    const { points } = this;
    const total = (points.at(-1) ?? 0) + growth;
    // The clock was set back: what it said before was wrong.
    while (points.length > 0 && timeOf(points, points.length - 2) > at) points.length -= 2;
    const last = points.length - 2;
    const isSamePart = Math.ceil(timeOf(points, last) / this.#part) === Math.ceil(at / this.#part);
    const isLevel = points[last + 1] === total && points[last - 1] === total;
    if (last >= 2 && (isSamePart || isLevel)) {
      points[last] = at;
      points[last + 1] = total;
    } else points.push(at, total);
    dropFirst(points, this.#start(at));
  }

  /** Adds a value that counts by itself, and not against the one before it: also the first one. */
  include(at: number, value: number): void {
    if (this.points.length === 0) this.points.push(at - 1, 0);
    this.add(at, value);
  }

  /** The growth in the window that ends now. Undefined if it has fewer than two points. */
  growth(at: number): number | undefined {
    const { points } = this;
    const last = points.length - 2;
    if (last < 2 || timeOf(points, last) <= at - this.#span) return undefined;
    return (points[last + 1] ?? 0) - (points[this.#start(at) + 1] ?? 0);
  }

  /**
   * Growth in a second. Time before the first point counts as time without growth, and so does time since the last one
   * when no more come: a few seconds of data never look like a whole window.
   */
  perSecond(at: number, isCurrent: boolean): number | undefined {
    const growth = this.growth(at);
    if (growth === undefined) return undefined;
    const { points } = this;
    const [first, start] = [this.#start(at), at - this.#span];
    // A total that hasn't grown for a long time was the same at the start of the window.
    const isLevel = points[first + 1] === points[first + 3];
    const from = isLevel ? Math.max(timeOf(points, first), start) : timeOf(points, first);
    const isCovered = timeOf(points, first) <= start && isCurrent;
    return (growth * 1000) / (isCovered ? timeOf(points, points.length - 2) - from : this.#span);
  }

  /** The newest point that is as old as the window, or else the oldest. */
  #start(at: number): number {
    let index = 0;
    while (timeOf(this.points, index + 2) <= at - this.#span) index += 2;
    return index;
  }
}

const timeOf = (points: readonly number[], index: number): number => points[index] ?? Number.NaN;
