import { milliseconds } from '../../../../common/text/layout.ts';
import { defineCause } from '../define.ts';
import { call, fix } from '../fixes/index.ts';
import { hurt, isSentinel } from '../live/index.ts';
import { recent } from './slow-command.ts';

/** A batch of questions may need several round trips. On a slow network, they add up to a long wait. */
const roundTrips = 5;
/** An older entry of the slow log is about another stall. */
const justNowSeconds = 15;

const afterCommand = (command: string, ageSeconds = 1) => ({
  stall: { waitedMs: 4000 },
  slowlog: {
    value: {
      entries: [{ id: 1, ageSeconds, micros: 4_600_000, command, key: null, arguments: 2, client: '', clientName: '' }],
    },
  },
});

export default defineCause({
  code: 'latency/stall',
  title: 'The server stopped answering during the check',
  meaning:
    'Redis runs commands in one thread. While something holds that thread, every client waits, and those with a ' +
    'short time-out fail.',
  detection:
    'The server answered, and then answered nothing for about a second or longer, while the timers of Rediscue were ' +
    'on time. Rediscue then checks it again. If the slow log or the machine shows the reason, that is the cause.',
  advice:
    'Look for a long command, a fork, a slow disk, swapping, a paused machine, or a network that loses packets. The ' +
    'latency monitor names the reason of the next stall, if it is inside the server.',
  source: 'redis.io, "Diagnosing latency issues"',
  detect: (at) => {
    const stall = at.get('stall');
    const rtts = at.get('ping')?.rttMs ?? [];
    if (stall === undefined || (rtts.length > 0 && stall.waitedMs < roundTrips * Math.min(...rtts))) return null;
    const logged = at
      .value('slowlog')
      ?.entries.find(({ ageSeconds, micros }) => ageSeconds <= justNowSeconds && micros / 1000 >= stall.waitedMs / 2);
    // latency/slow-command reports it.
    if (logged && recent(at)?.includes(logged)) return null;
    const command = logged ? ` Its slow log has ${logged.command}, with ${milliseconds(logged.micros / 1000)}.` : '';
    const waited = milliseconds(stall.waitedMs);
    return {
      summary: `${at.subject} stopped answering for at least ${waited} during the check.${command}`,
      evidence: ['stall', 'ping', logged && 'slowlog'],
      ...hurt(at, isSentinel(at) ? 'warning' : 'error'),
      remedies: [
        fix('Find what held the server or its network, and remove that: a long command, a fork, or a paused machine'),
        !isSentinel(at) &&
          fix('See what blocked it', [call(at, 'SLOWLOG', 'GET', '10'), call(at, 'LATENCY', 'DOCTOR')]),
        fix('See whether it happens again', call(at, '--latency')),
      ],
    };
  },
  examples: {
    bad: [
      { name: 'no answer for four seconds', facts: { stall: { waitedMs: 4000 } } },
      { name: 'a command of an administrator', says: 'slow log has DEBUG', facts: afterCommand('DEBUG') },
      { name: 'a slow script, but minutes ago', facts: afterCommand('EVAL', 200) },
    ],
    good: [
      { name: 'it answers at once', facts: {} },
      { name: 'a script took that long: latency/slow-command', facts: afterCommand('EVAL') },
      {
        name: 'every answer takes long, because the server is far away',
        facts: { stall: { waitedMs: 900 }, ping: { rttMs: [300, 310, 305] } },
      },
    ],
  },
});
