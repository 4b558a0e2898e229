import { z } from 'zod';
import { isRediscueError, RediscueError } from '../../common/errors/errors.ts';
import { bytes } from '../../common/text/bytes.ts';
import { plural } from '../../common/text/plural.ts';
import { quoted } from '../../common/text/quoted.ts';
import { assertLogTakes } from '../../data/backup/sources/server-disk.ts';
import { fullDisk } from '../../data/backup/stores/no-room.ts';
import { lostRulesText } from '../../data/compaction-rules.ts';
import { writeNotes } from '../../data/keys/change/delete-notes.ts';
import { type DeleteResult, deleteKeys, grouped, keysErrors, restoreKeys } from '../../data/keys/index.ts';
import { encodeCommands } from '../../redis/index.ts';
import { runErrors } from '../contract/errors.ts';
import { evictionFor } from '../harms/harms.ts';
import { Copy, filesOf, newCopy, savedBytes } from '../keys/copies.ts';
import { foreseeRefusedUndo } from '../keys/may-restore.ts';
import { withPrimaries } from '../keys/primaries.ts';
import { restoreSaved } from '../keys/restore-saved.ts';
import { defineOperation } from '../plan/operation.ts';

const Input = z.object({
  pattern: z.string(),
  database: z.number(),
  /** When the plan was made. */
  keys: z.number(),
  bytes: z.number(),
  /** Where the deleted keys are saved. Null: they are lost. */
  copy: Copy.nullable(),
  /** They are an intruder's: a server that refuses their undo doesn't stop the run. */
  areHarmful: z.literal(true).exactOptional(),
});

/** What it reports. */
export type DeletedKeys = DeleteResult & { isSaved: boolean };

/** Deletes all keys that match a pattern, on every primary of the target. */
export const deleteKeysStep = defineOperation('delete-keys', Input, {
  describe: ({ pattern, database, keys, bytes: size, copy }) => ({
    title: `Delete ${plural(keys, 'key')} like ${pattern}`,
    changes: [{ what: `keys like ${pattern} in database ${database}`, from: grouped(keys), to: 'none' }],
    effect: 'destructive',
    ...(copy !== null && { saves: `the deleted keys, about ${bytes(size)}` }),
    undo: copy === null ? null : 'Restore the deleted keys with their expiry',
    commands: [`rediscue keys delete ${quoted(pattern)}${copy === null ? ' --no-keep' : ''}`],
    // On a server that others use.
    seconds: Math.ceil(keys / 3000),
  }),
  writesKeys: true,
  loses: ({ copy }, way) => {
    // An undo replaces no key, and needs the waiver to evict one.
    if (way === 'undo') return { keys: 'on-request' };
    return copy === null ? { keys: 'on-request', gone: 'the deleted keys' } : { keys: 'own-copy' };
  },
  foresee: async ({ pattern, database, bytes: size, copy, areHarmful }, tools, way) => {
    if (copy === null) return [];
    if (way === 'do') {
      const harms = await foreseeRefusedUndo(pattern, database, tools);
      return areHarmful ? harms.map((harm) => ({ ...harm, unless: null })) : harms;
    }
    const why = tools.acceptsDataLoss ? null : await evictionFor(size, tools);
    return why === null ? [] : [{ why, unless: 'If you can lose these keys, add --accept-data-loss.' }];
  },
  do: async ({ pattern, database, keys, copy }, tools) => {
    const total: DeleteResult = { deleted: 0, tooBig: 0, failed: 0, firstFailure: null };
    const select = encodeCommands([['SELECT', String(database)]]);
    await using file = copy === null ? null : await newCopy(copy, tools, select);
    const isSaved = () => file?.isEmpty === false;
    // A step that is continued saves to a file of its own.
    const savedIn = async (): Promise<string[]> => (copy === null ? [] : filesOf(copy, tools));
    let sofar = 0;
    const onProgress = (count: number) => {
      sofar = count;
      tools.progress(`deleting ${pattern}: ${grouped(total.deleted + sofar)} of ${grouped(keys)} keys`);
    };
    try {
      await withPrimaries(tools.target, database, tools.signal, async (servers) => {
        for (const { server } of servers) {
          const done = await deleteKeys(server, pattern, file?.add ?? null, tools.signal, onProgress, file?.setUnused);
          total.deleted += done.deleted;
          total.tooBig += done.tooBig;
          for (const count of ['withoutRules', 'changing', 'unguarded'] as const)
            if (done[count]) total[count] = (total[count] ?? 0) + done[count];
          total.failed += done.failed;
          total.firstFailure ??= done.firstFailure;
          sofar = 0;
        }
      });
    } catch (error) {
      const saved = isSaved() ? `, and saved in ${(await savedIn()).join(' and ')}` : '';
      const done = `${plural(total.deleted + sofar, 'key')} deleted${saved}`;
      if (tools.signal.aborted) throw keysErrors.interrupted({ done }, { cause: error });
      if (!isRediscueError(error) || total.deleted + sofar === 0) throw error;
      const hint = fullDisk(error) === null ? error.hint : 'Free some space before you continue or undo it.';
      throw new RediscueError(error.code, error.exit, `${error.message}. Before that: ${done}`, hint, { cause: error });
    }
    const { deleted, tooBig, failed, firstFailure } = total;
    const files = await savedIn();
    const text =
      `${plural(deleted, 'key')} deleted` +
      (files.length > 1 ? `. The deleted keys are in ${files.join(' and ')}` : '') +
      writeNotes(total, '--set save=no')
        .map((note) => `. ${note}`)
        .join('') +
      (total.withoutRules ? `. ${lostRulesText(total.withoutRules)}` : '') +
      (tooBig === 0
        ? ''
        : `. ${plural(tooBig, 'key')} over 1 MiB stayed, as a copy would block Redis: see --set save=no`);
    const refused = failed === 0 ? '' : `. The server refused ${plural(failed, 'command')}: ${firstFailure}`;
    const failure = failed > 0 || total.changing || tooBig > 0 ? `${text}${refused}` : null;
    return { text, failure, data: { ...total, isSaved: isSaved() } satisfies DeletedKeys };
  },
  // Keys that match may have been written since.
  check: async () => null,
  undo: async ({ database, copy }, tools) => {
    if (copy === null) throw runErrors.notPossible({ why: "the deleted keys weren't saved", instead: null });
    if (!tools.acceptsDataLoss) await assertLogTakes(await savedBytes(copy, tools), tools.target, tools.signal);
    return restoreSaved(copy, database, restoreKeys, tools);
  },
});
