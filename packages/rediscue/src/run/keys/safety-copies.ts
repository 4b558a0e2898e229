import { appendFile, readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { isRediscueError } from '../../common/errors/errors.ts';
import { isSystemError } from '../../common/errors/system-error.ts';
import { createDecryption, createEncryptionLike } from '../../data/backup/encryption/index.ts';
import { GapFiles, type GapState } from '../../data/backup/gap/files.ts';
import { Gap } from '../../data/backup/gap/gap.ts';
import { announceRestore } from '../../data/backup/restore/in-progress.ts';
import { saveCurrentData } from '../../data/backup/restore/safety-copy.ts';
import { scratchOf } from '../../data/backup/scratch/index.ts';
import { findSources } from '../../data/backup/sources/find.ts';
import { assertNoneLost } from '../../data/backup/sources/own-snapshot.ts';
import { openStore } from '../../data/backup/stores/index.ts';
import { runErrors } from '../contract/errors.ts';
import type { Tools } from '../servers/tools.ts';
import { type BackupSource, keysOf } from './backup-source.ts';

/** Where a restore saves the current data, and how that is verified. */
export interface CopyPlace {
  source: BackupSource;
  /** The target, as reports name it. */
  name: string;
  safety: { program: string; scratch: string } | null;
}

/** By the ID of their copy. A step makes its copy before the journal says that it begins, and closes the gap after. */
const openGaps = new Map<string, Gap>();

/** Backs up what the server has now, and records its writes from then on. Returns the ID of the backup. */
async function saveData(
  place: CopyPlace,
  replaces: GapState['replaces'],
  tools: Tools,
  isForUndo = false,
): Promise<string> {
  const { source, safety, name } = place;
  tools.progress(`Saving the current data of ${name}`);
  const store = await openStore(source.store, tools.environment, tools.project);
  const keys = source.isEncrypted ? keysOf(source) : null;
  const gap = await Gap.open({ ...tools, replaces, isForUndo });
  tools.atEnd(() => gap[Symbol.asyncDispose]());
  const id = await saveCurrentData({
    ...tools,
    safety,
    store,
    keys,
    gap,
    isForUndo: isForUndo && !tools.acceptsDataLoss,
  });
  openGaps.set(id, gap);
  tools.atEnd(async () => void openGaps.delete(id));
  return id;
}

/** The same before a restore. Throws `backup/no-way-back`, and where the copy itself could destroy data. */
export async function saveForUndo(place: CopyPlace, replaces: GapState['replaces'], tools: Tools): Promise<string> {
  const { target, signal, acceptsDataLoss } = tools;
  if (!acceptsDataLoss) await assertNoneLost(target, await findSources(target, signal), signal);
  return saveData(place, replaces, tools, true);
}

/** Null if another process has made that copy. */
export const gapAfter = (id: string | null): Gap | null => (id !== null && openGaps.get(id)) || null;

/** False for the copies of earlier releases. */
export async function hasGap(id: string, { folder }: Tools): Promise<boolean> {
  const states = await Promise.all((await GapFiles.list(folder)).map((files) => files.read()));
  return states.some((state) => state?.id === id);
}

/** The backup that has a safety copy with its last writes, if that had to be another one. */
export async function findLaterCopy(id: string, { folder }: Tools): Promise<string | null> {
  const states = await Promise.all((await GapFiles.list(folder)).map((files) => files.read()));
  const savedIn = states.find((state) => state?.id === id)?.savedIn;
  return savedIn && savedIn !== id ? savedIn : null;
}

/** Shows backups that the data is only half there, until it is disposed of. */
export const announceIn = async ({ store }: BackupSource, tools: Tools): Promise<AsyncDisposable> =>
  announceRestore(tools.target, await openStore(store, tools.environment, tools.project), tools.signal);

/** Lists the backups that a run has made after its first: before each undo, and before it went on. */
const listIn = ({ folder }: Tools): string => join(folder, 'backups-of-undo.txt');

export const laterBackups = async (tools: Tools): Promise<string[]> =>
  (await readFile(listIn(tools), 'utf8').catch(() => '')).split('\n').slice(0, -1);

export async function saveAgain(place: CopyPlace, replaces: GapState['replaces'], tools: Tools): Promise<string> {
  const id = await saveData(place, replaces, tools);
  await appendFile(listIn(tools), `${id}\n`, { mode: 0o600, flush: true });
  return id;
}

/**
 * Applications may have written since the restore. `earlier` is text for the end of the result: what an interrupted
 * undo has replaced is only in its own backup.
 */
export async function saveBeforeUndo(
  place: CopyPlace,
  replaces: GapState['replaces'],
  tools: Tools,
): Promise<{ since: string; earlier: string }> {
  const ids = await laterBackups(tools);
  await completeCopies(place, tools);
  const since = await saveAgain(place, replaces, tools);
  return { since, earlier: ids.map((id) => `. The data from before an earlier attempt is in backup ${id}`).join('') };
}

/** Ends the recording after a copy, whose writes are known to be saved in another way. */
export async function dropGap(id: string, { folder }: Tools): Promise<void> {
  await gapAfter(id)?.[Symbol.asyncDispose]();
  for (const files of await GapFiles.list(folder)) {
    const state = await files.read();
    if (state?.id === id) await settleGap(files, state, null);
  }
}

async function settleGap(files: GapFiles, state: GapState, savedIn: string | null): Promise<void> {
  await files.write({ ...state, savedIn });
  await files.removeStreams();
}

/**
 * Puts all writes that this run has recorded into backups, also those of a process that was killed. Returns the backups
 * that were made for them, beside the safety copies. Throws `run/not-possible`.
 */
export async function completeCopies(
  { source, safety }: CopyPlace,
  tools: Tools,
  onLost: (why: string) => void = () => undefined,
): Promise<string[]> {
  const made: string[] = [];
  for (const files of await GapFiles.list(tools.folder)) {
    const state = await files.read();
    if (state === null) await files.removeStreams();
    if (state === null) continue;
    await gapAfter(state.id)?.[Symbol.asyncDispose]();
    let { savedIn } = state;
    if (savedIn === undefined) {
      tools.progress(`Adding the last writes to backup ${state.id}`);
      const keys = source.isEncrypted ? keysOf(source) : null;
      const store = await openStore(source.store, tools.environment, tools.project);
      const { completeCopy } = await import('../../data/backup/gap/complete.ts');
      savedIn = await completeCopy(files, state, {
        ...tools,
        readable: { store, decrypt: keys && (await createDecryption(keys)) },
        encrypt: keys && (await createEncryptionLike(keys)),
        findScratch: async () => safety ?? scratchOf({}, { ...tools, folder: tools.project }, tools.target),
      }).catch((error: unknown) => {
        if (tools.signal.aborted || !(isRediscueError(error) || isSystemError(error))) throw error;
        if (tools.acceptsDataLoss) {
          onLost(`backup ${state.id} lacks the last writes: ${error.message}`);
          return undefined;
        }
        throw runErrors.notPossible({
          why:
            `backup ${state.id} lacks the last writes, which are in ` +
            `${relative(tools.project, files.streamOf(0))} and can't be added: ${error.message}`,
          instead: 'An undo tries that again. If you can lose these writes, add --accept-data-loss to it.',
        });
      });
      if (savedIn !== undefined) await settleGap(files, state, savedIn);
    }
    if (savedIn && savedIn !== state.id) made.push(savedIn);
  }
  return made;
}
