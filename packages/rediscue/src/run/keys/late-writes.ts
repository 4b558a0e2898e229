import { isRediscueError } from '../../common/errors.ts';
import { plural } from '../../common/plural.ts';
import { withHint } from '../../data/backup/no-room.ts';
import type { LateWrites } from '../../data/backup/restore/overwriter.ts';
import { mayWrite, type Selection } from '../../data/backup/restore/some-keys.ts';
import type { KeyCommand } from '../../data/backup/restore/take-back.ts';
import { indexValues } from '../../data/backup/restore/value-index.ts';
import { keysErrors } from '../../data/keys/index.ts';
import { nameOf, readCommands } from '../../data/keys/load/commands.ts';
import { type BackupSource, openBackup } from '../backup-source.ts';
import type { Tools } from '../tools.ts';
import { type Copy, filesOf, newCopy, savedIn } from './copies.ts';
import { idOf, RestoredKeys } from './restored.ts';

type Way = 'do' | 'undo';

const copies: Record<Way | 'again', Copy> = {
  again: { file: 'writes-to-restored-keys.resp', in: 'run' },
  do: { file: 'late-writes.resp', in: 'run' },
  undo: { file: 'late-writes-of-undo.resp', in: 'run' },
};

interface Restore {
  source: BackupSource;
  selection: Selection;
  /** The databases that it writes to. */
  found: readonly number[];
}

/** A file in the run's folder for the values that a restore of keys replaces, and that backup `id` lacks. */
export async function openLateWrites(
  way: Way,
  id: string,
  { source, selection, found }: Restore,
  tools: Tools,
): Promise<LateWrites & AsyncDisposable> {
  const saved = await openBackup({ ...source, id, isRebuilt: false }, tools);
  const backup = await indexValues(
    { ...saved, signal: tools.signal },
    ({ db, key }) => found.includes(db) && mayWrite(selection, key),
  );
  // Each attempt of an undo has a backup of its own.
  const kept = new Set(way === 'do' ? (await readLateWrites(tools)).keys() : []);
  const sentKeys = way === 'do' ? await new RestoredKeys(tools.folder).sent() : [];
  const sent = new Set(sentKeys.splice(0).map(idOf));
  const file = await newCopy(copies[way], tools, Buffer.alloc(0));
  const again = sent.size === 0 ? null : await newCopy(copies.again, tools, Buffer.alloc(0));
  // The nodes of a cluster are written at the same time.
  let writing = Promise.resolve();
  return {
    backup,
    uncompared: 0,
    earlier: (name) => {
      const id = idOf(name);
      return { isSaved: kept.has(id), isSent: sent.has(id) };
    },
    keep: (commands, isRewritten) => {
      writing = writing.then(() => (isRewritten && again ? again : file).add(commands));
      return writing;
    },
    [Symbol.asyncDispose]: async () => {
      await writing.catch(() => undefined);
      for (const each of [file, again]) await each?.[Symbol.asyncDispose]();
    },
  };
}

/** By `idOf`, the commands that bring keys back as they were right before the restore replaced them. */
export const readLateWrites = (tools: Tools): Promise<Map<string, KeyCommand>> =>
  newestCommands(tools).catch((error: unknown) => {
    if (!isRediscueError(error) || error.code !== keysErrors.table.noFile.code) throw error;
    throw withHint(
      error,
      "It had your app's writes during the restore. To go on without them, add --accept-data-loss.",
    );
  });

async function newestCommands(tools: Tools): Promise<Map<string, KeyCommand>> {
  let newer = new Map<string, KeyCommand>();
  for await (const content of savedIn(copies.do, tools, { mayBeGone: tools.acceptsDataLoss })) {
    const own = new Map<string, KeyCommand>();
    let db = 0;
    for await (const commands of readCommands(content))
      for (const { words, fault } of commands) {
        if (fault !== null) continue;
        const key = Buffer.from(words[1] ?? '');
        if (nameOf(words) === 'SELECT') db = Number(key);
        else own.set(idOf({ db, key }), { db, key, command: words });
      }
    newer = new Map([...own, ...newer]);
  }
  return newer;
}

export interface LateWritesReport extends Pick<LateWrites, 'uncompared'> {
  /** From the project's folder. */
  files: string[];
  /** Files with what the app made of restored keys while the restore was interrupted. */
  rewritten: string[];
}

export const reportLateWrites = async (way: Way, late: LateWrites | null, tools: Tools): Promise<LateWritesReport> => ({
  files: await filesOf(copies[way], tools),
  rewritten: await filesOf(copies.again, tools),
  uncompared: late?.uncompared ?? 0,
});

/** Sentences to follow the one that names the backup, without full stops. */
export function lateWritesNotes({ files, rewritten, uncompared }: LateWritesReport): string[] {
  const notes = files.length === 0 ? [] : [`Keys that changed after that backup are in ${files.join(' and ')}`];
  if (uncompared > 0)
    notes.push(
      `${plural(uncompared, 'key')} couldn't be compared with that backup (over 1 MiB, or the server refuses ` +
        'DUMP or MEMORY USAGE), so any later writes to them are lost',
    );
  if (rewritten.length > 0)
    notes.push(`Restored keys that changed while the restore was interrupted are in ${rewritten.join(' and ')}`);
  return notes;
}
