import { defineCommand } from '../../command.ts';
import { resumeOptions } from './options.ts';

export default defineCommand({
  name: 'resume',
  what: 'End a pause early.',
  details: ['Problems that exist now are reported right away.'],
  arguments: [{ name: 'TARGET', isFilter: true, what: 'Only end the pause of this target. Default: all pauses.' }],
  options: resumeOptions,
  examples: [{ command: 'rediscue resume', what: 'End all pauses.' }],
  run: async (call, world) => (await import('./run.ts')).runResume(call, world),
});
