import { defineCommand } from '../../command.ts';
import { failoverDrillOptions } from '../../stack/options.ts';

export default defineCommand({
  name: 'drill failover',
  what: 'Fail over, and measure the outage and lost writes.',
  details: [
    'It kills the primary of the local stack. With --target, servers elsewhere fail over as planned: ' +
      'nothing is killed.',
    'Test clients write to every node during the drill. It measures how long no node accepted writes, how many ' +
      'acknowledged writes were lost, whether two nodes ever accepted writes at once, and when all servers were ' +
      'healthy again. Exit status 1 means that one of these went wrong.',
    'To change the primary without losing writes, use `rediscue failover`.',
  ],
  arguments: [{ name: 'NODE', what: 'In a cluster: the primary, such as node-2. Default: the first one.' }],
  options: failoverDrillOptions,
  examples: [
    { command: 'rediscue drill failover', what: 'Kill the primary, after you confirm.' },
    {
      command: 'rediscue drill failover --fault freeze --outage-within 2s --yes --json',
      what: 'For a scheduled job that checks your recovery target.',
    },
    { command: 'rediscue drill failover --target cache', what: 'Fail over `cache` of rediscue.yaml, as planned.' },
  ],
  tidiesUp: true,
  run: async (call, world) => (await import('../../drills/index.ts')).runFailover(call, world),
});
