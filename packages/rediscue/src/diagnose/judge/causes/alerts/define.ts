import { daySeconds, hourSeconds } from '../../../../common/time/duration.ts';
import type { CauseCode } from '../catalogue.ts';
import type { Measure } from './measure.ts';
import { probeSeconds } from './metrics.ts';

/**
 * What an alert is about. A `group` is a primary with its replicas, or a whole cluster; rules about one server never
 * count those of another group. A `target` is anything that is asked for its metrics.
 */
export type Subject = 'group' | 'server' | 'sentinel' | 'host' | 'application' | 'target';

/**
 * The urgency of an alert. `page` wakes a person, and is for symptoms alone: probes fail, the error budget burns, data
 * is at risk. `ticket` can wait for the morning. `log` is shown beside a fault.
 */
export type Wake = 'page' | 'ticket' | 'log';

export interface Level {
  severity: 'warning' | 'critical';
  limit: number;
  /** How long the limit must be passed before the alert fires. */
  holdSeconds: number;
  /** For a probe that is repeated every second: the number of failures in a row, instead of `holdSeconds`. */
  failures?: number;
  wake: Wake;
}

/** How the value reads in a message. A `state` holds or does not: its number says nothing to a person. */
export type Unit = 'share' | 'seconds' | 'count' | 'state';

export type Condition = { measure: Measure } & ({ above: number } | { below: number }) & {
    /** An alert that fires stays when this no longer holds: it says nothing of whether the fault is over. */
    isOnlyForStart?: true;
  };

/**
 * Series of one subject, from time 0 on: a constant value, or one that grows by a fixed amount each second. Names may
 * carry labels: `a{cmd="get"}`.
 */
export type Example = Readonly<Record<string, number | { from?: number; perSecond: number }>>;

export interface AlertRule {
  /** Never changes: silences and incidents refer to it. */
  id: string;
  about: Subject;
  measure: Measure;
  unit: Unit;
  /** Which side of the limit is bad. */
  bad: 'above' | 'below';
  /** The mildest first. A worse one silences those before it. */
  levels: readonly [Level, ...Level[]];
  /** The subject is judged only while all of these hold: there is traffic, it is a primary. */
  only?: readonly Condition[];
  /** Subjects that are left out, by a metric that is above 0 for them. */
  except?: Measure;
  /** How long it stays after the value is good again, so that it doesn't flap. Default: 0. */
  resolveSeconds?: number;
  /**
   * For a rule that counts in a window: the agent ends it when its counter has stood still for this long, or for three
   * times the last pause between two counts. Prometheus waits until the window is empty.
   */
  quietSeconds?: number;
  /** The same for a rule that keeps firing until its window is empty: the agent only shows its fault as gone. */
  goneSeconds?: number;
  /** While it fires, other alerts on the same machine or group are not sent: one message for one dead machine. */
  silences?: 'host' | 'group';
  /**
   * It also holds on healthy machines while a server of the same group is gone: a dead machine explains it, wherever it
   * shows.
   */
  followsLostServer?: true;
  /** Once a diagnosis finds one of these causes, people get a message about it, and none about the alert. */
  follows?: readonly CauseCode[];
  /** Harmless things count, too. The agent only shows it, unless a diagnosis finds the cause. */
  needsCause?: true;
  /** Many causes may be behind it: a diagnosis says which. */
  isSymptom?: true;
  /**
   * A good value doesn't say that it is over: perhaps no client tries now. It is over when a diagnosis no longer finds
   * the cause.
   */
  endsWithCause?: true;
  /**
   * The `id` of a milder rule for the same fault. Both are one incident. When memory that was nearly full is full,
   * people get a message that the incident got worse.
   */
  worsens?: string;
  /** One sentence. `{subject}`, `{value}` and labels by which it is measured, such as `{http_route}`, are filled in. */
  says: string;
  /** What to check first, while no diagnosis has named the cause. `text` is filled in as well. */
  next?: { text: string } | { command: string };
  /**
   * The cause that `rediscue explain` has a page for, and that `rediscue diagnose` checks first. Null if the rule is
   * about the monitoring itself.
   */
  cause: CauseCode | null;
  /** The tests of the rule: every level fires for a bad one, none for a good one. */
  examples: { bad: readonly [Example, ...Example[]]; good: readonly [Example, ...Example[]] };
}

/** Rules as their files write them: about a server, and bad above the limit, if nothing else is said. */
export const defineRules = (
  rules: readonly (Omit<AlertRule, 'about' | 'bad'> & Partial<AlertRule>)[],
): readonly AlertRule[] => rules.map((rule) => ({ about: 'server', bad: 'above', ...rule }));

export const minutes = (count: number): number => count * 60;
export const hours = (count: number): number => count * hourSeconds;
export const days = (count: number): number => count * daySeconds;

/** Fires after three failed probes in a row. A fault that heals sooner, such as a failover, causes no page. */
export const threeProbes = (limit: number): Level => ({
  severity: 'critical',
  limit,
  holdSeconds: 2 * probeSeconds,
  failures: 3,
  wake: 'page',
});

/** The usual two levels. */
export const warning = (limit: number, holdSeconds: number, wake: Wake = 'ticket'): Level => ({
  severity: 'warning',
  limit,
  holdSeconds,
  wake,
});
export const critical = (limit: number, holdSeconds: number, wake: Wake = 'ticket'): Level => ({
  severity: 'critical',
  limit,
  holdSeconds,
  wake,
});
