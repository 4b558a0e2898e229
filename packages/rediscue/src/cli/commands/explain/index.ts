import { defineCommand } from '../../command.ts';
import { options } from './options.ts';

export default defineCommand({
  name: 'explain',
  what: 'Explain an error message or a log, or the code of a problem.',
  details: [
    'It says what the error means, its usual causes, and the command that tells them apart. It needs no project and ' +
      'no server, and contacts nothing. Passwords in the text are masked.',
    'Without an argument, it reads standard input. From a log of any size, it picks the error that matters most, and ' +
      'counts the others.',
    'It exits with 0 if it understood something, and with 1 if not.',
  ],
  arguments: [
    {
      name: 'TEXT',
      what: 'An error message, a log file, or a code from a report such as auth/password-missing.',
      many: true,
      isText: true,
      choices: async () => Object.keys((await import('../../../diagnose/judge/causes/catalogue.ts')).catalogue),
    },
  ],
  options,
  examples: [
    { command: "rediscue explain 'connect ECONNREFUSED 127.0.0.1:6379'", what: 'Explain an error.' },
    { command: 'docker logs web 2>&1 | rediscue explain', what: 'Find the errors in a log.' },
    { command: 'rediscue explain auth/password-missing', what: 'Explain one code.' },
    { command: 'rediscue explain --list', what: 'List all codes.' },
  ],
  // The causes take long to load, and an error message needs none of them.
  hasNoProject: true,
  run: async (call, world) =>
    (call.options.list ? null : await (await import('./run-text.ts')).runExplainText(call, world)) ??
    (await import('./run.ts')).runExplain(call, world),
});
