// Loaded before `rediscue watch`, so that its alert rules fire sooner: they use at most the last minute of data, and
// wait at most ten seconds. The measurements are real.
import { alertRules, type Measure } from '../../../packages/rediscue/src/diagnose/judge/causes/alerts/index.ts';

type Changeable<T> = { -readonly [Key in keyof T]: T[Key] };

const longest = { holdSeconds: 10, window: 60, processor: 15, trend: 240, age: 45 };

function shorten(measure: Measure): void {
  if (measure.kind === 'ratio') for (const part of [measure.part, measure.whole]) shorten(part);
  else if ('of' in measure) for (const part of measure.of) shorten(part);
  // In a minute, one failed probe would burn the budget of an hour.
  else if ('seconds' in measure && measure.kind !== 'share-of-time')
    measure.seconds = Math.min(measure.seconds, longest[kindOf(measure)]);
}

function kindOf(measure: Measure): keyof typeof longest {
  if (measure.kind.startsWith('time-until')) return 'trend';
  // Others need this machine too.
  return 'metric' in measure && measure.metric.startsWith('redis_cpu_') ? 'processor' : 'window';
}

for (const rule of Object.values(alertRules).flat()) {
  for (const measure of [rule.measure, ...(rule.only ?? []).map((condition) => condition.measure)]) shorten(measure);
  for (const level of rule.levels as readonly Changeable<(typeof rule.levels)[number]>[]) {
    level.holdSeconds = Math.min(level.holdSeconds, longest.holdSeconds);
    if (rule.measure.kind === 'age') level.limit = Math.min(level.limit, longest.age);
  }
}
