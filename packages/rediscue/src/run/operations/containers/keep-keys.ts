import { rm } from 'node:fs/promises';
import { basename, dirname, relative } from 'node:path';
import { z } from 'zod';
import { loginOptions } from '../../by-hand.ts';
import { runErrors } from '../../errors.ts';
import { isOfServer } from '../../guard/reading.ts';
import { restoreCommand } from '../../guard/restore-command.ts';
import { defineOperation, losesNothing } from '../../operation.ts';
import { readRun } from '../../records.ts';
import { newCopyFolder } from '../../restart/copies.ts';
import { copyLog, copySnapshot } from '../../restart/files.ts';
import { placeOf } from '../../restart/keep.ts';
import type { Tools } from '../../tools.ts';
import { NamedContainer } from './volume.ts';

const Input = z.object({
  server: z.string(),
  container: NamedContainer,
  mayDelete: z.boolean(),
});
type Input = z.infer<typeof Input>;

/** A stopped server may have been promoted. If it starts as a replica, its primary's keys replace its own. */
export const keepKeys = defineOperation('keep-keys', Input, {
  describe: ({ container }) => ({
    title: `Copy the data of ${container.name}, which starts as a replica`,
    changes: [],
    effect: 'safe',
    undo: 'Nothing: the copy stays',
    commands: [],
    seconds: 2,
  }),
  loses: losesNothing,
  do: async (input, tools) => {
    const { server, container, mayDelete } = input;
    const { folder, project } = tools;
    const to = newCopyFolder(folder, 'own-keys');
    let copy: string;
    try {
      copy = await copyFiles(input, to, tools);
    } catch (error) {
      await rm(to, { recursive: true, force: true });
      if (tools.signal.aborted || !isOfServer(error)) throw error;
      const why = `its data can't be copied: ${(error as Error).message.replace(/\.$/, '')}`;
      if (mayDelete || tools.acceptsDataLoss) return `There is no copy, because ${why}`;
      throw runErrors.notPossible({
        why:
          `${container.name} may have been a primary, and ${why}. ` +
          `To start it without a copy: rediscue run resume ${basename(folder)} --accept-data-loss`,
        instead: null,
      });
    }
    const text = `The copy is in ${relative(project, to)}`;
    const { named } = readRun(dirname(folder), basename(folder));
    const { restore } = await restoreCommand(relative(project, copy), { server, by: 'stopping' }, null, named, tools);
    return { text, data: { server, restore, login: loginOptions(server, tools.target) } };
  },
  undo: async (_, { folder, project }) =>
    `Its earlier keys aren't put back. Copies stay in ${relative(project, folder)}`,
});

/** Returns the copy of the file that its start loads. */
async function copyFiles({ server, container }: Input, to: string, tools: Tools): Promise<string> {
  const place = await placeOf({ server, container }, tools);
  if (place === null) throw runErrors.notPossible({ why: "its data folder isn't known", instead: null });
  const [snapshot, log] = [await copySnapshot(place, to), await copyLog(place, to)];
  const copy = place.names.usesLog === false ? (snapshot ?? log) : (log ?? snapshot);
  // A start script may keep them elsewhere.
  if (copy === null) throw runErrors.notPossible({ why: `no data files were found in ${place.folder}`, instead: null });
  return copy;
}
