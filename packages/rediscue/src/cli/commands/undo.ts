import { defineCommand } from '../command.ts';
import { undoOptions } from './run/options.ts';

export default defineCommand({
  name: 'undo',
  what: 'Undo a change: of a runbook, a setting, a user, a password, keys or a restore.',
  details: [
    'It shows what it will undo, and asks. What somebody has changed since then stays as it is, and is named. The ' +
      'exit status is then 1.',
  ],
  arguments: [
    { name: 'ID', what: 'The change, as `rediscue history` lists it. Default: the newest one that can be undone.' },
  ],
  options: undoOptions,
  examples: [
    { command: 'rediscue undo', what: 'Undo the newest change. Run it again for the one before.' },
    { command: 'rediscue undo raise-memory-limit-1', what: 'Set the old limit again.' },
  ],
  tidiesUp: true,
  run: async (call, world) => (await import('../run/index.ts')).runUndo(call, world),
});
