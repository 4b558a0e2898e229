import { dirname } from 'node:path';
import { z } from 'zod';
import { isRediscueError, RediscueError } from '../../common/errors/errors.ts';
import { plural } from '../../common/text/plural.ts';
import { backupErrors } from '../../data/backup/errors.ts';
import { explainInterruption } from '../../data/backup/explain-interruption.ts';
import { keysLost, lossFailure } from '../../data/backup/restore/losses.ts';
import type { LateWrites } from '../../data/backup/restore/overwriter.ts';
import { listNames } from '../../data/backup/restore/restored-names.ts';
import { restoreKeys, type Selection } from '../../data/backup/restore/some-keys.ts';
import { withHint } from '../../data/backup/stores/no-room.ts';
import { keysErrors } from '../../data/keys/index.ts';
import { ConnectionLost, keyPattern } from '../../redis/index.ts';
import { runsOf } from '../journal/records.ts';
import { BackupSource, openBackup } from '../keys/backup-source.ts';
import {
  lateWritesFailure,
  lateWritesNotes,
  openLateWrites,
  reportLateWrites,
  settleLateWrites,
} from '../keys/late-writes.ts';
import { RestoredKeys } from '../keys/restored.ts';
import { announceIn, saveAgain, saveForUndo } from '../keys/safety-copies.ts';
import { defineOperation } from '../plan/operation.ts';
import { typedTarget } from '../servers/by-hand.ts';
import type { Tools } from '../servers/tools.ts';
import { SafetyCopy } from './restore-server.ts';
import { undoRestore } from './undo-restore.ts';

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
        ? 'Delete the keys that were added, unless they were changed since'
        : 'Save the current data, delete the keys that were added, and restore the others as they were',
    commands: [],
    seconds: 2 + Math.round(keys / 20_000),
  }),
  writesKeys: true,
  loses: ({ safety, overwrite }, way) => {
    if (way === 'do' && !overwrite) return { keys: 'stay' };
    if (safety === null) return { keys: 'on-request', ...(way === 'do' && { gone: 'the overwritten values' }) };
    return { keys: 'own-copy' };
  },
  save: async (input, tools) => {
    const { source, safety, name } = input;
    const { readable, manifest } = await openBackup(source, tools);
    const keptAs = safety === null ? null : await saveForUndo(input, 'some', tools);
    const request = { ...tools, readable, manifest, selection: selectionOf(input), databases: new Set(input.found) };
    const list = new RestoredKeys(tools.folder);
    await list.begin();
    await explainInterruption(tools.signal, `${name} is unchanged`, () =>
      listNames(request, (names) => list.plan(names)),
    );
    return { keptAs };
  },
  do: async (input, tools, { keptAs }, isResumed) => {
    const { source, name, overwrite } = input;
    const { readable, manifest } = await openBackup(source, tools);
    const onProgress = (done: number) =>
      tools.progress(`Restoring to ${name}: ${done} of ${plural(input.keys, 'key')}`);
    const selected = { readable, manifest, selection: selectionOf(input), databases: new Set(input.found) };
    const explained = <T>(late: LateWrites | null, work: () => Promise<T>): Promise<T> =>
      explainInterruption(tools.signal, `${name} has only some of these keys`, work).catch(async (error: unknown) => {
        throw await withCopies(
          error instanceof ConnectionLost ? cutOff(name, error, tools) : error,
          keptAs,
          late,
          tools,
        );
      });
    // The app may have written for hours.
    const copy = isResumed && keptAs !== null ? await saveAgain(input, 'some', tools) : keptAs;
    await using late =
      overwrite && keptAs !== null
        ? await explained(null, () => openLateWrites('do', keptAs, { ...input, ...selected }, tools, copy ?? keptAs))
        : null;
    await using _ = await announceIn(source, tools);
    const request = { ...selected, overwrite, late };
    const list = new RestoredKeys(tools.folder);
    const { keys, left, losses } = await explained(late, async () => {
      const restored = await restoreKeys({
        ...tools,
        ...request,
        onProgress,
        onKeys: (event, some) => list.note(event, some),
      });
      // A full cache deletes keys all the time: what counts is whether these are there.
      const deleted =
        restored.evicted === 0 ? 0 : await countGone(keysLost(restored.losses), { ...tools, ...selected });
      if (deleted > 0) throw backupErrors.memoryFull({ server: name, deleted });
      return restored;
    });
    const lateWrites = await settleLateWrites('do', { id: copy, late }, input, tools);
    const notes = lateWritesNotes(lateWrites);
    const saved = notes.length === 0 ? [] : [`The old data is in backup ${keptAs}`, ...notes];
    return {
      text: [`${plural(keys, 'key')} restored`, ...saved].join('. '),
      data: {
        keys,
        left,
        losses,
        keptAs,
        ...((notes.length > 0 || lateWrites.unreplaced) && { lateWrites: { ...lateWrites } }),
      },
      failure: [lossFailure(losses), lateWritesFailure(lateWrites)].filter(Boolean).join('. ') || null,
    };
  },
  check: async () => null,
  undo: (input, tools, { keptAs }) => undoRestore({ ...input, selection: selectionOf(input), keptAs }, tools),
});

/** With a temporary journal, `resume` and `undo` would mean another run. */
const cutOff = (server: string, cause: ConnectionLost, { folder, project }: Tools): RediscueError =>
  withHint(
    keysErrors.cut({ server, why: cause.message }, { cause }),
    dirname(folder) === runsOf(project)
      ? 'Some keys may be restored. Continue with `rediscue run resume`, or go back with `rediscue undo`.'
      : 'Some keys may be restored. Run this command again.',
  );

/** A restore that stops halfway says where the replaced values are. */
async function withCopies(
  error: unknown,
  keptAs: string | null,
  late: LateWrites | null,
  tools: Tools,
): Promise<unknown> {
  if (keptAs === null || !isRediscueError(error)) return error;
  const notes = lateWritesNotes(await reportLateWrites('do', late, tools));
  const message = [error.message.replace(/\.$/, ''), `The old data is in backup ${keptAs}`, ...notes].join('. ');
  return new RediscueError(error.code, error.exit, message, error.hint, { cause: error.cause });
}

const selectionOf = ({ patterns, databases, prefix, into }: Input): Selection => ({
  patterns: patterns.map(keyPattern),
  databases,
  prefix: prefix === null ? null : Buffer.from(prefix),
  into,
});

/** How many of the selected keys the server lacks, apart from those that it can't store. Expired ones aren't listed. */
async function countGone(lost: number, request: Parameters<typeof listNames>[0]): Promise<number> {
  let absent = 0;
  await listNames(request, (names) => {
    absent += names.filter(({ isThere }) => !isThere).length;
  });
  return absent - lost;
}
