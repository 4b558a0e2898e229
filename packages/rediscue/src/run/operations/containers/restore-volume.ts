import { posix } from 'node:path';
import { z } from 'zod';
import { extractShard } from '../../../data/backup/format/shard-content.ts';
import { DataNames, namesOf, replaceData } from '../../../data/backup/restore/data-folder.ts';
import { draftIn } from '../../../data/backup/restore/draft.ts';
import { runErrors } from '../../contract/errors.ts';
import { BackupSource, dataName, keysIn } from '../../keys/backup-source.ts';
import { openData } from '../../keys/point-in-time.ts';
import { defineOperation } from '../../plan/operation.ts';
import { newCopyFolder } from '../../restart/copies.ts';
import {
  copyData,
  NamedContainer,
  namesIn,
  nothingBackText,
  putBackIn,
  replaceIn,
  whyNotBack,
} from '../../runners/containers/volume.ts';

const Input = z.object({
  source: BackupSource,
  container: NamedContainer,
  folder: z.string(),
  names: DataNames,
  /** Below the data folder: `before-restore-2026-12-21T10-31-07Z`. */
  keptIn: z.string(),
  keys: z.number(),
});

/** Puts the data of a backup into the volume of a stopped container, which keeps its own users and configuration. */
export const restoreVolume = defineOperation<typeof Input, { kept: string[] }>('restore-volume', Input, {
  describe: ({ source, container, folder, keptIn, keys }) => ({
    title: `Restore ${dataName(source)} into ${folder} of ${container.name}`,
    changes: [{ what: 'data', from: null, to: keysIn(source, keys) }],
    effect: 'safe',
    saves: `the existing data, in ${posix.join(folder, keptIn)}`,
    undo: 'Put the old data back',
    commands: [],
    seconds: 4 + Math.round(keys / 200_000),
  }),
  // Both ways, the files that it replaces are kept.
  loses: () => ({ keys: 'own-copy' }),
  save: async (input, { signal }) => ({ kept: await namesIn(input, namesOf(input.names), signal) }),
  do: async (input, tools, { kept }, isResumed) => {
    const { source, container, folder, names, keptIn } = input;
    tools.progress(`Restoring ${source.id}`);
    await using opened = await openData(source, tools);
    const [shard, ...others] = opened.manifest.shards;
    if (shard === undefined || others.length > 0)
      throw runErrors.notPossible({
        why: `${source.id} is of a cluster, and ${container.name} is one server`,
        instead: null,
      });
    const write = async (copy: string) => {
      const file = draftIn(copy);
      await extractShard(opened.readable, shard, file, tools.signal);
      await replaceData(copy, { file, rdbVersion: shard.rdbVersion }, names, new Date(), []);
    };
    // The server may have run on these files since the interruption.
    const since = isResumed ? newCopyFolder(tools.folder, 'before-resume') : null;
    if (since !== null) await copyData(input, since, tools.signal);
    await replaceIn(input, { keptIn, kept }, write, tools);
    const copy = since === null ? '' : `. The files from after the interruption are in ${since}`;
    return `The data of ${opened.manifest.id} is in ${folder} of ${container.name}${copy}`;
  },
  check: async () => null,
  objection: whyNotBack,
  undo: async (input, { signal }, { kept }) => {
    const to = await putBackIn(input, { keptIn: input.keptIn, kept }, signal);
    if (to === null) return nothingBackText(input);
    return `The old data is back in ${input.container.name}. The restored data, with any newer writes, is in ${to}`;
  },
});
