import { thresholds } from '../../thresholds.ts';
import { critical, defineRules, minutes, warning } from '../define.ts';
import { increase, rate, sum, value } from '../measure.ts';

const ping = 'redis_exporter_last_scrape_ping_time_seconds';

/** Times are those of our own probe: a server measures nothing of what a client waits. */
export const latency = defineRules([
  {
    id: 'slow',
    measure: { kind: 'average', metric: ping, seconds: minutes(5) },
    unit: 'seconds',
    levels: [warning(0.01, minutes(5)), critical(0.05, minutes(2))],
    // One long stall would keep the average up for five minutes.
    only: [{ measure: { kind: 'average', metric: ping, seconds: minutes(1) }, above: 0.005 }],
    worsens: 'stalls',
    says: 'A PING to {subject} takes {value} on average.',
    cause: 'latency/slow-command',
    examples: { bad: [{ [ping]: 0.08 }], good: [{ [ping]: 0.0005 }] },
  },
  {
    id: 'stalls',
    measure: increase('rediscue_stalls_total', minutes(5)),
    unit: 'count',
    levels: [warning(4.5, 0)],
    quietSeconds: minutes(1),
    follows: ['latency/slow-command', 'latency/busy-command', 'latency/cpu-saturated', 'latency/disk-sync'],
    says: '{subject} stopped answering {value} times in five minutes, each time for 200 ms or longer.',
    next: { command: 'rediscue diagnose --window 30s' },
    cause: 'latency/stall',
    examples: { bad: [{ rediscue_stalls_total: { perSecond: 0.1 } }], good: [{ rediscue_stalls_total: 12 }] },
  },
  {
    id: 'slow-now-and-then',
    measure: { kind: 'p99', metric: ping, seconds: minutes(30) },
    unit: 'seconds',
    levels: [warning(0.005, minutes(10), 'log')],
    says: '1 in 100 PINGs to {subject} takes {value} or longer.',
    cause: 'latency/slow-command',
    examples: { bad: [{ [ping]: 0.02 }], good: [{ [ping]: 0.0005 }] },
  },
  {
    id: 'processor-full',
    measure: sum(
      rate('redis_cpu_user_main_thread_seconds_total', minutes(5)),
      rate('redis_cpu_sys_main_thread_seconds_total', minutes(5)),
    ),
    unit: 'share',
    levels: [warning(thresholds.mainThreadShare, minutes(5))],
    says: 'The thread that runs the commands of {subject} is busy {value} of the time: clients wait.',
    cause: 'latency/cpu-saturated',
    examples: {
      bad: [
        {
          redis_cpu_user_main_thread_seconds_total: { perSecond: 0.6 },
          redis_cpu_sys_main_thread_seconds_total: { perSecond: 0.35 },
        },
      ],
      good: [
        {
          redis_cpu_user_main_thread_seconds_total: { perSecond: 0.3 },
          redis_cpu_sys_main_thread_seconds_total: { perSecond: 0.1 },
        },
      ],
    },
  },
  {
    id: 'fork-slow',
    measure: value('redis_latest_fork_seconds'),
    unit: 'seconds',
    levels: [warning(thresholds.stallMs / 1000, 0, 'log')],
    says: '{subject} stood still for {value} at the start of the last save.',
    cause: 'latency/fork',
    examples: { bad: [{ redis_latest_fork_seconds: 0.4 }], good: [{ redis_latest_fork_seconds: 0.02 }] },
  },
  {
    id: 'disk-slow',
    measure: increase('redis_aof_delayed_fsync', minutes(5)),
    unit: 'count',
    levels: [warning(thresholds.repeats - 1, 0)],
    quietSeconds: minutes(1),
    says: 'Writes to {subject} waited {value} times for the disk in five minutes.',
    cause: 'latency/disk-sync',
    examples: { bad: [{ redis_aof_delayed_fsync: { perSecond: 0.2 } }], good: [{ redis_aof_delayed_fsync: 12 }] },
  },
]);
