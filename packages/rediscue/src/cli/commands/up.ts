import { defineCommand } from '../command.ts';
import { upOptions } from '../stack/options.ts';

export default defineCommand({
  name: 'up',
  what: 'Start a local Redis that restarts and fails over by itself.',
  details: [
    'By default it starts a primary, two replicas and three Sentinels, with passwords and persistence. Change ' +
      'this under `stack:` in rediscue.yaml. All files are in the folder .rediscue.',
    'A supervisor process restarts servers that crash, and replaces a primary that died or hangs. You can run ' +
      '`rediscue up` again at any time: it only repairs what is missing.',
    'It stays open and shows events. Ctrl-C stops Redis and keeps your data. If Redis was already running, ' +
      'Ctrl-C leaves it running.',
  ],
  arguments: [],
  options: upOptions,
  examples: [
    { command: 'rediscue up', what: 'Run Redis until Ctrl-C.' },
    { command: 'rediscue up --detach', what: 'Run Redis in the background, until `rediscue down`.' },
    { command: 'rediscue up --dry-run --topology standalone --port 7000', what: 'Only show what it would start.' },
  ],
  tidiesUp: true,
  endsWithTerminal: true,
  run: async (call, world) => (await import('../stack/index.ts')).runUp(call, world),
});
