import { z } from 'zod';
import { redisCli } from '../by-hand.ts';
import { defineOperation, losesNothing } from '../operation.ts';
import { noteProgress, progressOn } from '../users/progress.ts';
import { saveUsersOf } from '../users/save.ts';

const Input = z.object({ server: z.string(), file: z.string(), by: z.enum(['ACL SAVE', 'CONFIG REWRITE']) });

/** Writes the users of a server into its file, so that they survive a restart. */
export const saveUsers = defineOperation('save-users', Input, {
  describe: ({ server, file, by }) => ({
    title: `Save the users of ${server} to ${file}`,
    changes: [],
    effect: 'safe',
    undo: `Save the old rights to ${file}`,
    commands: [redisCli(server, ...by.split(' '))],
    seconds: 1,
  }),
  loses: losesNothing,
  do: async ({ server }, tools) => {
    const at = await tools.server(server);
    const { changedAt = Date.now() } = progressOn(tools, server) ?? {};
    // Whoever undoes the run has to save the old rights, even if it stops here.
    noteProgress(tools, server, { changedAt, isSaved: true });
    const failure = await saveUsersOf(at, tools.folder);
    if (failure !== null) noteProgress(tools, server, { changedAt, isSaved: false });
    return { text: 'they survive a restart', failure };
  },
  // The step that gives the old rights back saves them, too.
  undo: async () => 'they are saved again when their rights change back',
});
