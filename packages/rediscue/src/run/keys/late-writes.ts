import { isRediscueError } from '../../common/errors/errors.ts';
import { plural } from '../../common/text/plural.ts';
import type { Delivery, LateWrites } from '../../data/backup/restore/overwriter.ts';
import { mayWrite, type Selection } from '../../data/backup/restore/some-keys.ts';
import type { KeyCommand } from '../../data/backup/restore/take-back.ts';
import { indexValues } from '../../data/backup/restore/value-index.ts';
import { withHint } from '../../data/backup/stores/no-room.ts';
import { keysErrors } from '../../data/keys/index.ts';
import { nameOf, readCommands } from '../../data/keys/load/commands.ts';
import type { Tools } from '../servers/tools.ts';
import { type BackupSource, openBackup } from './backup-source.ts';
import { type Copy, filesOf, newCopy, savedIn } from './copies.ts';
import { idOf, RestoredKeys } from './restored.ts';
import { type CopyPlace, completeCopies, dropGap, gapAfter, laterBackups } from './safety-copies.ts';

type Way = 'do' | 'undo';

const copies: Record<Way | 'again' | 'unconfirmed' | 'emptied', Copy> = {
  emptied: { file: 'writes-during-restore.resp', in: 'run' },
  again: { file: 'writes-to-restored-keys.resp', in: 'run' },
  do: { file: 'late-writes.resp', in: 'run' },
  unconfirmed: { file: 'writes-to-unconfirmed-keys.resp', in: 'run' },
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
  newestCopy = id,
): Promise<LateWrites & AsyncDisposable> {
  const saved = await openBackup({ ...source, id, isRebuilt: false }, tools);
  const backup = await indexValues(
    { ...saved, signal: tools.signal },
    ({ db, key }) => found.includes(db) && mayWrite(selection, key),
  );
  // Each attempt of an undo has a backup of its own.
  const kept = new Set(way === 'do' ? (await readLateWrites(tools)).newer.keys() : []);
  const sentKeys = way === 'do' ? await new RestoredKeys(tools.folder).sent() : [];
  const sent = new Map<string, Delivery>(
    sentKeys.splice(0).map((key) => [idOf(key), key.isSure ? 'written' : 'unconfirmed']),
  );
  const file = await newCopy(copies[way], tools, Buffer.alloc(0));
  const again = sent.size === 0 ? null : await newCopy(copies.again, tools, Buffer.alloc(0));
  const unconfirmed = sent.size === 0 ? null : await newCopy(copies.unconfirmed, tools, Buffer.alloc(0));
  const files = { unsent: file, unconfirmed, written: again };
  // The nodes of a cluster are written at the same time.
  let writing = Promise.resolve();
  return {
    backup,
    uncompared: 0,
    ...((await gapAfter(newestCopy)?.beginSome()) && { leavesUncompared: true }),
    earlier: (name) => {
      const id = idOf(name);
      return { isSaved: kept.has(id), delivery: sent.get(id) ?? 'unsent' };
    },
    keep: (commands, delivery) => {
      writing = writing.then(() => (files[delivery] ?? file).add(commands));
      return writing;
    },
    [Symbol.asyncDispose]: async () => {
      await writing.catch(() => undefined);
      for (const each of Object.values(files)) await each?.[Symbol.asyncDispose]();
    },
  };
}

/** A file in the run's folder for what programs write to an emptied server, before the backup's value replaces it. */
export async function openCollisions(tools: Tools): Promise<LateWrites & AsyncDisposable> {
  const file = await newCopy(copies.emptied, tools, Buffer.alloc(0));
  return {
    backup: { hasKey: () => false, hasValue: () => false },
    uncompared: 0,
    leavesUncompared: true,
    earlier: () => ({ isSaved: false, delivery: 'unsent' }),
    keep: (commands) => file.add(commands),
    [Symbol.asyncDispose]: file[Symbol.asyncDispose],
  };
}

/** From the project's folder. */
export const collisionFiles = (tools: Tools): Promise<string[]> => filesOf(copies.emptied, tools);

interface SavedWrites {
  /** By `idOf`, the commands that bring keys back as they were right before the restore replaced them. */
  newer: Map<string, KeyCommand>;
  /** Keys that changed while it was unknown whether they had a restored value. */
  uncertain: KeyCommand[];
}

