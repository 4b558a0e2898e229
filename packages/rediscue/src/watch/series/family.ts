import { metrics, type Source, type subjectLabels } from '../../diagnose/judge/causes/alerts/index.ts';
import type { Sample } from '../metrics/sample.ts';
import type { Subject } from '../subject.ts';
import { needs } from './needs.ts';
import type { Window } from './window.ts';
import { newWindow } from './window-kinds.ts';

export type Labels = Readonly<Record<string, string>>;

/** Something that is watched, and all that is known of it. */
export interface WatchedSubject {
  readonly subject: Subject;
  readonly labels: Labels;
  /** Its key in an alert, for each kind of subject. */
  readonly keys: Readonly<Record<keyof typeof subjectLabels, string>>;
  readonly families: Map<string, Family>;
}

export interface OneSeries {
  /** The key made of its labels. */
  readonly key: string;
  readonly labels: Labels;
  at: number;
  value: number;
  /** When its value was last seen to change, and the longest recent pause between two changes. */
  changedAt: number;
  pauseMs: number;
  readonly windows: readonly Window[];
}

/**
 * An application that has a route for each customer must not fill the memory: each metric keeps at most this many
 * series.
 */
const maximumSeries = 200;
const none: Labels = {};
/** How often something is measured, until it is known, and at most. */
const [defaultEveryMs, longestEveryMs] = [60_000, 120_000];

/** Times that these sources give stay true until they say otherwise, however seldom they do. */
const persistentSources: readonly Source[] = ['agent', 'certificate'];
const persistentMetrics = new Set(
  Object.entries(metrics).flatMap(([name, { source }]) => (persistentSources.includes(source) ? [name] : [])),
);

/** The series of one metric of one subject. They are always measured together: one that is left out is gone. */
export class Family {
  readonly watched: WatchedSubject;
  readonly metric: string;
  series: readonly OneSeries[] = [];
  /** Since when there is data. */
  since: number;
  at = Number.NaN;
  everyMs = defaultEveryMs;
  /** Its server no longer answers: what it said before doesn't hold any more. */
  isOver = false;
  readonly #isLasting: boolean;
  readonly #longestMs: number;

  constructor(watched: WatchedSubject, metric: string, since: number) {
    this.watched = watched;
    this.metric = metric;
    this.since = since;
    this.#isLasting = persistentMetrics.has(metric);
    this.#longestMs = needs.get(metric)?.longestMs ?? 0;
  }

  /** Planned samples count as current values, and as 0 in all windows. */
  add(at: number, samples: readonly Sample[], isPlanned = false): void {
    const longestMs = this.#longestMs;
    // After a gap longer than all windows, it is unknown when a counter grew. So it starts over.
    const isNew = longestMs > 0 && at - this.at > Math.max(longestMs, longestEveryMs);
    if (isNew) this.since = at;
    for (const { labels = none, value } of samples) {
      const series = this.seriesOf(labels);
      if (series === undefined) continue;
      const before =
        !isNew && series.at <= at ? { at: series.at, value: series.value, everyMs: this.everyMs } : undefined;
      for (const window of series.windows) window.add(at, isPlanned ? 0 : value, before);
      // A counter that a restart has set to zero has counted nothing.
      if (before !== undefined && value !== before.value && value !== 0) {
        const pauseMs = at - series.changedAt;
        series.pauseMs = pauseMs <= longestMs ? Math.max(pauseMs, series.pauseMs / 2) : 0;
        series.changedAt = at;
      }
      series.at = at;
      series.value = value;
    }
    const passed = at - this.at;
    // One slow round doesn't change it for long, nor does one that came early.
    if (passed > 0) this.everyMs = Math.min(Math.max(passed, this.everyMs / 2), longestEveryMs);
    this.at = at;
    this.isOver = false;
    // The clock was set back.
    this.since = Math.min(this.since, at);
    const start = at - longestMs;
    if (this.series.some((each) => each.at < start)) this.series = this.series.filter((each) => each.at >= start);
  }

  /** The series with these labels, which begins if there is room for it. */
  seriesOf(labels: Labels): OneSeries | undefined {
    const key = labels === none ? '' : labelsKey(labels);
    const known = this.series.find((each) => each.key === key);
    if (known || this.series.length >= maximumSeries) return known;
    const windows = (needs.get(this.metric)?.windows ?? []).map(newWindow);
    const series = { key, labels, at: Number.NaN, value: 0, changedAt: Number.NaN, pauseMs: 0, windows };
    // Not `push`, which makes room for many more.
    this.series = this.series.concat(series);
    return series;
  }

  /** A value counts until the next but one is overdue, or until its server stops answering. */
  isCurrent(now: number): boolean {
    if (this.#isLasting) return true;
    // A time far ahead is from before the clock was set back.
    return !this.isOver && Math.abs(now - this.at) <= 2.5 * this.everyMs + 1000;
  }
}

function labelsKey(labels: Labels): string {
  const names = Object.keys(labels);
  return names.length === 0 ? '' : JSON.stringify(names.sort().map((name) => [name, labels[name]]));
}
