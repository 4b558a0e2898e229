import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { isSystemError, reason } from '../../../common/errors/system-error.ts';
import { giveBack } from '../../../common/os/file-owner.ts';
import { isRoot, usesSudo } from '../../../common/os/root.ts';
import { backupErrors } from '../errors.ts';
import type { Manifest } from '../format/manifest.ts';
import { extractShard, type ReadableStore } from '../format/shard-content.ts';
import { type DataNames, dataIn, type ReplacedFiles, replaceData } from './data-folder.ts';
import { draftIn, sweepDrafts } from './draft.ts';
import { assertUnused } from './running-server.ts';

export interface RestoredFolder extends ReplacedFiles {
  folder: string;
}

/** The destination folders: the folder itself, or for a cluster one subfolder for each shard. */
export const foldersOf = ({ shards }: Manifest, folder: string): string[] =>
  shards.map((_, index) => (shards.length === 1 ? folder : join(folder, `shard-${index + 1}`)));

/** When a restore began, and which data was there in each folder: both stay the same if it is done again. */
export interface BeforeRestore {
  at: Date;
  earlier: readonly (readonly string[])[];
}

export const beforeRestore = async (manifest: Manifest, folder: string, names: DataNames): Promise<BeforeRestore> => ({
  at: new Date(),
  earlier: await Promise.all(foldersOf(manifest, folder).map((each) => dataIn(each, names))),
});

/**
 * Puts a backup where a server will start from. Proves each snapshot before anything is replaced. Throws
 * `backup/not-written`.
 */
export async function restoreToFolder(
  readable: ReadableStore,
  manifest: Manifest,
  folder: string,
  names: DataNames,
  signal: AbortSignal,
  before?: BeforeRestore,
): Promise<RestoredFolder[]> {
  const { at, earlier } = before ?? (await beforeRestore(manifest, folder, names));
  const folders = foldersOf(manifest, folder);
  for (const each of folders) await assertUnused(each);
  const existing = folders.filter((each) => existsSync(each));
  const prepared: string[] = [];
  try {
    for (const [index, shard] of manifest.shards.entries()) {
      const own = folders[index] as string;
      await mkdir(own, { recursive: true, mode: 0o700 });
      if (!existing.includes(own)) giveBack(own);
      await sweepDrafts(own);
      const draft = draftIn(own);
      prepared.push(draft);
      await extractShard(readable, shard, draft, signal);
    }
    signal.throwIfAborted();
    // A supervisor may have started it again meanwhile.
    for (const each of folders) await assertUnused(each, { isNew: !existing.includes(each) });
    const restored: RestoredFolder[] = [];
    for (const [index, { rdbVersion }] of manifest.shards.entries()) {
      const own = folders[index] as string;
      restored.push({
        folder: own,
        ...(await replaceData(own, { file: prepared[index] as string, rdbVersion }, names, at, earlier[index] ?? [])),
      });
    }
    return restored;
  } catch (error) {
    if (!isSystemError(error)) throw error;
    // Files that a container has written are often private.
    const needsRoot = error.code === 'EACCES' && usesSudo() && !isRoot() && prepared.length === 1;
    throw backupErrors.notWritten({ folder, why: reason(error), ...(needsRoot && { needsRoot }) }, { cause: error });
  } finally {
    for (const file of prepared) await rm(file, { force: true });
  }
}
