import { constants } from 'node:fs';
import { copyFile, mkdir, readdir, readFile, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { readManifest } from '../../../redis/rdb/index.ts';
import type { Shard } from '../format/manifest.ts';
import { keepAside, ownedLike, sameFile, syncPath } from './aside.ts';
import { manifestOf, replaceManifest } from './log-manifest.ts';

/** How a server names its files in its data folder. */
export const DataNames = z.object({
  /** `dbfilename` */
  snapshot: z.string(),
  /** `appendfilename` */
  log: z.string(),
  /** `appenddirname`, which versions before 7.0 do not have. */
  logFolder: z.string(),
  /** `appendonly`; null: not known. */
  usesLog: z.boolean().nullable(),
});
export type DataNames = z.infer<typeof DataNames>;

export const defaultNames: DataNames = {
  snapshot: 'dump.rdb',
  log: 'appendonly.aof',
  logFolder: 'appendonlydir',
  usesLog: null,
};

export interface ReplacedFiles {
  /** The folder to which the earlier files were moved; null if there were none. */
  aside: string | null;
  /** An append-only log was made of the backup too: the server loads it, or may do so. */
  usesLog: boolean;
}

/** The folder for the files that a restore at this time replaces. */
export const asideIn = (folder: string, at: Date): string =>
  join(folder, `before-restore-${at.toISOString().replace(/[:.]/g, '-')}`);

/** A snapshot in the folder, under a temporary name. */
interface PreparedSnapshot extends Pick<Shard, 'rdbVersion'> {
  file: string;
}

/** The format of Redis 7.0: no older server loads it. */
const firstWithLogFolder = 10;

/** Names of the data that a folder has. */
export async function dataIn(folder: string, names: DataNames): Promise<string[]> {
  const there = new Set(await readdir(folder).catch(() => []));
  return namesOf(names).filter((name) => there.has(name));
}

/** Everything that a server may load. */
export const namesOf = ({ snapshot, log, logFolder }: DataNames): string[] => [snapshot, log, logFolder];

/** A path that belongs to the user of the server. In a folder that others may write to, only its files show that. */
export async function ownerIn(folder: string, names: DataNames): Promise<string> {
  const { uid, mode } = await stat(folder);
  if (uid !== 0 && (mode & 0o022) === 0) return folder;
  for (const name of namesOf(names).reverse())
    if ((await stat(join(folder, name)).catch(() => null))?.uid) return join(folder, name);
  return folder;
}

/**
 * Makes a snapshot the one that a server will start with. A server with an append-only log reads only that, and would
 * start empty: so a log is made of the snapshot too, unless it is known that there is none. Each file is replaced in
 * one step, and the earlier one is kept beside it: a server never finds its folder without data. `earlier`: names of
 * the data that was there. It may be called again after an interruption.
 */
export async function replaceData(
  folder: string,
  { file: prepared, rdbVersion }: PreparedSnapshot,
  names: DataNames,
  at: Date,
  earlier: readonly string[],
): Promise<ReplacedFiles> {
  const there = new Set(earlier);
  const usesLog = names.usesLog ?? true;
  await ownedLike(prepared, await ownerIn(folder, names));
  const aside = earlier.length === 0 ? null : asideIn(folder, at);
  if (aside !== null) await keepAside(folder, earlier, aside);
  if (usesLog) {
    // Newer servers take over the one file of older ones, where they have no folder yet.
    const isOneFile = !there.has(names.logFolder) && (there.has(names.log) || rdbVersion < firstWithLogFolder);
    if (isOneFile) await replaceLogFile(join(folder, names.log), prepared);
    else await replaceLogFolder(join(folder, names.logFolder), names.log, prepared);
  }
  await rename(prepared, join(folder, names.snapshot));
  await syncPath(folder);
  return { aside, usesLog };
}

async function replaceLogFolder(logFolder: string, log: string, snapshot: string): Promise<void> {
  await mkdir(logFolder, { recursive: true });
  const before = readManifest(await readFile(join(logFolder, manifestOf(log)), 'utf8').catch(() => '')).parts;
  const sequence = Math.max(0, ...before.map((part) => part.sequence)) + 1;
  const name = `${log}.${sequence}.base.rdb`;
  await rm(join(logFolder, name), { force: true });
  await sameFile(snapshot, join(logFolder, name));
  await ownedLike(logFolder, snapshot);
  await replaceManifest(logFolder, log, [{ name, sequence, type: 'base' }], before, snapshot);
}

/** Before 7.0 the log is appended to, so that it needs bytes of its own. It may begin with a snapshot since 4.0. */
export async function replaceLogFile(log: string, snapshot: string): Promise<void> {
  const draft = `${log}.restored`;
  try {
    await copyFile(snapshot, draft, constants.COPYFILE_FICLONE);
    await ownedLike(draft, snapshot);
    await syncPath(draft);
    await rename(draft, log);
  } finally {
    await rm(draft, { force: true });
  }
}
