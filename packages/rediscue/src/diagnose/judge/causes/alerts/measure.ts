import type { MetricName } from './metrics.ts';

/** One metric, or the part of its series whose labels match: regular expressions for whole values. */
export interface Selection {
  metric: MetricName;
  where?: Readonly<Record<string, string>>;
  except?: Readonly<Record<string, string>>;
  /** Labels of the metric by which it is judged one by one: each disk, each route. */
  by?: readonly string[];
}

/**
 * A number for each subject, made of metrics. Small enough for an evaluator of a page, and written as PromQL where
 * Prometheus judges. A subject without data has no number, and never 0.
 */
export type Measure =
  | (Selection & { kind: 'value' })
  /** How many series there are, whatever their values. */
  | (Selection & { kind: 'count' })
  /** Growth of a counter in a second, or as a whole. */
  | (Selection & { kind: 'rate' | 'increase'; seconds: number })
  /** For a value that goes up and down. */
  | (Selection & { kind: 'average' | 'p99' | 'changes'; seconds: number })
  /** Share of the time in which a switch that is measured every `probeSeconds` was 1. Time without data counts as 0. */
  | (Selection & { kind: 'share-of-time'; seconds: number })
  /** Seconds since or until the time that the metric holds. */
  | (Selection & { kind: 'age' | 'time-left' })
  /** `orFirst`: a subject without the second number has the first. */
  | { kind: 'sum' | 'difference'; of: readonly [Measure, Measure]; orFirst?: true }
  /** No number where the whole is 0: a limit of 0 means none. */
  | { kind: 'ratio'; part: Measure; whole: Measure }
  /**
   * Seconds until nothing is left of a value, or a part has reached its whole, if it goes on as in the last `seconds`.
   */
  | (Selection & { kind: 'time-until-empty'; seconds: number })
  | { kind: 'time-until-full'; part: Selection; whole: Selection; seconds: number };

type SelectionFilter = Omit<Selection, 'metric'>;

export const value = (metric: MetricName, narrowed: SelectionFilter = {}): Measure => ({
  kind: 'value',
  metric,
  ...narrowed,
});
export const rate = (metric: MetricName, seconds: number, narrowed: SelectionFilter = {}): Measure => ({
  kind: 'rate',
  metric,
  seconds,
  ...narrowed,
});
export const increase = (metric: MetricName, seconds: number, narrowed: SelectionFilter = {}): Measure => ({
  kind: 'increase',
  metric,
  seconds,
  ...narrowed,
});
export const ratio = (part: Measure, whole: Measure): Measure => ({ kind: 'ratio', part, whole });
export const sum = (one: Measure, other: Measure): Measure => ({ kind: 'sum', of: [one, other] });

/** The part of a rule that alerts when a metric is 0. */
export const isZero = (metric: MetricName, narrowed: SelectionFilter = {}) =>
  ({ measure: value(metric, narrowed), unit: 'state', bad: 'below' }) as const;
