import { defineCommand } from '../../command.ts';
import { listOptions } from './options.ts';

export default defineCommand({
  name: 'incidents',
  what: 'List what went wrong in the last 90 days.',
  details: [
    "`rediscue watch` records them. It doesn't have to be running now.",
    'Without a running agent, it asks the servers what they still remember: refused commands, lost keys, stalls.',
  ],
  arguments: [],
  options: listOptions,
  examples: [
    { command: 'rediscue incidents', what: 'List them, newest first.' },
    { command: 'rediscue incidents ack 3f9a01c2', what: 'Acknowledge one, to stop its reminders.' },
  ],
  run: async (call, world) => (await import('./run.ts')).runIncidents(call, world),
});
