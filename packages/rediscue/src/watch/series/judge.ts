import {
  type AlertRule,
  type Condition,
  keptBy,
  type Level,
  type Measure,
  metricsOf,
  selectionsOf,
  subjectLabels,
} from '../../diagnose/judge/causes/alerts/index.ts';
import { Evaluation, type Growth, labelsOf, type Value } from './evaluate.ts';
import type { Labels } from './family.ts';
import type { Series } from './series.ts';
import { keyOf } from './watched.ts';

/** A limit that is passed now, however long. */
export interface ExceededLimit {
  rule: AlertRule;
  level: Level;
  /** Which subject, and which of its disks or routes. */
  labels: Labels;
  value: number;
  /** When its newest part was measured. */
  measuredAt: number;
  /** Machines of servers that don't answer, where that explains it: if all of these are dead, nothing else is wrong. */
  lostHosts: readonly string[];
  /** The growth of the counter, for a rule with `quietSeconds`. */
  growth?: Growth;
  /** For a rule with `goneSeconds`: only its window still has the fault. */
  isGone?: true;
}

/** The outcome of an alert whose condition doesn't hold now. Missing data is not good news. */
export type Outcome = 'good' | 'no-data' | 'not-watched';

export interface Judgement {
  at: number;
  rules: readonly AlertRule[];
  /** Every level whose condition holds. */
  passed: readonly ExceededLimit[];
  outcomeOf(rule: AlertRule, labels: Labels): Outcome;
}

export function judgeRules(rules: readonly AlertRule[], series: Series, at: number): Judgement {
  const now = new Evaluation(series, at);
  const passed: ExceededLimit[] = [];
  for (const rule of rules) judge(rule, now, passed);
  return { at, rules, passed, outcomeOf: (rule, labels) => outcomeOf(rule, labels, now) };
}

/** Adds the levels of one rule to `passed`. */
function judge(rule: AlertRule, now: Evaluation, passed: ExceededLimit[]): void {
  const { about, measure, levels, bad, only = [], except } = rule;
  // The mildest level is the first: where it isn't passed, none is.
  const { limit } = levels[0];
  for (const value of now.valuesOf(measure, about).values()) {
    if (!isBeyond(bad, limit, value)) continue;
    const labels = labelsOf(value, about, keptBy(measure));
    if (!only.every((condition) => holds(condition, joined(rule, condition.measure, labels, now)))) continue;
    if (except && isPositive(joined(rule, except, labels, now))) continue;
    const lostHosts = rule.followsLostServer ? now.series.lostHosts(value.watched.subject.group, now.at) : [];
    const [counter] = selectionsOf(measure);
    const growth = counter && rule.quietSeconds && now.growthOf(counter, value.watched, 1000 * rule.quietSeconds);
    const isGone = rule.goneSeconds && now.isGone(measure, value.watched, 1000 * rule.goneSeconds);
    for (const level of levels.filter((each) => isBeyond(bad, each.limit, value))) {
      passed.push({
        rule,
        level,
        labels,
        value: value.value,
        measuredAt: value.at,
        lostHosts,
        ...(growth && { growth }),
        ...(isGone && { isGone }),
      });
    }
  }
}

function outcomeOf(rule: AlertRule, labels: Labels, now: Evaluation): Outcome {
  const { about, measure, levels, only = [], except } = rule;
  const subject = keyOf(subjectLabels[about].map((name) => labels[name] ?? ''));
  if (!now.isWatched(about, subject)) return 'not-watched';
  const value = joined(rule, measure, labels, now);
  const isOver =
    // It still answers, but the disk or route is gone.
    (value === undefined && metricsOf(measure).every((metric) => now.isMeasured(metric, about, subject))) ||
    (value !== undefined && !value.isPartial && !isBeyond(rule.bad, levels[0].limit, value)) ||
    only.some((condition) => {
      if (condition.isOnlyForStart) return false;
      const other = joined(rule, condition.measure, labels, now);
      return other !== undefined && !other.isPartial && !holds(condition, other);
    }) ||
    (except !== undefined && isPositive(joined(rule, except, labels, now)));
  return isOver ? 'good' : 'no-data';
}

const isBeyond = (bad: AlertRule['bad'], limit: number, { value }: Value): boolean =>
  bad === 'above' ? value > limit : value < limit;

const holds = (condition: Condition, value: Value | undefined): boolean =>
  value !== undefined && ('above' in condition ? value.value > condition.above : value.value < condition.below);

const isPositive = (value: Value | undefined): boolean => value !== undefined && value.value > 0;

/** Another measure's value for the same subject, and for the same disk or route if it has those labels too. */
function joined({ about }: AlertRule, measure: Measure, labels: Labels, now: Evaluation): Value | undefined {
  const names = [...subjectLabels[about], ...keptBy(measure)];
  return now.valuesOf(measure, about).get(keyOf(names.map((name) => labels[name] ?? '')));
}
