import { dropFirst } from './numbers.ts';
import type { Window } from './window.ts';

const parts = 60;
/** The share of the window that must be measured. A trend of the first minutes says nothing about days. */
const neededShare = 0.9;

/**
 * The slope of a value that goes up and down: one point for each part of the window, the mean of what was measured in
 * it.
 */
export class Trend implements Window {
  /** Time, value and number of samples, in turn, the oldest first. */
  readonly points: number[] = [];
  readonly #span: number;

  constructor(seconds: number) {
    this.#span = seconds * 1000;
  }

  get state(): readonly number[][] {
    return [this.points];
  }

  add(at: number, value: number): void {
    const { points } = this;
    while (points.length > 0 && (points.at(-3) ?? 0) > at) points.length -= 3;
    const part = this.#span / parts;
    const last = points.length - 3;
    if (last >= 0 && Math.floor((points[last] ?? 0) / part) === Math.floor(at / part)) {
      const count = (points[last + 2] ?? 0) + 1;
      points[last] = (points[last] ?? 0) + (at - (points[last] ?? 0)) / count;
      points[last + 1] = (points[last + 1] ?? 0) + (value - (points[last + 1] ?? 0)) / count;
      points[last + 2] = count;
    } else points.push(at, value, 1);
    let old = 0;
    while ((points[old] ?? at) < at - this.#span) old += 3;
    dropFirst(points, old);
  }

  /** Least squares, in a second. Nothing before the points reach back over most of the window. */
  read(at: number): number | undefined {
    const { points } = this;
    const first = points[0];
    if (first === undefined || first > at - neededShare * this.#span) return undefined;
    let [count, time, value] = [0, 0, 0];
    for (let index = 0; index < points.length; index += 3) {
      const weight = points[index + 2] ?? 0;
      count += weight;
      time += weight * ((points[index] ?? 0) - at);
      value += weight * (points[index + 1] ?? 0);
    }
    const [meanTime, meanValue] = [time / count, value / count];
    let [together, spread] = [0, 0];
    for (let index = 0; index < points.length; index += 3) {
      const weight = points[index + 2] ?? 0;
      const distance = (points[index] ?? 0) - at - meanTime;
      together += weight * distance * ((points[index + 1] ?? 0) - meanValue);
      spread += weight * distance * distance;
    }
    return spread === 0 ? undefined : (1000 * together) / spread;
  }
}
