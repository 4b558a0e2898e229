import { defineCommand } from '../../command.ts';
import { logsOptions } from '../../stack/options.ts';

export default defineCommand({
  name: 'logs',
  what: 'Show the logs of all servers, in one list.',
  details: [
    'In the local stack, it has the failovers, crashes and restarts that the supervisor saw. ' +
      'It also works after a stop.',
    'With --target, it shows the starts, stops and problems in the logs that can be read on this machine, and where ' +
      'each log is. NAME is then an address.',
    '`rediscue logs search` searches the logs of all watched servers and your apps.',
  ],
  arguments: [
    { name: 'NAME', what: 'Only this server, such as node-1, sentinel or supervisor. Default: all.', many: true },
  ],
  options: logsOptions,
  examples: [
    { command: 'rediscue logs --follow', what: 'Show the last lines, and new ones until Ctrl-C.' },
    { command: 'rediscue logs node-1 --since 10m', what: 'Show what node-1 wrote in the last 10 minutes.' },
  ],
  tidiesUp: true,
  printsData: true,
  run: async (call, world) =>
    call.options.target === undefined
      ? (await import('../../stack/index.ts')).runLogs(call, world)
      : (await import('../../any-redis/index.ts')).runTargetLogs(call, world),
});
