import { defineCommand } from '../../command.ts';
import { historyOptions } from './options.ts';

export default defineCommand({
  name: 'drill history',
  what: 'List all drills of this project: what they measured, and whether they passed.',
  details: [
    'It has the drills that you started, and those of `watch.schedule`. TOOK is how long apps had to do without ' +
      'Redis, or how long a restore took.',
  ],
  arguments: [],
  options: historyOptions,
  examples: [
    { command: 'rediscue drill history', what: 'The last drills, and how their times develop.' },
    { command: 'rediscue drill history --json', what: 'All of them, for a program.' },
  ],
  run: async (call, world) => (await import('../../drills/history.ts')).runDrillHistory(call, world),
});
