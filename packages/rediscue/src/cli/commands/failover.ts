import { defineCommand } from '../command.ts';
import { failoverOptions } from '../stack/options.ts';

export default defineCommand({
  name: 'failover',
  what: 'Make a replica the new primary, without losing writes.',
  details: [
    'Writes pause until the replica has all of them. Then it becomes the primary, and the old primary becomes a ' +
      "replica. If the replica can't catch up in time, nothing changes, and the exit status is 3. The longest " +
      'pause between two writes is measured.',
    'With --target, it does `rediscue run promote-replica` on any Redis, with its plan and its JSON.',
    '`rediscue undo` makes the former primary the primary again.',
  ],
  arguments: [
    {
      name: 'NODE',
      what: 'The new primary, such as node-2 or 10.0.0.7:6379. Default: the replica with the newest data.',
    },
  ],
  options: failoverOptions,
  examples: [
    { command: 'rediscue failover', what: 'Switch to the best replica, after you confirm.' },
    { command: 'rediscue failover node-2 --yes', what: 'Switch to node-2 without asking.' },
    { command: 'rediscue failover --target cache', what: 'Show the plan for `cache` of rediscue.yaml, and ask.' },
  ],
  tidiesUp: true,
  run: async (call, world) =>
    call.options.target === undefined
      ? (await import('../stack/failover.ts')).runFailover(call, world)
      : (await import('../run/index.ts')).runTargetFailover(call, world),
});
