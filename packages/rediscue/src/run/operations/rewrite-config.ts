import { z } from 'zod';
import { redisCli } from '../by-hand.ts';
import { nopassAhead, saveSettings } from '../guard/saving.ts';
import { defineOperation, losesNothing } from '../operation.ts';
import { shown } from '../settings/kinds.ts';

/** `from`: what the file of the server says now. The server runs with `to` already. */
const Setting = z.object({ name: z.string(), from: z.string(), to: z.string() });
const Input = z.object({ server: z.string(), settings: z.array(Setting).min(1) });

/** Lets a server write the settings that it runs with into its configuration file. */
export const rewriteConfig = defineOperation('rewrite-config', Input, {
  describe: ({ server, settings }) => ({
    title: `Save the settings of ${server} in its file`,
    changes: settings.map(({ name, from, to }) => ({
      what: `${name} in the file`,
      from: shown(name, from),
      to: shown(name, to),
    })),
    effect: 'safe',
    undo: null,
    commands: [redisCli(server, 'CONFIG', 'REWRITE')],
    seconds: 1,
  }),
  loses: losesNothing,
  foresee: async ({ server }, tools, way) => (way === 'do' ? nopassAhead(await tools.server(server)) : []),
  do: async ({ server }, tools) => {
    const { text, unsaved = null } = await saveSettings(await tools.server(server));
    return {
      text: text === '' ? 'a restart keeps them, unless the start command sets them too' : `they are set${text}`,
      unsaved,
    };
  },
});
