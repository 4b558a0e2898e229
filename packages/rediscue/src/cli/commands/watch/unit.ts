import { defineCommand } from '../../command.ts';
import { unitOptions } from './options.ts';

export default defineCommand({
  name: 'watch unit',
  what: 'Print a systemd unit that keeps `rediscue watch` running for this project.',
  details: [
    'The first lines of the unit show how to install it. Run this command as the user that should run the agent.',
  ],
  arguments: [],
  options: unitOptions,
  examples: [
    { command: 'rediscue watch unit', what: 'Print the unit.' },
    { command: 'rediscue watch unit | sudo tee /etc/systemd/system/rediscue-watch.service', what: 'Install the unit.' },
  ],
  printsData: true,
  run: async (call, world) => (await import('./run-unit.ts')).runUnit(call, world),
});
