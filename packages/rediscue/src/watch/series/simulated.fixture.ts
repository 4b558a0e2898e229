import type { AlertRule, Example } from '../../diagnose/judge/causes/alerts/index.ts';
import type { Sample } from '../metrics/sample.ts';
import type { Subject } from '../subject.ts';
import { type Alert, type Alerts, nextAlerts } from './alerts.ts';
import type { Labels } from './family.ts';
import { judgeRules } from './judge.ts';
import type { Series } from './series.ts';

/** Where a series is measured that says nothing of it, as in the tests of the rules for Prometheus. */
const usual = { group: 'shop', host: 'one', instance: 'redis://redis-1:6379', job: 'redis' };

interface NamedSeries {
  subject: Subject;
  /** Of the subject. */
  key: string;
  name: string;
  labels: Labels;
}
/** Each series is recorded thousands of times. */
const parsed = new Map<string, NamedSeries>();

/** `a{instance="b",cmd="get"}`: whose series it is, and which. */
function parse(series: string): NamedSeries {
  const [, name = '', text = ''] = /^([\w:]+)(?:\{(.*)\})?$/.exec(series) ?? [];
  const all = Object.fromEntries(
    [...text.matchAll(/(\w+)="([^"]*)"/g)].map(([, label = '', each = '']) => [label, each]),
  );
  const { group, host, instance, job, ...labels } = { ...usual, ...all };
  const subject: Subject = { kind: job === 'host' || job === 'agent' ? job : 'server', group, host, instance };
  const named = { subject, key: JSON.stringify(subject), name, labels };
  parsed.set(series, named);
  return named;
}

/** Records series of one time together, as each subject gives them. */
export function recordAll(series: Series, at: number, values: Readonly<Record<string, number>>): void {
  const bySubject = new Map<string, { subject: Subject; samples: Sample[] }>();
  for (const [text, value] of Object.entries(values)) {
    const { subject, key, name, labels } = parsed.get(text) ?? parse(text);
    const known = bySubject.get(key) ?? { subject, samples: [] };
    bySubject.set(key, known);
    known.samples.push({ name, labels, value });
  }
  for (const { subject, samples } of bySubject.values()) series.record(subject, at, samples);
}

export const valuesAt = (example: Example, seconds: number): Record<string, number> =>
  Object.fromEntries(
    Object.entries(example).map(([name, value]) => [
      name,
      typeof value === 'number' ? value : (value.from ?? 0) + value.perSecond * seconds,
    ]),
  );

/** What the agent does all day: judges, and remembers what it found. */
export class Watch {
  readonly series: Series;
  readonly #rules: readonly AlertRule[];
  #alerts: Alerts = { at: 0, alerts: [] };

  constructor(series: Series, rules: readonly AlertRule[]) {
    this.series = series;
    this.#rules = rules;
  }

  judge(at: number): readonly Alert[] {
    this.#alerts = nextAlerts(this.#alerts, judgeRules(this.#rules, this.series, at));
    return this.#alerts.alerts;
  }
}
