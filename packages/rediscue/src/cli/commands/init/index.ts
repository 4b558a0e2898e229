import { defineCommand } from '../../command.ts';
import { options } from './options.ts';

export default defineCommand({
  name: 'init',
  what: 'Find the Redis servers that your project uses, and write them to rediscue.yaml.',
  details: [
    'It only reads files, and connects to nothing. It writes no passwords: `passwordEnv` and `urlEnv` name the ' +
      'variable that has them. Editors with YAML schema support offer all other settings, and check the file.',
    "You don't need a rediscue.yaml: without one, Rediscue finds the servers in your project's files each time. " +
      'Targets in rediscue.yaml override those files, so keep them up to date or leave them out.',
  ],
  arguments: [],
  options,
  examples: [
    { command: 'rediscue init', what: 'Write rediscue.yaml for this project.' },
    { command: 'rediscue init --dry-run', what: 'Only show what it would write.' },
    { command: 'rediscue init --dir ./shop --force', what: 'Overwrite the one in another folder.' },
  ],
  run: async (call, world) => (await import('./run.ts')).runInit(call, world),
});
