import { defineCommand } from '../../command.ts';
import { loadOptions } from './change-options.ts';

export default defineCommand({
  name: 'keys load',
  what: 'Run the commands in a file, and count errors.',
  details: [
    'The file has one command per line, as you type them into redis-cli. Files for `redis-cli --pipe`, and those ' +
      'that `rediscue keys delete` saves, work too. If a command fails, the others still run, and the exit status ' +
      'is 1. A saved copy of a key (RESTORE) replaces no key that exists, unless you add --overwrite.',
  ],
  arguments: [
    {
      name: 'FILE',
      what: 'The file with the commands. - reads standard input, and needs --yes or --dry-run.',
      required: true,
      complete: 'file',
    },
    { name: 'TARGET', what: 'A URL, or a target name from rediscue.yaml. Default: the Redis that this project uses.' },
  ],
  options: loadOptions,
  examples: [{ command: 'rediscue keys load deleted-keys/20261218T031500Z.resp', what: 'Restore deleted keys.' }],
  tidiesUp: true,
  run: async (call, world) => (await import('./run.ts')).runLoad(call, world),
});
