import { defineCommand } from '../../command.ts';
import { endOptions, namesAlerts } from './options.ts';
import resume from './resume.ts';

export default defineCommand({
  name: 'pause end',
  what: resume.what,
  details: [
    ...resume.details,
    'Alerts that you stopped by name, as with --rule, stay silent until you name them here.',
  ],
  arguments: resume.arguments,
  options: endOptions,
  examples: [
    { command: 'rediscue pause end', what: 'End all pauses.' },
    { command: 'rediscue pause end --rule memory-near-limit', what: 'Send the alerts of this rule again.' },
  ],
  run: async (call, world) =>
    namesAlerts(call)
      ? (await import('../silence/run.ts')).runEndMatching(call, world)
      : (await import('./run.ts')).runResume(call, world),
});
