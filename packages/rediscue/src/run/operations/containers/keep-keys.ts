import { rm } from 'node:fs/promises';
import { basename, dirname, relative } from 'node:path';
import { z } from 'zod';
import { runErrors } from '../../errors.ts';
import { isOfServer } from '../../guard/reading.ts';
import { restoreCommand } from '../../guard/restore-command.ts';
import { defineOperation, losesNothing } from '../../operation.ts';
import { readRun } from '../../records.ts';
import { letExpire, newCopyFolder } from '../../restart/copies.ts';
import { copyLog, copySnapshot } from '../../restart/files.ts';
import { placeOf } from '../../restart/keep.ts';
import type { Tools } from '../../tools.ts';
import { NamedContainer } from './volume.ts';

const Input = z.object({
  server: z.string(),
  container: NamedContainer,
  /** Its log says so. */
  wasReplica: z.boolean(),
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
    const { server, container, wasReplica, mayDelete } = input;
    const { folder, project } = tools;
    const to = newCopyFolder(folder, 'own-keys');
    let copy: string | null;
    try {
      copy = await copyFiles(input, to, tools);
    } catch (error) {
      await rm(to, { recursive: true, force: true });
      if (tools.signal.aborted || !isOfServer(error)) throw error;
      const why = `its data can't be copied: ${(error as Error).message.replace(/\.$/, '')}`;
      if (wasReplica || mayDelete || tools.acceptsDataLoss) return `There is no copy, because ${why}`;
      throw runErrors.notPossible({
        why:
          `${container.name} may have been a primary, and ${why}. ` +
          `To start it without a copy: rediscue run resume ${basename(folder)} --accept-data-loss`,
        instead: null,
      });
    }
    if (copy === null || wasReplica) letExpire(to);
    if (copy === null) return 'No data files were found';
    const text = `The copy is in ${relative(project, to)}`;
    if (wasReplica) return text;
    const { named } = readRun(dirname(folder), basename(folder));
    const { restore } = await restoreCommand(relative(project, copy), { server, by: 'stopping' }, null, named, tools);
    return { text, data: { server, restore } };
  },
  undo: async (_, { folder, project }) =>
    `Its earlier keys aren't put back. Copies stay in ${relative(project, folder)}`,
});

/** Returns the copy of the file that its start loads; null if it has none. */
async function copyFiles({ server, container }: Input, to: string, tools: Tools): Promise<string | null> {
  const place = await placeOf({ server, container }, tools);
  if (place === null) throw runErrors.notPossible({ why: "its data folder isn't known", instead: null });
  const [snapshot, log] = [await copySnapshot(place, to), await copyLog(place, to)];
  return place.names.usesLog === false ? (snapshot ?? log) : (log ?? snapshot);
}
