import { defineCommand } from '../command.ts';
import { redisCliDetails } from '../habits.ts';
import { statusOptions } from '../stack/options.ts';

export default defineCommand({
  name: 'status',
  what: 'Show servers, roles, problems and recent events.',
  details: [
    'It asks every server of the local stack directly. Exit status 1 means that something is wrong.',
    'With a target, it shows any Redis: what a diagnosis finds without writing, and the open incidents of ' +
      '`rediscue watch`. Exit status 3 means that nothing could be checked.',
    "Without a stack and without a target, it shows this project's Redis, and the exit status is always 2.",
    redisCliDetails,
  ],
  arguments: [{ name: 'TARGET', what: 'The same as --target.', isOption: true }],
  options: statusOptions,
  examples: [
    { command: 'rediscue status', what: 'Show the current state.' },
    { command: 'rediscue status --watch', what: 'Keep it open, with commands per second, memory and clients.' },
    { command: 'rediscue status cache', what: 'Show `cache` of rediscue.yaml.' },
    { command: 'rediscue status --json', what: 'The same for a program.' },
  ],
  tidiesUp: true,
  run: async (call, world) =>
    call.options.target === undefined
      ? (await import('../stack/index.ts')).runStatus(call, world)
      : (await import('../any-redis/index.ts')).runTargetStatus(call, world),
});
