import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { plural } from '../../common/plural.ts';
import { backupErrors } from '../../data/backup/errors.ts';
import { explainInterruption } from '../../data/backup/explain-interruption.ts';
import { lossFailure } from '../../data/backup/restore/losses.ts';
import { deleteNames, namesIn, type RestoredName } from '../../data/backup/restore/restored-names.ts';
import { restoreKeys, type Selection } from '../../data/backup/restore/some-keys.ts';
import { keyPattern } from '../../redis/index.ts';
import { BackupSource, openBackup } from '../backup-source.ts';
import { typedTarget } from '../by-hand.ts';
import { defineOperation, type Result } from '../operation.ts';
import type { Tools } from '../tools.ts';
import { SafetyCopy, saveData } from './restore-server.ts';

const Input = z.object({
  source: BackupSource,
  /** The target, as reports name it. */
  name: z.string(),
  patterns: z.array(z.string()),
  databases: z.array(z.number()),
  prefix: z.string().nullable(),
  /** The database that they are written to; null: each key to its own. */
  into: z.number().nullable().default(null),
  overwrite: z.boolean(),
  keys: z.number(),
  /** The databases that these keys are in. */
  found: z.array(z.number()),
  /** Null: the current data is not saved. */
  safety: SafetyCopy.nullable(),
});
type Input = z.infer<typeof Input>;

/** Writes some keys of a backup to a running server. */
export const restoreKeysStep = defineOperation<typeof Input, { keptAs: string | null }>('restore-keys', Input, {
  describe: ({ source, name, keys, overwrite, safety }) => ({
    title:
      `Restore ${plural(keys, 'key')} of ${source.isRebuilt ? 'the copy' : `backup ${source.id}`} ` +
      `to ${typedTarget(name)}`,
    changes: [],
    effect: overwrite ? 'destructive' : 'safe',
    ...(safety === null ? {} : { saves: `a verified backup of the current data, in ${source.store}` }),
    undo:
      safety === null
        ? 'Delete the keys that were added, even if they were changed since'
        : 'Save the current data, delete the keys that were added, and restore the others as they were',
    commands: [],
    seconds: 2 + Math.round(keys / 20_000),
  }),
  save: async (input, tools) => {
    const { source, safety, name } = input;
    const { readable, manifest } = await openBackup(source, tools);
    const keptAs = safety === null ? null : await saveData(input, tools);
    const request = { ...tools, readable, manifest, selection: selectionOf(input), databases: new Set(input.found) };
    await writeFile(listIn(tools), '', { mode: 0o600 });
    await explainInterruption(tools.signal, `${name} is unchanged`, async () => {
      for await (const names of namesIn(request)) await appendFile(listIn(tools), names.map(lineOf).join(''));
    });
    return { keptAs };
  },
  do: async (input, tools, { keptAs }) => {
    const { source, name, overwrite } = input;
    const { readable, manifest } = await openBackup(source, tools);
    const onProgress = (done: number) =>
      tools.progress(`Restoring to ${name}: ${done} of ${plural(input.keys, 'key')}`);
    const selected = { readable, manifest, selection: selectionOf(input), databases: new Set(input.found) };
    const request = { ...selected, overwrite };
    const { keys, left, losses } = await explainInterruption(
      tools.signal,
      `${name} has only some of these keys`,
      async () => {
        const restored = await restoreKeys({ ...tools, ...request, onProgress });
        // A full cache deletes keys all the time: what counts is whether these are there.
        const sent = restored.keys + restored.left;
        const deleted = restored.evicted === 0 ? 0 : sent - (await countPresent({ ...tools, ...selected }));
        if (deleted > 0) throw backupErrors.memoryFull({ server: name, deleted });
        return restored;
      },
    );
    return {
      text: `${plural(keys, 'key')} restored`,
      data: { keys, left, losses, keptAs },
      failure: lossFailure(losses),
    };
  },
  check: async () => null,
  undo: async (input, tools, { keptAs }): Promise<string | Result> => {
    const { source, overwrite, safety } = input;
    // Applications may have written since the restore.
    const since = safety === null ? null : await saveData(input, tools);
    const names = (await readFile(listIn(tools), 'utf8')).split('\n').filter(Boolean).map(nameIn);
    const added = names.filter(({ isThere }) => !isThere);
    await deleteNames(added, tools.target, tools.signal);
    const saved = since === null ? '' : `. The data from before this undo is in backup ${since}`;
    const text = `${plural(added.length, 'key')} deleted again`;
    const replaced = names.filter(({ isThere }) => isThere);
    if (!overwrite || replaced.length === 0) return text + saved;
    if (keptAs === null) return { text, failure: `the old values of ${plural(replaced.length, 'key')} were not saved` };
    const { readable, manifest } = await openBackup({ ...source, id: keptAs, isRebuilt: false }, tools);
    let restored = 0;
    for (const [db, some] of Map.groupBy(replaced, (each) => each.db)) {
      const wanted = new Set(some.map(({ key }) => key.toString('latin1')));
      const pattern = { matches: (key: Buffer) => wanted.has(key.toString('latin1')), prefix: Buffer.alloc(0) };
      const selection: Selection = { patterns: [pattern], databases: [db], prefix: null, into: null };
      const request = { readable, manifest, selection, databases: new Set([db]), overwrite: true };
      restored += (await restoreKeys({ ...tools, ...request, onProgress: () => undefined })).keys;
    }
    const left = replaced.length - restored;
    return {
      text: `${text}, and ${restored} restored as they were${saved}`,
      failure: left === 0 ? null : `${plural(left, 'key')} not restored: the old value has expired, or was not saved`,
    };
  },
});

const selectionOf = ({ patterns, databases, prefix, into }: Input): Selection => ({
  patterns: patterns.map(keyPattern),
  databases,
  prefix: prefix === null ? null : Buffer.from(prefix),
  into,
});

/** How many of the selected keys the server has. */
async function countPresent(request: Parameters<typeof namesIn>[0]): Promise<number> {
  let present = 0;
  for await (const names of namesIn(request)) present += names.filter(({ isThere }) => isThere).length;
  return present;
}

/** The names of all keys that the step writes. */
const listIn = ({ folder }: Tools): string => join(folder, 'restored-keys.jsonl');
const lineOf = ({ db, key, isThere }: RestoredName): string =>
  `${JSON.stringify([db, key.toString('base64'), isThere])}\n`;

function nameIn(line: string): RestoredName {
  const [db, key, isThere] = JSON.parse(line) as [number, string, boolean];
  return { db, key: Buffer.from(key, 'base64'), isThere };
}
