import { chmod, chown, copyFile, link, lstat, mkdir, open, readdir, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * Keeps files and folders of a data folder below `aside`, before they are replaced. If `aside` exists, it is complete:
 * calling this again after an interruption changes nothing.
 */
export async function keepAside(folder: string, names: readonly string[], aside: string): Promise<void> {
  if (await isThere(aside)) return;
  const draft = `${aside}.unfinished`;
  await rm(draft, { recursive: true, force: true });
  await mkdir(draft, { mode: 0o700 });
  for (const name of names) await keep(join(folder, name), join(draft, name));
  await syncPath(draft);
  await rename(draft, aside);
}

/**
 * Moves what is in a data folder now to `to`, and what was kept below `aside` back to where it was. `kept`: which of
 * the names were there before. It may be called again, after an interruption and after its end.
 */
export async function putBack(
  folder: string,
  names: readonly string[],
  { aside, kept }: { aside: string; kept: readonly string[] },
  to: string,
): Promise<void> {
  await mkdir(to, { recursive: true, mode: 0o700 });
  for (const name of names) {
    const [current, moved, old] = [join(folder, name), join(to, name), join(aside, name)];
    const isKept = kept.includes(name);
    // This was done before an interruption.
    if (isKept ? !(await isThere(old)) : await isThere(moved)) continue;
    if (await isThere(current)) await move(current, await freeName(moved));
    if (isKept) await rename(old, current);
  }
  await syncPath(folder);
  await rm(aside, { recursive: true, force: true });
}

/** An earlier undo of the same run may have moved a file of this name: both stay. */
async function freeName(path: string): Promise<string> {
  for (let count = 1; ; count += 1) {
    const candidate = count === 1 ? path : `${path}-${count}`;
    if (!(await isThere(candidate))) return candidate;
  }
}

/** Throws if that can't be known, as below a folder of another user. */
export const isThere = (path: string): Promise<boolean> =>
  lstat(path).then(
    () => true,
    (error: NodeJS.ErrnoException) =>
      error.code === 'ENOENT' || error.code === 'ENOTDIR' ? false : Promise.reject(error),
  );

/** Also to another file system. */
export async function move(from: string, to: string): Promise<void> {
  try {
    await rename(from, to);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EXDEV') throw error;
    const draft = `${to}.unfinished`;
    await rm(draft, { recursive: true, force: true });
    await keep(from, draft);
    await rename(draft, to);
    await rm(from, { recursive: true });
  }
}

/**
 * A second name for the same bytes, where the file system has such; servers replace these files and do not change them.
 */
async function keep(from: string, to: string): Promise<void> {
  if ((await stat(from)).isDirectory()) {
    await mkdir(to);
    await chmod(to, (await stat(from)).mode & 0o7777);
    await ownedLike(to, from);
    for (const name of await readdir(from)) await keep(join(from, name), join(to, name));
  } else await sameFile(from, to);
}

/** A copy belongs to whom the original does. */
export const sameFile = (from: string, to: string): Promise<void> =>
  link(from, to).catch(async () => {
    await copyFile(from, to);
    await ownedLike(to, from);
    await syncPath(to);
  });

/** Servers run as a user of their own. Only root can give files away, and others own what they may write here. */
export async function ownedLike(path: string, like: string): Promise<void> {
  if (process.getuid?.() !== 0) return;
  const { uid, gid } = await stat(like);
  await chown(path, uid, gid);
}

/** Of a folder: its names are on the disk. Of a file: its content. */
export async function syncPath(path: string): Promise<void> {
  // Windows only syncs a file that is open for writing.
  const isWindows = process.platform === 'win32';
  if (isWindows && (await stat(path)).isDirectory()) return;
  await using handle = await open(path, isWindows ? 'r+' : 'r');
  await handle.sync();
}
