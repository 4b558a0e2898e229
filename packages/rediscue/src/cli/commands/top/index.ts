import { defineCommand } from '../../command.ts';
import { redisCliDetails } from '../../habits.ts';
import { options } from './options.ts';

export default defineCommand({
  name: 'top',
  what: 'Show which commands, keys and clients keep Redis busy.',
  details: [
    'It ranks each command, key pattern and client by what it costs, on all servers of a Sentinel group or cluster. ' +
      'If that does harm, a sentence above the table says so. Numbers with ~ are estimates.',
    'It is safe on a server in trouble. It compares INFO and CLIENT LIST, changes no setting and keeps no value. ' +
      'Keys come from a sample with MONITOR, which ends after 1,000 commands, 1 MiB or 2 seconds.',
    redisCliDetails,
    'Without a terminal it prints one table. It then exits with 1 if it found harm.',
  ],
  arguments: [
    { name: 'TARGET', what: 'A URL, or a target name from rediscue.yaml. Default: the Redis that this project uses.' },
  ],
  options,
  examples: [
    { command: 'rediscue top', what: 'Watch the Redis of this project. Press q to quit.' },
    { command: 'rediscue top redis://cache.internal --once', what: 'Print one table.' },
    { command: 'rediscue top --no-sample --window 10s --json', what: 'Measure for 10 seconds, without MONITOR.' },
  ],
  run: async (call, world) => (await import('./run.ts')).runTop(call, world),
});
