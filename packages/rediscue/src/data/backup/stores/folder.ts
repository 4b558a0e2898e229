import { randomUUID } from 'node:crypto';
import { constants, type Dirent, existsSync } from 'node:fs';
import { type FileHandle, link, lstat, mkdir, open, readdir, rename, rmdir, stat, unlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isSystemError, reason } from '../../../common/errors/system-error.ts';
import { hideFiles, hideFolder } from '../../../common/files/keep-private.ts';
import { giveBack } from '../../../common/os/file-owner.ts';
import { isDenied, storeErrors } from './errors.ts';
import { measured } from './measured.ts';
import { checkName, checkPrefix, isName } from './object-name.ts';
import type { BackupStore, GetOptions, ListOptions, PutOptions, PutResult, StoredObject } from './store.ts';

const chunkBytes = 256 * 1024;
/** So many bytes are worth a sync of their own. */
const syncedBytes = 8 * 1024 * 1024;
/** Drafts begin with a dot, as no object does. */
const draftEnding = '.unfinished';

/** A folder as a store: files of their owner alone. The folder itself is made when something is first put. */
export function folderStore(root: string, isInProject = false): BackupStore {
  const pathOf = (name: string) => join(root, name);

  async function assertExists(): Promise<void> {
    if ((await failing('reading', () => unlessGone(stat(root)))) === null) throw storeErrors.missing({ address: root });
  }

  const hidden = new Set<string>();
  /** A folder that was there may be shared with other files. So may a folder with a name as usual as `archive`. */
  async function hide(name: string): Promise<void> {
    // Names of one kind differ only from their date on.
    const pattern = /^(?:archive\/|drills\/)?[^/]*/.exec(name)?.[0].replace(/(?<=[^/])\d.*/, '*') ?? name;
    if (hidden.has(pattern)) return;
    hidden.add(pattern);
    if (isInProject && !existsSync(root)) await makeFolder(root).then(() => hideFolder(root));
    else await makeFolder(root).then(() => hideFiles(root, pattern));
  }

  async function put(
    name: string,
    content: AsyncIterable<Uint8Array>,
    { signal, ifAbsent }: PutOptions,
  ): Promise<PutResult> {
    checkName(name);
    const target = pathOf(name);
    const draft = join(dirname(target), `.${randomUUID()}${draftEnding}`);
    return measured(content, signal, (chunks) =>
      failing('writing to', async () => {
        try {
          await hide(name);
          await write(draft, chunks);
          await publish(draft, target, ifAbsent === true);
        } catch (error) {
          await unlink(draft).catch(() => undefined);
          await removeEmptyAbove(name);
          throw ifAbsent && isSystemError(error) && error.code === 'EEXIST'
            ? storeErrors.alreadyThere({ address: root, name })
            : error;
        }
      }),
    );
  }

  async function* get(
    name: string,
    { signal, from = 0, length = Number.POSITIVE_INFINITY }: GetOptions,
  ): AsyncGenerator<Buffer> {
    checkName(name);
    const file = await failing('reading', () =>
      open(pathOf(name), constants.O_RDONLY).catch((error) => {
        throw isSystemError(error) && error.code === 'ENOENT' ? storeErrors.notThere({ address: root, name }) : error;
      }),
    );
    await using _ = file;
    for (let at = from, left = length; left > 0;) {
      signal.throwIfAborted();
      const { bytesRead, buffer } = await failing('reading', () =>
        file.read(Buffer.allocUnsafe(Math.min(chunkBytes, left)), 0, Math.min(chunkBytes, left), at),
      );
      if (bytesRead === 0) return;
      yield buffer.subarray(0, bytesRead);
      at += bytesRead;
      left -= bytesRead;
    }
  }

  async function* list(prefix: string, { signal, onDenied }: ListOptions): AsyncGenerator<StoredObject> {
    checkPrefix(prefix);
    for await (const name of filesBelow('', prefix, onDenied)) {
      signal.throwIfAborted();
      const found = await failing('reading', () => unlessGone(stat(pathOf(name))));
      if (found !== null) yield { name, bytes: found.size, modifiedAt: found.mtime, changedAt: found.ctime };
    }
  }

  /** In the order of whole names: files in a folder sort as its name with `/` does. */
  async function* filesBelow(
    folder: string,
    prefix: string,
    onDenied: ListOptions['onDenied'],
  ): AsyncGenerator<string> {
    const entries = await entriesOf(folder).catch((error: unknown) => {
      if (folder === '' || onDenied === undefined || !isDenied(error)) throw error;
      onDenied(folder.slice(0, -1), error);
      return [];
    });
    const paths: string[] = [];
    for (const entry of entries) {
      const path = `${folder}${entry.name}`;
      if (!isName(entry.name) || !(path.startsWith(prefix) || prefix.startsWith(`${path}/`))) continue;
      const found = entry.isSymbolicLink() ? await stat(pathOf(path)).catch((error: Error) => error) : entry;
      if (found instanceof Error) {
        // Reading it reports that a linked backup is out of reach.
        if (folder === '' && isSystemError(found) && found.code === 'EACCES') paths.push(`${path}/`);
      } else if (found.isFile() && path.startsWith(prefix)) paths.push(path);
      // Deeper links could form a loop.
      else if (found.isDirectory() && (found === entry || folder === '')) paths.push(`${path}/`);
    }
    for (const path of paths.sort()) {
      if (path.endsWith('/')) yield* filesBelow(path, prefix, onDenied);
      else yield path;
    }
  }

  const entriesOf = (folder: string): Promise<Dirent[]> =>
    failing('reading', async () => (await unlessGone(readdir(pathOf(folder), { withFileTypes: true }))) ?? []);

  async function remove(name: string): Promise<void> {
    checkName(name);
    await failing('deleting from', async () => {
      await unlessGone(unlink(pathOf(name)).then(() => syncFolder(dirname(pathOf(name)))));
      await removeEmptyAbove(name);
    });
  }

  async function removeLink(folder: string): Promise<void> {
    if ((await failing('reading', () => unlessGone(lstat(pathOf(folder)))))?.isSymbolicLink()) await remove(folder);
  }

  /** Folders that held nothing but this object go with it; the store itself stays. */
  async function removeEmptyAbove(name: string): Promise<void> {
    for (let folder = dirname(name); folder !== '.'; folder = dirname(folder)) {
      const isEmpty = await rmdir(pathOf(folder)).then(
        () => true,
        () => false,
      );
      if (!isEmpty) break;
    }
  }

  async function removeUnfinished(prefix: string, before: Date, { signal }: { signal: AbortSignal }): Promise<number> {
    let count = 0;
    const folders = [''];
    for (let folder = folders.pop(); folder !== undefined; folder = folders.pop()) {
      for (const entry of await entriesOf(folder)) {
        signal.throwIfAborted();
        const below = `${folder}${entry.name}/`;
        if (entry.isDirectory() && isName(entry.name) && (below.startsWith(prefix) || prefix.startsWith(below)))
          folders.push(below);
        if (!entry.isFile() || !entry.name.startsWith('.') || !entry.name.endsWith(draftEnding)) continue;
        const draft = pathOf(`${folder}${entry.name}`);
        await failing('deleting from', async () => {
          const found = await unlessGone(stat(draft));
          if (found === null || found.mtime >= before) return;
          await unlessGone(unlink(draft));
          count += 1;
        });
      }
    }
    return count;
  }

  /** The system's errors in words; all others as they are. */
  async function failing<T>(doing: string, work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      if (!isSystemError(error)) throw error;
      const isFull = error.code === 'ENOSPC' || error.code === 'EDQUOT';
      throw storeErrors.failed({ address: root, doing, why: reason(error), isFull }, { cause: error });
    }
  }

  return { address: root, fullAddress: root, assertExists, put, get, list, remove, removeLink, removeUnfinished };
}

