import { defineCommand } from '../command.ts';
import { historyOptions } from './run/options.ts';

export default defineCommand({
  name: 'history',
  what: 'List what Rediscue has changed in this project, or show one change step by step.',
  details: [],
  arguments: [{ name: 'ID', what: 'The change, such as config-1.' }],
  options: historyOptions,
  examples: [
    { command: 'rediscue history', what: 'List all changes, newest first, and how they ended.' },
    { command: 'rediscue history config-1', what: 'Show what each of its steps did.' },
  ],
  run: async (call, world) => (await import('../run/index.ts')).runHistory(call, world),
});
