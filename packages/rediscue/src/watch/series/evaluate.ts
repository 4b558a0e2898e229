import {
  type Subject as About,
  isAddedUp,
  keptBy,
  type Measure,
  type MetricName,
  type Selection,
  selectionsOf,
  subjectLabels,
} from '../../diagnose/judge/causes/alerts/index.ts';
import type { Labels, OneSeries, WatchedSubject } from './family.ts';
import { needs } from './needs.ts';
import type { Series } from './series.ts';
import { keyOf } from './watched.ts';
import type { WindowNeed } from './window.ts';

/** The number of one subject. It is NaN where there is data but no number: no limit is set, or nothing grows. */
export interface Value {
  watched: WatchedSubject;
  /** The labels of the series, beyond those of the subject. */
  labels: Labels;
  value: number;
  /** When the newest part of it was measured. */
  at: number;
  /**
   * Whether data is missing: nothing new comes, or the window is not full yet. Such a number may raise an alert, and
   * ends none.
   */
  isPartial: boolean;
}
export interface Growth {
  at: number;
  isOver: boolean;
}
type Values = ReadonlyMap<string, Value>;
const noValues: Values = new Map();

/** A window counts as full from this share on. */
const fullShare = 0.9;
/** Outages that are further apart aren't one fault that comes and goes. */
const flappingMs = 300_000;

/** The measures at one time. Those that several rules use are computed once. */
export class Evaluation {
  readonly at: number;
  readonly series: Series;
  readonly #known = new Map<Measure, Partial<Record<About, Values>>>();
  readonly #watched: Partial<Record<About, ReadonlySet<string>>> = {};

  constructor(series: Series, at: number) {
    this.series = series;
    this.at = at;
  }

  /** By subject, and by the labels that the measure keeps. */
  valuesOf(measure: Measure, about: About): Values {
    // Many rules are about what isn't there, such as Sentinels or applications.
    if (!selectionsOf(measure).some(({ metric }) => this.series.has(metric))) return noValues;
    const known = this.#known.get(measure) ?? {};
    this.#known.set(measure, known);
    known[about] ??= this.#evaluate(measure, about, isAddedUp(measure, about));
    return known[about];
  }

  isWatched(about: About, subject: string): boolean {
    this.#watched[about] ??= new Set([...this.series.watched].map(({ keys }) => keys[about]));
    return this.#watched[about].has(subject);
  }

  /** Whether the subject still gives this metric. */
  isMeasured(metric: MetricName, about: About, subject: string): boolean {
    for (const family of this.series.families(metric)) {
      if (family.watched.keys[about] === subject && family.isCurrent(this.at)) return true;
    }
    return false;
  }

  /** When a counter of this subject last grew, and whether it has stood still for long since. Null: it never did. */
  growthOf(selection: Selection, { families, labels }: WatchedSubject, quietMs: number): Growth | null {
    const isSelected = matcher(selection);
    const all = (families.get(selection.metric)?.series ?? []).filter(
      (series) => !Number.isNaN(series.changedAt) && (isSelected?.(series.labels, labels) ?? true),
    );
    if (all.length === 0) return null;
    return {
      at: Math.max(...all.map(({ changedAt }) => changedAt)),
      isOver: all.every(({ at, changedAt, pauseMs }) => at - changedAt >= Math.max(quietMs, 3 * pauseMs)),
    };
  }

  /** Whether what a measure counts has stopped, although its window still has it. */
  isGone(measure: Measure, watched: WatchedSubject, quietMs: number): boolean {
    const [counter] = selectionsOf(measure);
    if (counter === undefined) return false;
    if (measure.kind === 'share-of-time') {
      const all = watched.families.get(counter.metric)?.series ?? [];
      const mayReturn = ({ at, changedAt, pauseMs }: (typeof all)[number]) =>
        at - changedAt < Math.max(quietMs, pauseMs > flappingMs ? 0 : 3 * pauseMs);
      return all.length > 0 && all.every((series) => series.value === 0 && !mayReturn(series));
    }
    const growth = this.growthOf(counter, watched, quietMs);
    if (!growth?.isOver) return false;
    // A pause in the traffic is no repair: something has to have worked since.
    const hasGrown = (whole: Selection) => (this.growthOf(whole, watched, 0)?.at ?? 0) > growth.at;
    return measure.kind !== 'ratio' || selectionsOf(measure.whole).some(hasGrown);
  }

