import { defineCommand } from '../../command.ts';
import { expireOptions } from './change-options.ts';

export default defineCommand({
  name: 'keys expire',
  what: 'Make all keys that match a pattern expire soon.',
  details: [
    "It only shortens TTLs, and spreads them, so the keys don't all expire at once. It only changes the database " +
      "in the target's URL, 0 by default.",
    '`rediscue undo` gives the keys that still exist their old TTL.',
  ],
  arguments: [
    {
      name: 'PATTERN',
      what: "As SCAN takes it: * for anything, ? for one character, [ab] for one of some; 'session:*'.",
      required: true,
    },
    { name: 'TARGET', what: 'A URL, or a target name from rediscue.yaml. Default: the Redis that this project uses.' },
  ],
  options: expireOptions,
  examples: [{ command: "rediscue keys expire 'session:*' --in 7d", what: 'Let all sessions expire within a week.' }],
  tidiesUp: true,
  run: async (call, world) => (await import('./run.ts')).runExpire(call, world),
});
