import { defineCommand } from '../../command.ts';
import { resumeOptions } from './options.ts';

export default defineCommand({
  name: 'run resume',
  what: 'Continue a run that was interrupted or has failed.',
  details: ['It first checks whether the interrupted step took effect. Steps that are done are not repeated.'],
  arguments: [{ name: 'ID', what: 'The run, such as raise-memory-limit-1. Default: the last one.' }],
  options: resumeOptions,
  examples: [{ command: 'rediscue run resume raise-memory-limit-1', what: 'Do the steps that are left.' }],
  tidiesUp: true,
  run: async (call, world) => (await import('../../run/index.ts')).runResume(call, world),
});
