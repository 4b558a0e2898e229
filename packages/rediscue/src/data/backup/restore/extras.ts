import { link, open, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isSystemError, reason } from '../../../common/errors/system-error.ts';
import { quoted } from '../../../stack/files/directives.ts';
import { backupErrors } from '../errors.ts';
import { startable } from '../extras/configuration.ts';
import { extraKinds } from '../extras/index.ts';
import type { Extra, Manifest } from '../format/manifest.ts';
import { type ReadableStore, shardContent } from '../format/shard-content.ts';
import { ownedLike } from './aside.ts';
import { defaultNames, ownerIn } from './data-folder.ts';
import { draftIn } from './draft.ts';
import { foldersOf } from './to-folder.ts';

/** The configuration that the server has, where one was named. */
export interface OwnConfiguration {
  file: string;
  /** `aclfile` */
  users: string | null;
}

export interface RestoredExtras {
  /** Files that were not there. */
  written: string[];
  left: { what: string; why: string }[];
}

/** The content of one of them, whole. */
export async function extraContent(readable: ReadableStore, extra: Extra, signal: AbortSignal): Promise<Buffer> {
  const pieces: Buffer[] = [];
  for await (const piece of shardContent(readable, extra, signal)) pieces.push(piece);
  return Buffer.concat(pieces);
}

/** The destination of each extra file, unless a file of that name exists. */
export function placesOf(
  manifest: Manifest,
  folder: string,
  own: OwnConfiguration | null,
): { extra: Extra; to: string; users: string }[] {
  const folders = foldersOf(manifest, folder);
  // No server reads these from a file.
  return manifest.extras
    .filter(({ what }) => what !== 'indexes')
    .map((extra) => {
      const at = extra.shard === null ? folder : (folders[extra.shard] ?? folder);
      const users = own?.users ?? join(folders[extra.shard ?? 0] ?? folder, extraKinds.acl.file);
      return { extra, users, to: extra.what === 'acl' ? users : join(at, extraKinds[extra.what].file) };
    });
}

/**
 * Writes users, configuration and what the Sentinels knew beside the data, as files with which a server can be started.
 * What is there stays as it is. Throws `backup/unreadable` and `backup/not-written`.
 */
export async function restoreExtras(
  readable: ReadableStore,
  manifest: Manifest,
  folder: string,
  own: OwnConfiguration | null,
  signal: AbortSignal,
): Promise<RestoredExtras> {
  const result: RestoredExtras = { written: [], left: [] };
  const folders = foldersOf(manifest, folder);
  // The configuration comes behind the users, which it names.
  for (const { extra, to, users } of placesOf(manifest, folder, own)) {
    const leave = (why: string) => result.left.push({ what: extraKinds[extra.what].words, why });
    let content = await extraContent(readable, extra, signal);
    if (extra.what === 'configuration') {
      if (own !== null) {
        leave(`${own.file} is there`);
        continue;
      }
      if (!(await isThere(users))) {
        leave('without its users a server would let everybody in');
        continue;
      }
      const place = `dir ${quoted(folders[extra.shard ?? 0] ?? folder)}\naclfile ${quoted(users)}\n`;
      content = Buffer.from(`${startable(String(content))}${place}`);
    }
    if (await writeNew(to, content, folders[extra.shard ?? 0] ?? folder)) result.written.push(to);
    else leave(`${to} is there`);
  }
  return result;
}

const isThere = (path: string): Promise<boolean> =>
  stat(path).then(
    () => true,
    () => false,
  );

/** False if a file of that name exists. `like`: the data folder of the server. */
async function writeNew(path: string, content: Buffer, like: string): Promise<boolean> {
  const folder = dirname(path);
  const draft = draftIn(folder);
  try {
    {
      await using file = await open(draft, 'wx', 0o600);
      await file.writeFile(content);
      await file.sync();
    }
    await ownedLike(draft, await ownerIn(like, defaultNames));
    // A rename would replace what is there.
    await link(draft, path);
    return true;
  } catch (error) {
    if (!isSystemError(error)) throw error;
    if (error.code === 'EEXIST') return false;
    throw backupErrors.notWritten({ folder, why: reason(error) }, { cause: error });
  } finally {
    await rm(draft, { force: true });
  }
}
