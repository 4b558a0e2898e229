import type { SeriesPoints } from '../store/series/read.ts';

export type Values = (number | null)[];
type Column = 'average' | 'max' | 'last';
type Labels = Readonly<Record<string, string>>;

interface SeriesQuery {
  column?: Column;
  labels?: Labels;
  /** Combines several series of one metric. */
  together?: (one: number, other: number) => number;
}

/** The newest span of time counts when it has lasted this long: a rate over less says little. */
const minSpanMs = 10_000;
const sum = (one: number, other: number): number => one + other;

/** Series of one server on one grid of times. */
export class SeriesGrid {
  at: number[];
  readonly #stepMs: number;
  #from: number;
  readonly #to: number;
  readonly #series: readonly SeriesPoints[];

  /** `stepMs` is that of the series; where there are none, any will do. */
  constructor(series: readonly SeriesPoints[], { from, to }: { from: number; to: number }, usualStepMs = 5_000) {
    this.#series = series;
    this.#stepMs = series[0]?.stepMs ?? usualStepMs;
    this.#from = Math.floor(from / this.#stepMs) * this.#stepMs;
    this.#to = to;
    const length = Math.floor((to - this.#from - Math.min(this.#stepMs, minSpanMs)) / this.#stepMs) + 1;
    this.at = Array.from({ length: Math.max(0, length) }, (_, slot) => this.#from + slot * this.#stepMs);
  }

  /** Leaves out the time before the first sample. */
  beginWithData(): void {
    const first = Math.min(
      ...this.#series.flatMap(({ at, count }) => at[count.findIndex((samples) => samples > 0)] ?? []),
    );
    if (first <= this.#from || !Number.isFinite(first)) return;
    this.at = this.at.filter((at) => at >= first);
    this.#from = this.at[0] ?? this.#from;
  }

  /** All series of a metric. */
  of(name: string, labels: Labels = {}): SeriesPoints[] {
    const wanted = Object.entries(labels);
    return this.#series.filter(
      (series) => series.name === name && wanted.every(([label, value]) => series.labels[label] === value),
    );
  }

  gauge(name: string, { column = 'average', labels, together = sum }: SeriesQuery = {}): Values {
    return this.combine(
      this.of(name, labels).map((series) => this.#steps(series, column)),
      together,
    );
  }

  /** How fast counters grow in a second. */
  rate(names: string | readonly string[], labels?: Labels): Values {
    const series = [names].flat().flatMap((name) => this.of(name, labels));
    return this.combine(
      series.map((each) => this.#growth(each)),
      sum,
    );
  }

  /** Unknown values are left out. */
  combine(all: readonly Values[], together: (one: number, other: number) => number): Values {
    return this.at.map((_, slot) => {
      const known = all.flatMap((values) => values[slot] ?? []);
      return known.length === 0 ? null : known.reduce((one, other) => together(one, other));
    });
  }

  /** A sample counts until the next one, or until nothing was measured. */
  #steps({ at, ...columns }: SeriesPoints, column: Column): Values {
    const values: Values = this.at.map(() => null);
    for (const [index, value] of columns[column].entries())
      if (value !== null) values.fill(value, this.#slot(at[index]), this.#slot(at[index + 1]));
    return values;
  }

  #growth(series: SeriesPoints): Values {
    const { at, last } = series;
    const values: Values = this.at.map(() => null);
    for (const [index, value] of last.entries()) {
      const before = last[index - 1] ?? null;
      if (value === null || before === null) continue;
      const [start, end] = [this.#slot(at[index - 1]), this.#slot(at[index])];
      const seconds = (this.#endOf(end) - this.#endOf(start)) / 1000;
      const isFirst = (last[index - 2] ?? null) === null;
      const next = last[index + 1] === undefined ? values.length : end + 1;
      // Before a gap, the samples may end early in their slot, which would look like a drop.
      const earlier = last[index + 1] === null ? (values[start] ?? null) : null;
      if (seconds > 0)
        values.fill(earlier ?? grownBy(series, index, before) / seconds, isFirst ? start : start + 1, next);
    }
    return values;
  }

  /** `undefined`: after the last sample. */
  #slot(at: number | undefined): number {
    return at === undefined ? this.at.length : Math.max(0, Math.round((at - this.#from) / this.#stepMs));
  }

  /** When the last sample of a slot was taken. */
  #endOf(slot: number): number {
    return Math.min(this.#from + (slot + 1) * this.#stepMs, this.#to);
  }
}

/** Since the point before. A server that restarts counts from 0 again, also in the middle of a span of time. */
function grownBy({ last, min, max }: SeriesPoints, index: number, before: number): number {
  const [end = 0, lowest = 0, highest = 0] = [last[index] ?? 0, min[index] ?? 0, max[index] ?? 0];
  // The store keeps the lowest value with five digits.
  const isRestarted = lowest < before - (end - lowest) / 1000;
  return isRestarted ? end + (highest > end ? Math.max(0, highest - before) : 0) : end - before;
}
