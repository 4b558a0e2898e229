import { defineCommand } from '../../command.ts';
import { silenceOptions } from './options.ts';

export default defineCommand({
  name: 'silence',
  what: 'Stop some alerts for a while. `rediscue pause` stops all.',
  details: [
    'An alert has to match everything that you name; `*` stands for any text. ' +
      '`rediscue watch` still records it. Without a name, you see what is silenced now. ' +
      'Permanent silences are set under `watch.silences` in rediscue.yaml.',
  ],
  arguments: [],
  options: silenceOptions,
  examples: [
    { command: 'rediscue silence', what: 'Show what is silenced.' },
    {
      command: 'rediscue silence --rule memory-near-limit --group cache --for 2d',
      what: 'Silence one rule for one group.',
    },
  ],
  run: async (call, world) => (await import('./run.ts')).runSilence(call, world),
});
