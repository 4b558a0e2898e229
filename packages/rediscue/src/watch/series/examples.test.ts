import { expect, test } from 'vitest';
import {
  type AlertRule,
  alertRules,
  type Example,
  hours,
  minutes,
  probeSeconds,
} from '../../diagnose/judge/causes/alerts/index.ts';
import { Series } from './series.ts';
import { recordAll, valuesAt, Watch } from './simulated.fixture.ts';

const all = Object.values(alertRules).flat();

/** Levels that fire at the end, and whether any did before. */
function run(rule: AlertRule, example: Example) {
  const watch = new Watch(new Series(), [rule]);
  const longest = Math.max(...rule.levels.map(({ holdSeconds }) => holdSeconds));
  const isTrend = rule.measure.kind.startsWith('time-until-');
  const end = longest + (isTrend ? hours(6) : minutes(20));
  let everFired = false;
  let firing = 0;
  for (let seconds = 0; seconds <= end; seconds += probeSeconds) {
    recordAll(watch.series, seconds * 1000, valuesAt(example, seconds));
    const levels = watch.judge(seconds * 1000).flatMap((alert) => alert.levels);
    firing = levels.filter((level) => level?.fires).length;
    everFired ||= firing > 0;
  }
  return { firing, everFired };
}

test.each(all.map((rule) => [rule.id, rule] as const))(
  '%s fires for its bad examples and for no good one',
  (_, rule) => {
    for (const example of rule.examples.bad)
      expect(run(rule, example)).toEqual({ firing: rule.levels.length, everFired: true });
    for (const example of rule.examples.good) expect(run(rule, example)).toEqual({ firing: 0, everFired: false });
  },
);