  #evaluate(measure: Measure, about: About, isAdded: boolean): Values {
    const evaluate = (each: Measure) => this.#evaluate(each, about, isAdded);
    const value = (selection: Selection) => this.#leaf(selection, about, isAdded, null, (_, series) => series.value);
    switch (measure.kind) {
      case 'sum':
      case 'difference': {
        const [first, sign] = [evaluate(measure.of[0]), measure.kind === 'sum' ? 1 : -1];
        const both = combine(first, evaluate(measure.of[1]), (one, other) => one + sign * other);
        return measure.orFirst ? new Map([...first, ...both]) : both;
      }
      case 'ratio':
        return combine(evaluate(measure.part), evaluate(measure.whole), (part, whole) =>
          whole > 0 ? part / whole : Number.NaN,
        );
      case 'time-until-full': {
        const { part, whole, seconds } = measure;
        const free = combine(value(whole), value(part), (all, used) => (all > 0 ? all - used : Number.NaN));
        const growth = this.#leaf(part, about, isAdded, { kind: 'trend', seconds }, (slope) => slope);
        return combine(free, growth, (left, perSecond) => (perSecond > 0 ? left / perSecond : Number.NaN));
      }
      case 'time-until-empty':
        return this.#leaf(measure, about, isAdded, { kind: 'trend', seconds: measure.seconds }, (perSecond, series) =>
          perSecond < 0 ? series.value / -perSecond : Number.NaN,
        );
      case 'value':
        return value(measure);
      case 'count':
        return this.#leaf(measure, about, true, null, () => 1);
      case 'age':
        return this.#leaf(measure, about, isAdded, null, (_, series) => this.at / 1000 - series.value);
      case 'time-left':
        return this.#leaf(measure, about, isAdded, null, (_, series) => series.value - this.at / 1000);
      default:
        return this.#leaf(measure, about, isAdded, { kind: measure.kind, seconds: measure.seconds }, (read) => read);
    }
  }

  /** The value of each selected series. Values of one subject are added up. */
  #leaf(
    selection: Selection,
    about: About,
    isAdded: boolean,
    need: WindowNeed | null,
    numberOf: (read: number, series: OneSeries) => number,
  ): Values {
    const values = new Map<string, Value>();
    const { metric, by = [] } = selection;
    const isSelected = matcher(selection);
    const index = need ? windowIndex(metric, need) : -1;
    const needsNow = need === null || need.kind === 'trend';
    for (const family of this.series.families(metric)) {
      const isFresh = family.isCurrent(this.at);
      const isSilent = metric === 'up' && !isFresh;
      if (needsNow && !isFresh && !isSilent) continue;
      const isFull = need === null || family.since <= this.at - fullShare * need.seconds * 1000;
      for (const series of family.series) {
        const isPresent = isFresh && series.at === family.at;
        if (needsNow && !isPresent && !isSilent) continue;
        if (isSelected !== null && !isSelected(series.labels, family.watched.labels)) continue;
        const read = need ? series.windows[index]?.read(this.at, isPresent) : 0;
        const number = read === undefined ? Number.NaN : numberOf(read, series);
        const value = isSilent && read !== undefined ? 0 : number;
        const isPartial = read === undefined || !(isFresh || isSilent) || !isFull;
        const key = keyFor(family.watched, series.labels, about, by);
        const known = isAdded ? values.get(key) : undefined;
        if (known === undefined || Number.isNaN(known.value)) {
          values.set(key, { watched: family.watched, labels: series.labels, value, at: series.at, isPartial });
        } else if (!Number.isNaN(value)) {
          known.value += value;
          known.at = Math.max(known.at, series.at);
          known.isPartial ||= isPartial;
        }
      }
    }
    return values;
  }
}

/**
 * A number for each subject, as the rendered PromQL gives it, with the labels that distinguish them. No number where
 * there is no data, where the whole of a share is 0, and for a trend before nine tenths of its window are measured.
 * Time without data counts as available. Unlike Prometheus, growth is not extrapolated to the ends of its window.
 */
export const valuesOf = (
  measure: Measure,
  about: About,
  series: Series,
  at: number,
): { labels: Labels; value: number }[] =>
  [...new Evaluation(series, at).valuesOf(measure, about).values()]
    .filter(({ value }) => !Number.isNaN(value))
    .map((each) => ({ labels: labelsOf(each, about, keptBy(measure)), value: each.value }));

/** The labels that identify an alert's subject. */
export function labelsOf({ watched, labels }: Value, about: About, by: readonly string[]): Labels {
  const named = [
    ...subjectLabels[about].map((name) => [name, watched.labels[name]]),
    ...by.map((name) => [name, labels[name]]),
  ];
  return Object.fromEntries(named.filter(([, value]) => value));
}

const keyFor = (watched: WatchedSubject, labels: Labels, about: About, by: readonly string[]): string =>
  by.length === 0 ? watched.keys[about] : keyOf([watched.keys[about], ...by.map((name) => labels[name] ?? '')]);

/** Only subjects that have both. */
function combine(ones: Values, others: Values, calculate: (one: number, other: number) => number): Values {
  const combined = new Map<string, Value>();
  for (const [key, one] of ones) {
    const other = others.get(key);
    if (other === undefined) continue;
    const value = calculate(one.value, other.value);
    const isPartial = one.isPartial || other.isPartial;
    combined.set(key, { watched: one.watched, labels: one.labels, value, at: Math.max(one.at, other.at), isPartial });
  }
  return combined;
}

type Matcher = (own: Labels, subject: Labels) => boolean;
const matchers = new WeakMap<Selection, Matcher>();

/** Regular expressions for whole values. A label that is missing is empty. Null: all series are selected. */
function matcher(selection: Selection): Matcher | null {
  if (selection.where === undefined && selection.except === undefined) return null;
  const known = matchers.get(selection);
  if (known) return known;
  const { where = {}, except = {} } = selection;
  const tests = [
    ...Object.entries(where).map(([label, pattern]) => ({ label, pattern: whole(pattern), wanted: true })),
    ...Object.entries(except).map(([label, pattern]) => ({ label, pattern: whole(pattern), wanted: false })),
  ];
  const matches: Matcher = (own, subject) =>
    tests.every(({ label, pattern, wanted }) => pattern.test(own[label] ?? subject[label] ?? '') === wanted);
  matchers.set(selection, matches);
  return matches;
}

const whole = (pattern: string): RegExp => new RegExp(`^(?:${pattern})$`);

const windowIndex = (metric: MetricName, { kind, seconds }: WindowNeed): number =>
  (needs.get(metric)?.windows ?? []).findIndex((need) => need.kind === kind && need.seconds === seconds);
