import { defineCommand } from '../../command.ts';
import { searchOptions } from './options.ts';

export default defineCommand({
  name: 'logs search',
  what: 'Search the logs that `rediscue watch` collected, of servers and apps.',
  details: [
    'They are kept for 7 days. Known errors have the code of their cause: `rediscue explain CODE`. ' +
      'Exit status 1 means that no line fits.',
  ],
  arguments: [
    { name: 'WORD', what: 'All of these words have to be in a line, or in the name of its log.', many: true },
  ],
  options: searchOptions,
  examples: [
    { command: 'rediscue logs search refused', what: 'Show when a connection was refused.' },
    { command: 'rediscue logs search --cause memory/full-noeviction --since 2h', what: 'Show lines with this cause.' },
  ],
  printsData: true,
  run: async (call, world) => (await import('./run-search.ts')).runSearch(call, world),
});
