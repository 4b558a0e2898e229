import { defineCommand } from '../../command.ts';
import { endOptions, namesAlerts } from './options.ts';

export default defineCommand({
  name: 'pause end',
  what: 'End a pause early.',
  details: [
    'Problems that exist now are reported right away.',
    'Alerts that you stopped by name, as with --rule, stay silent until you name them here.',
  ],
  arguments: [{ name: 'TARGET', isFilter: true, what: 'Only end the pause of this target. Default: all pauses.' }],
  options: endOptions,
  examples: [
    { command: 'rediscue pause end', what: 'End all pauses.' },
    { command: 'rediscue pause end --rule memory-near-limit', what: 'Send the alerts of this rule again.' },
  ],
  run: async (call, world) =>
    namesAlerts(call)
      ? (await import('../silence/run.ts')).runEndMatching(call, world)
      : (await import('./run.ts')).runEndPause(call, world),
});