export async function readLateWrites(tools: Tools): Promise<SavedWrites> {
  const newer = await readCopy(copies.do, tools);
  const uncertain: KeyCommand[] = [];
  for (const [id, last] of await readCopy(copies.unconfirmed, tools)) {
    const before = newer.get(id);
    if (before === undefined || !dumpIn(before).equals(dumpIn(last))) uncertain.push(last);
    // A missing key may be a restored value that has expired, which says nothing against the old one.
    if (nameOf(last.command) === 'RESTORE') newer.set(id, last);
  }
  return { newer, uncertain };
}

const dumpIn = ({ command }: KeyCommand): Buffer => Buffer.from(command[3] ?? '');

const readCopy = (copy: Copy, tools: Tools): Promise<Map<string, KeyCommand>> =>
  newestCommands(copy, tools).catch((error: unknown) => {
    if (!isRediscueError(error) || error.code !== keysErrors.table.noFile.code) throw error;
    throw withHint(
      error,
      "It had your app's writes during the restore. To go on without them, add --accept-data-loss.",
    );
  });

async function newestCommands(copy: Copy, tools: Tools): Promise<Map<string, KeyCommand>> {
  let newer = new Map<string, KeyCommand>();
  for await (const content of savedIn(copy, tools, { mayBeGone: tools.acceptsDataLoss })) {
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
  /** So many keys weren't replaced, because the app's value would have been lost. */
  unreplaced?: number;
  /** From the project's folder. */
  files: string[];
  /** Files with what the app made of restored keys while the restore was interrupted. */
  rewritten: string[];
  /** Backups with the old data and all that the app wrote meanwhile, for keys that couldn't be compared. */
  backups?: string[];
}

export const reportLateWrites = async (way: Way, late: LateWrites | null, tools: Tools): Promise<LateWritesReport> => ({
  files: await filesOf(copies[way], tools),
  rewritten: [...(await filesOf(copies.again, tools)), ...(await filesOf(copies.unconfirmed, tools))],
  uncompared: late === null || late.leavesUncompared ? 0 : late.uncompared,
  ...(late?.leavesUncompared && late.uncompared > 0 && { unreplaced: late.uncompared }),
});

/** The same at the end of a restore or undo whose safety copy is `id`. What couldn't be compared comes from its gap. */
export async function settleLateWrites(
  way: Way,
  { id, late }: { id: string | null; late: LateWrites | null },
  place: CopyPlace,
  tools: Tools,
): Promise<LateWritesReport> {
  const report = await reportLateWrites(way, late, tools);
  const gap = gapAfter(id);
  const isRecorded = report.uncompared > 0 && gap !== null && (await gap.drain());
  if (id !== null && gap !== null && report.uncompared === 0) await dropGap(id, tools);
  const backups = await completeCopies(place, tools);
  // The copy of a resumed restore has what the app wrote during the interruption.
  if (way === 'do' && id !== null && report.uncompared > 0 && (await laterBackups(tools)).includes(id))
    backups.push(id);
  return { ...report, ...(isRecorded && { uncompared: 0 }), ...(backups.length > 0 && { backups }) };
}

/** Why the step isn't done, without a full stop. */
export const lateWritesFailure = ({ unreplaced }: LateWritesReport): string | null =>
  unreplaced === undefined
    ? null
    : `${plural(unreplaced, 'key')} stayed, because programs write to the server, and their values can't be saved ` +
      'first (over 1 MiB, or it refuses DUMP or MEMORY USAGE). Stop your apps and restore again, or add ' +
      '--accept-data-loss';

/** Sentences to follow the one that names the backup, without full stops. */
export function lateWritesNotes({ files, rewritten, uncompared, backups = [] }: LateWritesReport): string[] {
  const notes = files.length === 0 ? [] : [`Keys that changed after that backup are in ${files.join(' and ')}`];
  for (const id of backups) notes.push(`Backup ${id} has the old data with what your app wrote meanwhile`);
  if (uncompared > 0)
    notes.push(
      `${plural(uncompared, 'key')} couldn't be compared with that backup (over 1 MiB, or the server refuses ` +
        'DUMP or MEMORY USAGE), so any later writes to them are lost',
    );
  if (rewritten.length > 0)
    notes.push(`Restored keys that changed while the restore was interrupted are in ${rewritten.join(' and ')}`);
  return notes;
}