/** A removal beside it may take the folder away between its making and the file's. */
async function createIn(draft: string): Promise<FileHandle> {
  for (let tries = 3; ; tries -= 1) {
    await makeFolder(dirname(draft));
    try {
      return await open(draft, 'wx', 0o600);
    } catch (error) {
      if (tries === 0 || !isSystemError(error) || error.code !== 'ENOENT') throw error;
    }
  }
}

/**
 * With its parent folders. Node's own function retries for ever in folders that refuse new ones, such as /proc and
 * automounts.
 */
async function makeFolder(folder: string, mayMakeAbove = true): Promise<void> {
  try {
    await mkdir(folder, 0o700);
  } catch (error) {
    if (!isSystemError(error)) throw error;
    if (error.code === 'EEXIST') return;
    if (error.code !== 'ENOENT' || !mayMakeAbove) throw error;
    await makeFolder(dirname(folder));
    return makeFolder(folder, false);
  }
  // A new folder is only durable once its parent's entry is synced.
  await syncFolder(dirname(folder));
}

/** The disk already works while more comes, so that there is little to wait for at the end. */
async function write(draft: string, chunks: AsyncIterable<Uint8Array>): Promise<void> {
  await using file = await createIn(draft);
  giveBack(draft);
  let syncing = Promise.resolve();
  let isSyncing = false;
  let unsyncedBytes = 0;
  try {
    for await (const chunk of chunks) {
      await file.writeFile(chunk);
      unsyncedBytes += chunk.byteLength;
      if (isSyncing || unsyncedBytes < syncedBytes) continue;
      unsyncedBytes = 0;
      isSyncing = true;
      syncing = file.datasync().then(() => {
        isSyncing = false;
      });
      syncing.catch(() => undefined);
    }
  } finally {
    // The file must not be closed under it.
    await syncing.catch(() => undefined);
  }
  // The system reports an error only once, perhaps to an earlier call.
  await syncing;
  await file.sync();
}

/** Gives the draft its name; an object of that name is replaced, or stops it with EEXIST. */
async function publish(draft: string, target: string, onlyIfAbsent: boolean): Promise<void> {
  if (onlyIfAbsent) {
    // A rename would replace what another put there a moment ago.
    await link(draft, target).then(
      () => unlink(draft),
      (error) => renameIfAbsent(error, draft, target),
    );
  } else await rename(draft, target);
  await syncFolder(dirname(target));
}

/**
 * Some file systems give no file a second name: vFAT, network folders, buckets that are mounted. There the moment
 * between has to be risked.
 */
async function renameIfAbsent(error: unknown, draft: string, target: string): Promise<void> {
  if (!isSystemError(error) || !['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS'].includes(error.code ?? '')) throw error;
  if ((await unlessGone(stat(target))) !== null)
    throw Object.assign(new Error('it already exists', { cause: error }), { code: 'EEXIST' });
  await rename(draft, target);
}

/** Names are on stable storage only when their folder is. */
async function syncFolder(folder: string): Promise<void> {
  // Windows refuses it.
  if (process.platform === 'win32') return;
  await using handle = await open(folder, constants.O_RDONLY);
  await handle.sync();
}

const unlessGone = <T>(work: Promise<T>): Promise<T | null> =>
  work.catch((error) => {
    if (isSystemError(error) && error.code === 'ENOENT') return null;
    throw error;
  });
