import type { AlertRule, Level, Measure } from '../../diagnose/judge/causes/alerts/index.ts';
import type { Labels } from './family.ts';
import type { ExceededLimit, Judgement, Outcome } from './judge.ts';

/** A limit that is or was passed by one subject. It is plain data, so that a restarted agent can continue with it. */
export interface Alert {
  /** The same as long as the alert exists: its rule and its subject. */
  key: string;
  /** The rule's `id`. */
  rule: string;
  labels: Labels;
  /** It is `resolved` once, and then left out. */
  state: 'pending' | 'firing' | 'resolved';
  /** The worst level that fires, or that comes first while none does. */
  severity: Level['severity'];
  wake: Level['wake'];
  /** The newest number, also of one that is resolved. */
  value: number;
  /** When the condition began to hold. */
  since: number;
  /** For a rule on a counter: when the counter last grew. */
  countedAt?: number;
  /** It still fires, so that it doesn't flap, but the last measurement didn't show its fault. */
  isGone?: true;
  /** Since when nothing is known of it. It stays as it is until data says more. */
  noDataSince: number | null;
  /** For how long its subject has not been watched. Time in which the agent didn't run doesn't count. */
  unwatchedMs?: number;
  /**
   * The `key` of a bigger fault that this one belongs to: a message on that one names it, and it gets none of its own.
   */
  explainedBy: string | null;
  /** In the order of the rule's levels. */
  levels: readonly (HeldLevel | null)[];
}

interface HeldLevel {
  since: number;
  /** How long the condition was seen to hold. Time without evaluation doesn't count. */
  heldMs: number;
  failures: number;
  failedAt: number;
  /** When it last held. */
  heldAt: number;
  fires: boolean;
}

export interface Alerts {
  at: number;
  alerts: readonly Alert[];
}

/**
 * Between two judgements. After a longer pause of the agent, or a jump of its clock, the rest doesn't count as held.
 */
const maxStepMs = 60_000;
/** Two probes that are closer together are the same try. */
const apartMs = 500;
/** A pending alert is dropped after this long without data. So is any alert whose subject is no longer watched. */
const forgottenAfterMs = 300_000;

/** One subject of one rule, with its previous and current state. */
interface Case {
  key: string;
  rule: AlertRule;
  labels: Labels;
  passed: readonly ExceededLimit[];
  before: Alert | undefined;
  outcome: Outcome;
}

/**
 * After a deliberate change of the targets, alerts of servers that are no longer watched end at the next evaluation.
 */
export const withoutUnwatched = ({ at, alerts }: Alerts): Alerts => ({
  at,
  alerts: alerts.map((alert) => ({ ...alert, unwatchedMs: forgottenAfterMs })),
});

/** The alerts after a new judgement. They follow from the two values alone, whenever it is called. */
export function nextAlerts(before: Alerts, judgement: Judgement): Alerts {
  const stepMs = Math.min(Math.max(judgement.at - before.at, 0), maxStepMs);
  const bigger = new BiggerFaults();
  const alerts = casesOf(before, judgement).flatMap((each) => {
    const alert = nextAlert(each, bigger.explain(each), judgement.at, stepMs);
    if (alert) bigger.add(each.rule, alert);
    return alert ?? [];
  });
  return { at: judgement.at, alerts };
}

/** Cases that explain others come first, machines before groups. */
function casesOf({ alerts }: Alerts, { rules, passed, outcomeOf }: Judgement): Case[] {
  const cases = new Map<string, Case & { passed: ExceededLimit[] }>();
  for (const each of passed) {
    const { rule, labels } = each;
    const key = JSON.stringify([rule.id, ...Object.entries(labels).flat()]);
    const known = cases.get(key);
    // Its window still contains a burst that is over.
    const holding = each.growth?.isOver ? [] : [each];
    if (known) known.passed.push(...holding);
    else cases.set(key, { key, rule, labels, passed: holding, before: undefined, outcome: 'good' });
  }
  for (const alert of alerts) {
    const { key, labels, state } = alert;
    const known = cases.get(key);
    const rule = rules.find(({ id }) => id === alert.rule);
    if (state === 'resolved' || !rule) continue;
    if (known) known.before = alert;
    else cases.set(key, { key, rule, labels, passed: [], before: alert, outcome: outcomeOf(rule, labels) });
  }
  const rank = ({ rule }: Case) => ['host', 'group', undefined].indexOf(rule.silences);
  return [...cases.values()].sort((one, other) => rank(one) - rank(other));
}

/** Faults that explain others: a dead machine all that ran on it, a group without a primary what its servers suffer. */
class BiggerFaults {
  readonly #all = { host: new Map<string, Alert>(), group: new Map<string, Alert>() };

