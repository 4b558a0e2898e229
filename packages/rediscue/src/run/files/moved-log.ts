// Parts of an append-only file that wait on another disk. A part's name always exists, as a whole file or as a link:
// Redis 6 starts empty without its file, but no server starts with a link that it can't follow.
import { constants, fstatSync, ftruncateSync, renameSync, rmSync, type Stats, symlinkSync } from 'node:fs';
import { type FileHandle, lstat, open, readFile, readlink, rename, rm, statfs, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import { isSystemError } from '../../common/errors/system-error.ts';
import { runErrors } from '../contract/errors.ts';
import type { Operation } from '../plan/operation.ts';
import type { Tools } from '../servers/tools.ts';
import { DiskItems, isInLog } from './leftovers.ts';

export type Ownership = { uid: number; gid: number; mode: number };

/** It leads nowhere, and is short enough to need no block of a full disk. */
const placeholder = 'moved-by-rediscue/run-undo';

export const copyOf = (path: string, folder: string): string => join(folder, basename(path));
const temporaryOf = (path: string): string => `${path}.rediscue`;

/** Null if there is none. Throws `run/not-possible` if this user can't tell. */
export const entryAt = (path: string): Promise<Stats | null> =>
  lstat(path).catch((error: unknown) => {
    if (!isSystemError(error) || error.code !== 'EACCES') return null;
    throw runErrors.notPossible({ why: `this user may not read ${dirname(path)}`, needsSudo: true });
  });

export async function freeBytesAt(path: string): Promise<number> {
  const { bavail, bsize } = await statfs(dirname(path));
  return bavail * bsize;
}

/** Whether a start needs this part, and only the folder has it. */
async function isMoved(path: string, folder: string): Promise<boolean> {
  const copy = copyOf(path, folder);
  const isAway =
    (await entryAt(path)) === null
      ? (await entryAt(copy)) !== null
      : [copy, placeholder].includes(await readlink(path).catch(() => ''));
  return isAway && isInLog(path);
}

/** Writes have to be paused. A rewrite removes the link, and not the copy. */
export async function moveAndLink(path: string, folder: string, signal: AbortSignal): Promise<void> {
  // It was moved before an interruption.
  if (!(await entryAt(path))?.isFile()) return;
  const copy = copyOf(path, folder);
  await using source = await open(path, constants.O_RDWR | constants.O_NOFOLLOW);
  // Even a paused server keeps trying to append what the full disk has refused.
  let copied: number;
  do copied = await copyDurably(source, copy, signal);
  while (copied !== fstatSync(source.fd).size);
  replaceWithLink(path, placeholder);
  // The server has the file open, so it would keep its space. A hard link may be somebody's backup.
  if (fstatSync(source.fd).nlink === 0) ftruncateSync(source.fd);
  replaceWithLink(path, copy);
}

/** `refuseRunning` throws if the server has started meanwhile: it would write through the link. */
export async function copyBack(
  path: string,
  folder: string,
  { owner, signal, refuseRunning }: { owner: Ownership; signal: AbortSignal; refuseRunning(): Promise<void> },
): Promise<void> {
  await using source = await open(copyOf(path, folder), constants.O_RDONLY | constants.O_NOFOLLOW);
  // A long link takes a block that the file may need.
  replaceWithLink(path, placeholder);
  try {
    await copyDurably(source, temporaryOf(path), signal, owner);
    await refuseRunning();
    await rename(temporaryOf(path), path);
  } catch (error) {
    replaceWithLink(path, copyOf(path, folder));
    throw error;
  }
  await syncFolderOf(path);
}

function replaceWithLink(path: string, target: string): void {
  rmSync(temporaryOf(path), { force: true });
  symlinkSync(target, temporaryOf(path));
  renameSync(temporaryOf(path), path);
}

/** Returns the size of the copy. */
async function copyDurably(source: FileHandle, to: string, signal: AbortSignal, owner?: Ownership): Promise<number> {
  await rm(to, { force: true });
  await using copy = await open(to, 'wx', 0o600);
  await writeFile(copy, chunksOf(source), { signal });
  if (owner !== undefined) {
    if ((await copy.stat()).uid !== owner.uid) await copy.chown(owner.uid, owner.gid);
    await copy.chmod(owner.mode & 0o666);
  }
  await copy.sync();
  await syncFolderOf(to);
  return (await copy.stat()).size;
}

/** A stream would close the file when a write fails. */
async function* chunksOf(file: FileHandle): AsyncGenerator<Buffer> {
  for (let position = 0; ;) {
    const { buffer, bytesRead } = await file.read({ buffer: Buffer.allocUnsafe(1024 ** 2), position });
    if (bytesRead === 0) return;
    position += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}

async function syncFolderOf(path: string): Promise<void> {
  await using entries = await open(dirname(path));
  await entries.sync();
}

export const ShrinkInput = z.object({
  server: z.string(),
  /** The parts of its append-only file. */
  items: DiskItems,
  /** A folder on another disk. Null: that of the run. */
  to: z.string().nullable(),
  seconds: z.number(),
  runId: z.string().nullable(),
});
export type ShrinkInput = z.infer<typeof ShrinkInput>;

export const folderOf = ({ to }: ShrinkInput, { folder }: Pick<Tools, 'folder'>): string =>
  join(to === null ? folder : join(to, basename(folder)), 'old-log');

/** While writes are paused, it has the `run_id` of that server. */
export const pauseFileIn = (folder: string): string => join(folder, 'paused');

/** What a step that was cut off has left. If this user can't see the file, a pause suggests that it has moved. */
export async function leftBy(step: Operation, folder: string): Promise<{ pausedId: string | null; hasMoved: boolean }> {
  const input = ShrinkInput.parse(step.input);
  const pausedId = await readFile(pauseFileIn(folder), 'utf8').catch(() => null);
  const hasMoved = await movedParts(input, { folder }).then(
    ({ length }) => length > 0,
    () => pausedId !== null,
  );
  return { pausedId, hasMoved };
}

export async function movedParts(input: ShrinkInput, tools: Pick<Tools, 'folder'>): Promise<string[]> {
  const moved: string[] = [];
  for (const { path } of input.items) if (await isMoved(path, folderOf(input, tools))) moved.push(path);
  return moved;
}
