import { defineCommand } from '../command.ts';
import { cliOptions } from '../stack/options.ts';

export default defineCommand({
  name: 'cli',
  what: 'Open redis-cli on the current primary.',
  details: [
    "In the local stack, you have the rights of your app: you can't empty the server or change its settings. Use " +
      '--admin for that.',
    'With --target, it connects to any Redis, and --admin uses REDIS_ADMIN_URL. redis-cli gets the password in its ' +
      "environment. Without a stack, a shell in a terminal opens on this project's Redis, but a command needs " +
      '--target.',
    'Everything after the options of `rediscue cli` is passed on to redis-cli. The exit status is 1 if Redis refuses ' +
      'the command.',
  ],
  arguments: [{ name: 'COMMAND', what: 'Run only this command, instead of opening a shell.', many: true }],
  options: cliOptions,
  examples: [
    { command: 'rediscue cli', what: 'Open a shell.' },
    { command: 'rediscue cli GET session:42', what: 'Run one command.' },
    { command: 'rediscue cli --target cache DBSIZE', what: 'Run it on `cache` of rediscue.yaml.' },
    { command: 'rediscue cli --admin CONFIG GET maxmemory', what: 'Run a command that your app may not run.' },
    { command: "rediscue cli --scan --pattern 'session:*'", what: 'Use an option of redis-cli.' },
  ],
  runsProgram: 'with-its-options',
  run: async (call, world) => (await import('../stack/index.ts')).runCli(call, world),
});
