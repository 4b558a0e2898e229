import { alertRules, type Measure, type MetricName } from '../../diagnose/judge/causes/alerts/index.ts';
import type { WindowNeed } from './window.ts';

type Need = readonly [MetricName, WindowNeed | null];

interface SeriesNeeds {
  windows: readonly WindowNeed[];
  /** How much of the past they need. */
  longestMs: number;
}

/** The windows that the alert rules read of each metric. Nothing else is kept. */
export const needs: ReadonlyMap<string, SeriesNeeds> = new Map(
  [...collect()].map(([metric, windows]) => {
    return [metric, { windows, longestMs: Math.max(0, ...windows.map(({ seconds }) => seconds * 1000)) }];
  }),
);

function collect(): Map<string, WindowNeed[]> {
  const measures = Object.values(alertRules)
    .flat()
    .flatMap(({ measure, only = [], except }) => [
      measure,
      ...only.map((each) => each.measure),
      ...(except ? [except] : []),
    ]);
  // The availability of a group is measured from these.
  const own = (['up', 'redis_up', 'redis_instance_info', 'redis_cluster_state'] as const).map(
    (metric): Need => [metric, null],
  );
  const all = new Map<string, WindowNeed[]>();
  for (const [metric, window] of [...own, ...measures.flatMap(needsOf)]) {
    const known = all.get(metric) ?? [];
    const isNew = window && !known.some(({ kind, seconds }) => kind === window.kind && seconds === window.seconds);
    all.set(metric, isNew ? [...known, window] : known);
  }
  return all;
}

function needsOf(measure: Measure): readonly Need[] {
  switch (measure.kind) {
    case 'sum':
    case 'difference':
      return measure.of.flatMap(needsOf);
    case 'ratio':
      return [measure.part, measure.whole].flatMap(needsOf);
    case 'time-until-full':
      return [
        [measure.whole.metric, null],
        [measure.part.metric, { kind: 'trend', seconds: measure.seconds }],
      ];
    case 'time-until-empty':
      return [[measure.metric, { kind: 'trend', seconds: measure.seconds }]];
    case 'value':
    case 'count':
    case 'age':
    case 'time-left':
      return [[measure.metric, null]];
    default:
      return [[measure.metric, { kind: measure.kind, seconds: measure.seconds }]];
  }
}
