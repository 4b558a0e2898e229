import { defineCommand } from '../../command.ts';
import { zoneOptions } from './options.ts';

export default defineCommand({
  name: 'drill zone',
  what: 'Cut the network of a primary or a zone, and measure the outage and lost writes.',
  details: [
    'Test clients write during the drill. The network is restored once another server is the primary, or after ' +
      '--cut-for. That also happens if this command is killed, or the terminal is closed.',
    'For the local stack, this needs root and iptables. For servers elsewhere, `drills.cut` and `drills.heal` in ' +
      'rediscue.yaml are commands that do it.',
  ],
  arguments: [
    {
      name: 'ZONE',
      what:
        'What to cut off: a zone of `drills.zones`, hosts or servers. In the local stack: its primary. ' +
        'Default: the primary.',
      many: true,
    },
  ],
  options: zoneOptions,
  examples: [
    { command: 'sudo rediscue drill zone', what: 'Cut off the primary of the local stack, after you confirm.' },
    {
      command: 'rediscue drill zone eu-west-1a --target cache --outage-within 30s',
      what: 'Cut off a zone of rediscue.yaml.',
    },
  ],
  tidiesUp: true,
  run: async (call, world) => (await import('../../drills/index.ts')).runZoneDrill(call, world),
});