  add({ silences }: AlertRule, alert: Alert): void {
    const label = silences && alert.labels[silences];
    if (label && alert.state !== 'resolved') this.#all[silences].set(label, alert);
  }

  explain({ rule, labels, passed, before }: Case): Alert | undefined {
    const lostHosts = passed[0]?.lostHosts ?? [];
    const { host, group } = this.#all;
    const found =
      host.get(labels.host ?? '') ??
      (lostHosts.every((each) => host.has(each)) ? host.get(lostHosts[0] ?? '') : undefined) ??
      group.get(labels.group ?? '') ??
      // Nothing new is known of it.
      (passed.length === 0 ? host.values().find(({ key }) => key === before?.explainedBy) : undefined);
    return found?.rule === rule.id ? undefined : found;
  }
}

function nextAlert(each: Case, bigger: Alert | undefined, at: number, stepMs: number): Alert | undefined {
  const { key, rule, labels, passed, before, outcome } = each;
  // The clock may have been set back since.
  const noDataSince = outcome === 'good' ? null : Math.min(before?.noDataSince ?? at, at);
  const unwatchedMs = outcome === 'not-watched' ? (before?.unwatchedMs ?? 0) + stepMs : 0;
  const levels = rule.levels.map((level, index) => {
    const held = before?.levels[index] ?? null;
    const now = passed.find((other) => other.level === level);
    if (now) return stillHeld(rule, now, held, bigger, at, stepMs);
    if (held === null) return null;
    const isKept =
      outcome === 'good'
        ? held.fires && Math.abs(at - held.heldAt) < (rule.resolveSeconds ?? 0) * 1000
        : (held.fires ? unwatchedMs : at - (noDataSince ?? at)) < forgottenAfterMs;
    return isKept ? held : null;
  });
  const countedAt = passed[0]?.growth?.at ?? before?.countedAt;
  const worst = levels.findLastIndex((level) => level?.fires);
  const shown = worst >= 0 ? worst : levels.findIndex((level) => level !== null);
  const level = rule.levels[shown];
  if (level === undefined)
    return before?.state === 'firing' ? { ...before, state: 'resolved', noDataSince, unwatchedMs, levels } : undefined;
  const isGone = passed.length > 0 ? passed[0]?.isGone : outcome === 'good' || before?.isGone;
  return {
    key,
    rule: rule.id,
    labels,
    state: worst >= 0 ? 'firing' : 'pending',
    severity: level.severity,
    wake: level.wake,
    value: passed[0]?.value ?? before?.value ?? 0,
    since: Math.min(...levels.flatMap((other) => other?.since ?? [])),
    ...(countedAt !== undefined && { countedAt }),
    ...(isGone && { isGone }),
    noDataSince,
    unwatchedMs,
    explainedBy: bigger?.state === 'firing' ? (bigger.explainedBy ?? bigger.key) : null,
    levels,
  };
}

function stillHeld(
  rule: AlertRule,
  { level, measuredAt }: ExceededLimit,
  before: HeldLevel | null,
  bigger: Alert | undefined,
  at: number,
  stepMs: number,
): HeldLevel {
  // Either way: the clock may have been set back.
  const isNewTry = before === null || Math.abs(measuredAt - before.failedAt) >= apartMs;
  // While a bigger fault lasts nothing is known of this one. Afterwards it must hold again, without what its window
  // still has of it.
  const isExplained = bigger?.state === 'firing';
  const passedMs = before === null ? 0 : before.heldMs + stepMs;
  const heldMs = isExplained ? -1000 * lookBackSeconds(rule) : passedMs;
  const failures = isExplained ? 0 : (before?.failures ?? 0) + (isNewTry ? 1 : 0);
  const isHeld =
    level.failures === undefined ? heldMs >= level.holdSeconds * 1000 : heldMs >= 0 && failures >= level.failures;
  return {
    since: before?.since ?? at,
    heldMs,
    failures,
    failedAt: isNewTry ? measuredAt : before.failedAt,
    heldAt: at,
    fires: before?.fires === true || (isHeld && bigger === undefined),
  };
}

/**
 * How long a fault that is over still shows in the data of its rule. The start of a window isn't known exactly.
 */
const lookBackSeconds = ({ measure, only = [] }: AlertRule): number =>
  1.05 * Math.min(...[measure, ...only.map((condition) => condition.measure)].map(windowOf));

function windowOf(measure: Measure): number {
  if ('of' in measure) return Math.max(...measure.of.map(windowOf));
  if (measure.kind === 'ratio') return Math.max(windowOf(measure.part), windowOf(measure.whole));
  return 'seconds' in measure ? measure.seconds : 0;
}
