import { defineCommand } from '../../command.ts';
import resume from './resume.ts';

export default defineCommand({
  ...resume,
  name: 'pause end',
  what: 'End a pause early, as `rediscue resume` does.',
  details: [
    ...resume.details,
    'Alerts that you stopped by name, as with --rule, stay silent until `rediscue silence end`.',
  ],
  examples: [{ command: 'rediscue pause end', what: 'End all pauses.' }],
});
