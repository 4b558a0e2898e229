import { batch, computed, signal } from '@preact/signals';
import type { Range } from './plot.ts';

const minuteMs = 60_000;
const dayMs = 1440 * minuteMs;
const minSpanMs = minuteMs;
/** The agent keeps data for this long. */
const maxSpanMs = 90 * dayMs;

export const spans = { '30 min': 30 * minuteMs, '3 h': 180 * minuteMs, '24 h': dayMs, '7 days': 7 * dayMs } as const;
export type Span = keyof typeof spans;

/** The shortest that has a time in it, with some room before. */
export function spanSince(at: number = Date.now()): Span {
  const all = Object.keys(spans) as Span[];
  return all.find((span) => (Date.now() - at) * 1.2 < spans[span]) ?? '7 days';
}

/** The time span that the charts show: the newest, which keeps moving, or one that the user chose. */
export class View {
  readonly length = signal<number>(spans['30 min']);
  /** Null means that the view follows the current time. */
  readonly end = signal<number | null>(null);
  /** Until when there are data. */
  readonly newest = signal(Date.now());
  /** The start of the data, if it is later than the requested start. A new agent's data then fills the whole width. */
  readonly oldest = signal(0);
  readonly range = computed((): Range => {
    if (this.end.value !== null) return { from: this.end.value - this.length.value, to: this.end.value };
    const to = this.newest.value;
    const first = Math.min(this.oldest.value, to - minSpanMs);
    return { from: Math.max(first, to - this.length.value), to };
  });

  constructor(span: Span) {
    this.length.value = spans[span];
  }

  /** Shows this span of the newest data. */
  choose(span: Span): void {
    this.length.value = spans[span];
    this.end.value = null;
  }

  pan(byMs: number): void {
    const { from, to } = this.range.value;
    this.#show({ from: from + byMs, to: to + byMs });
  }

  /** Zooms so that the time `at` stays in its place. */
  zoom(factor: number, at: number): void {
    const { from, to } = this.range.value;
    const length = Math.min(maxSpanMs, Math.max(minSpanMs, (to - from) * factor));
    const end = at + ((to - at) * length) / (to - from);
    this.#show({ from: end - length, to: end });
  }

  /** Goes to a time that is not seen. */
  include(at: number): void {
    const { from, to } = this.range.value;
    if (at < from || at > to) this.pan(at + (to - from) / 2 - to);
  }

  #show({ from, to }: Range): void {
    batch(() => {
      this.length.value = to - from;
      this.end.value = to >= this.newest.value ? null : to;
    });
  }
}
