import { thresholds } from '../../thresholds.ts';
import { type AlertRule, critical, days, defineRules, hours, minutes, threeProbes, warning } from '../define.ts';
import { increase, isZero, type Measure, value } from '../measure.ts';

/** 99.9 % of the time a primary takes commands. */
const budget = 0.001;

/** The jobs that `rediscue render` writes, and others about Redis. A shared Prometheus scrapes much more. */
const ownJobs = '.*(redis|valkey).*|sentinel|host|certificate|application|monitoring';

const unavailable = (seconds: number): Measure => ({ kind: 'share-of-time', metric: 'rediscue:unavailable', seconds });

/** The budget burns in the long window, and still does in the short one. */
function burning(
  id: string,
  factor: number,
  [long, span]: [number, string],
  short: number,
  level: 'page' | 'ticket',
): AlertRule {
  const limit = factor * budget;
  return {
    id,
    about: 'group',
    measure: unavailable(long),
    unit: 'share',
    bad: 'above',
    only: [{ measure: unavailable(short), above: limit }],
    levels: [level === 'page' ? critical(limit, 0, 'page') : warning(limit, 0)],
    ...(level === 'page' ? { worsens: 'budget-burns-slowly' } : {}),
    followsLostServer: true,
    isSymptom: true,
    goneSeconds: 20,
    says: `Applications couldn't write to {subject} for {value} of the last ${span}. The goal is 0.1 % at most.`,
    cause: 'app/endpoint-failing',
    examples: {
      bad: [{ 'rediscue:unavailable': 1 }],
      good: [{ 'rediscue:unavailable': 0 }, { 'rediscue:unavailable': limit / 2 }],
    },
  };
}

export const availability = defineRules([
  {
    id: 'host-down',
    about: 'host',
    ...isZero('redis_up'),
    only: [{ measure: value('up', { where: { job: 'host' } }), below: 1 }],
    levels: [threeProbes(1)],
    // After a reboot, the servers of a machine need time to start.
    resolveSeconds: minutes(1),
    silences: 'host',
    isSymptom: true,
    says: 'No Redis server on {subject} answers.',
    cause: 'network/unreachable',
    examples: {
      bad: [{ 'redis_up{instance="a"}': 0, 'redis_up{instance="b"}': 0, 'up{job="host",instance="h"}': 0 }],
      good: [
        { 'redis_up{instance="a"}': 0, 'redis_up{instance="b"}': 1, 'up{job="host",instance="h"}': 0 },
        { 'redis_up{instance="a"}': 0, 'redis_up{instance="b"}': 0, 'up{job="host",instance="h"}': 1 },
      ],
    },
  },
  {
    id: 'unavailable',
    about: 'group',
    measure: value('rediscue:unavailable'),
    unit: 'state',
    levels: [threeProbes(0)],
    silences: 'group',
    followsLostServer: true,
    isSymptom: true,
    says: "Applications can't write to {subject}.",
    cause: 'sentinel/primary-down',
    examples: { bad: [{ 'rediscue:unavailable': 1 }], good: [{ 'rediscue:unavailable': 0 }] },
  },
  burning('budget-burns-fast', 14.4, [hours(1), 'hour'], minutes(5), 'page'),
  burning('budget-burns', 6, [hours(6), '6 hours'], minutes(30), 'page'),
  burning('budget-burns-slowly', 1, [days(3), '3 days'], hours(6), 'ticket'),
  {
    id: 'server-down',
    ...isZero('redis_up'),
    levels: [warning(1, 30)],
    isSymptom: true,
    says: 'No answer from {subject}.',
    cause: 'process/not-running',
    examples: { bad: [{ redis_up: 0 }], good: [{ redis_up: 1 }] },
  },
  {
    id: 'server-restarts',
    measure: { kind: 'changes', metric: 'redis_start_time_seconds', seconds: minutes(10) },
    unit: 'count',
    levels: [warning(thresholds.repeats - 1, 0)],
    quietSeconds: minutes(2),
    says: '{subject} restarted {value} times in ten minutes.',
    cause: 'process/crashed',
    examples: {
      bad: [{ redis_start_time_seconds: { perSecond: 1 } }],
      good: [{ redis_start_time_seconds: 1_700_000_000 }],
    },
  },
  {
    id: 'no-data',
    about: 'target',
    ...isZero('up', { where: { job: ownJobs } }),
    levels: [warning(1, 60)],
    says: 'No data from {subject}: if something breaks there, no alert says so.',
    next: { text: 'Check that it is running, and that the machine of `rediscue watch` can reach it' },
    cause: null,
    examples: { bad: [{ up: 0 }], good: [{ up: 1 }] },
  },
  {
    id: 'alerts-not-delivered',
    about: 'target',
    measure: increase('alertmanager_notifications_failed_total', minutes(10), { by: ['integration'] }),
    unit: 'count',
    levels: [warning(0, minutes(5))],
    says: "{subject} couldn't deliver {value} alerts by {integration} in ten minutes.",
    next: { text: "Read why in Alertmanager's log, and check the URL and key of that receiver" },
    cause: null,
    examples: {
      bad: [
        { 'alertmanager_notifications_failed_total{integration="slack",reason="clientError"}': { perSecond: 0.1 } },
      ],
      good: [{ 'alertmanager_notifications_failed_total{integration="slack",reason="clientError"}': 4 }],
    },
  },
]);
