import { thresholds } from '../../thresholds.ts';
import { type AlertRule, critical, defineRules, type Example, minutes, warning } from '../define.ts';
import { increase, type Measure, rate, ratio, sum, value } from '../measure.ts';

const holdsData = { measure: value('redis_instance_info', { where: { role: 'master|slave' } }), above: 0 };
const failing = (errors: number, commands: number, role: string): Example => ({
  redis_total_error_replies: { perSecond: errors },
  redis_commands_processed_total: { perSecond: commands },
  [`redis_instance_info{role="${role}"}`]: 1,
});

/** Redis counts some failed commands as processed, and not those that it refuses. So this is a lower limit. */
function failedShare(seconds: number): Measure {
  const errors = rate('redis_total_error_replies', seconds);
  return ratio(errors, sum(errors, rate('redis_commands_processed_total', seconds)));
}

export const clients = defineRules([
  {
    id: 'clients-near-limit',
    measure: ratio(value('redis_connected_clients'), value('redis_max_clients')),
    unit: 'share',
    levels: [warning(0.8, minutes(5)), critical(0.9, minutes(2))],
    resolveSeconds: minutes(5),
    says: '{value} of the connections that {subject} allows are in use. At 100 %, new ones are refused.',
    cause: 'network/connection-limit',
    examples: {
      bad: [{ redis_connected_clients: 95, redis_max_clients: 100 }],
      good: [
        { redis_connected_clients: 50, redis_max_clients: 100 },
        { redis_connected_clients: 50, redis_max_clients: 0 },
      ],
    },
  },
  {
    id: 'connections-refused',
    measure: increase('redis_rejected_connections_total', minutes(5)),
    unit: 'count',
    // If probes are refused too, their page says it all.
    levels: [critical(0, 10)],
    quietSeconds: 15,
    says:
      '{subject} refuses new connections, {value} in five minutes: ' +
      'the limit of clients is reached, or protected mode is on.',
    cause: 'network/connection-limit',
    examples: {
      bad: [{ redis_rejected_connections_total: { perSecond: 1 } }],
      good: [{ redis_rejected_connections_total: 31 }],
    },
  },
  {
    id: 'errors',
    measure: failedShare(minutes(5)),
    unit: 'share',
    levels: [warning(0.001, minutes(5), 'log'), critical(0.01, minutes(5))],
    only: [
      { measure: rate('redis_commands_processed_total', minutes(5)), above: 10 },
      // Applications ask Sentinels for little, so a few refusals are a large share.
      holdsData,
      { measure: failedShare(minutes(1)), above: 0.001 },
    ],
    goneSeconds: 20,
    says: 'At least {value} of the commands to {subject} fail.',
    cause: 'app/endpoint-failing',
    examples: {
      bad: [failing(5, 100, 'master'), failing(5, 100, 'slave')],
      good: [failing(0.01, 100, 'master'), failing(1, 1, 'master'), failing(5, 100, 'sentinel')],
    },
  },
  ...[
    // A wrong password is found by trying it.
    {
      err: 'WRONGPASS',
      id: 'logins-refused',
      what: 'logins',
      follows: ['auth/password-wrong', 'auth/replica-credentials-missing'] as const,
    },
    {
      err: 'NOPERM',
      id: 'commands-refused',
      what: 'commands that a user may not run',
      follows: ['auth/command-denied', 'auth/key-denied', 'auth/channel-denied'] as const,
    },
  ].map(
    ({ err, id, what, follows }): AlertRule => ({
      follows,
      id,
      about: 'server',
      measure: increase('redis_errors_total', minutes(10), { where: { err } }),
      unit: 'count',
      bad: 'above',
      levels: [warning(thresholds.refusals - 1, 0)],
      quietSeconds: 30,
      says: `{subject} refused {value} ${what} in ten minutes.`,
      cause: 'security/denied-attempts',
      examples: {
        bad: [{ [`redis_errors_total{err="${err}"}`]: { perSecond: 1 } }],
        good: [{ [`redis_errors_total{err="${err}"}`]: 100 }, { 'redis_errors_total{err="ERR"}': { perSecond: 1 } }],
      },
    }),
  ),
]);
