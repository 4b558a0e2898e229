import { defineCause } from '../define.ts';
import { fix } from '../fixes/index.ts';
import { findingOf } from './blame.ts';
import { recordedFrom, timingOut, twice } from './examples.ts';

const unexplained = twice({ command: null, process: null });

export default defineCause({
  code: 'timeout/path',
  scope: 'project',
  title: 'Commands time out on the way to Redis',
  meaning:
    'The application waits, and Redis is free. The network loses packets, or a proxy, tunnel or load balancer holds ' +
    'requests or replies.',
  detection:
    'Just before the application logs a time-out, a request stays unacknowledged. Or a PING is slow while the ' +
    "server's process is idle. Or a request gets no reply while PINGs are prompt, and CLIENT LIST shows that its " +
    'client is not blocked. This needs Linux.',
  advice: 'Check each hop between the application and Redis. Connecting without the proxy shows whether it is that.',
  explains: ['app/pool-exhausted', 'app/redis-error', 'latency/stall', 'process/unresponsive', 'network/slow-path'],
  detect: (project) =>
    findingOf('path', project, ({ kind }) => ({
      remedies: fix(
        kind === 'lost'
          ? 'Check the network for lost packets: a firewall, a VPN, a full link, or a full table of connections'
          : 'Check the proxy, tunnel or load balancer in front of Redis, or connect your app without it',
      ),
    })),
  examples: {
    bad: [
      {
        name: 'packets are lost',
        recordedFrom,
        facts: timingOut({ unacknowledged: twice({}, 400), stalls: unexplained }),
        says: "didn't deliver",
      },
      { name: 'a proxy holds one connection', facts: timingOut({ unanswered: twice({}) }), says: 'other connections' },
      {
        name: 'a proxy holds all connections',
        facts: timingOut({ stalls: twice({ command: null, process: 'idle' as const }) }),
        says: 'was idle',
      },
    ],
    good: [
      { name: 'a far server or its network stalls', facts: timingOut({ unanswered: twice({}), stalls: unexplained }) },
      { name: 'no PING could be sent', facts: timingOut({ unanswered: twice({}), ping: null }) },
    ],
  },
});
