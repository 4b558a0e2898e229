import { readdir, readFile, rm, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { ignoresAll } from '../common/files/keep-private.ts';
import { scratchPrefix } from '../redis/scratch-server.ts';
import { layout } from './layout.ts';
import { ownFiles } from './own-files.ts';
import type { Stack } from './stack.ts';

/** The name of a file until it is complete. A killed process may have left one behind, and it may hold a secret. */
const draft = /^\.(.+?)\.\d+(\.[\da-z]+)?$/;

/**
 * Deletes the files of a stopped stack, and its folder if nothing else is in it. The file that marks the folder as a
 * stack goes last, so an interrupted deletion can be repeated.
 */
export async function deleteStack(folder: string, stack: Stack): Promise<void> {
  const files = layout(folder);
  const own = new Set(ownFiles(files, stack));
  own.delete(files.stack);
  if ((await readFile(files.gitignore, 'utf8').catch(() => null)) !== ignoresAll) own.delete(files.gitignore);
  const clear = async (place: string) => {
    for (const entry of await readdir(place).catch(() => []))
      if (own.has(join(place, entry.replace(draft, '$1'))) || entry.startsWith(scratchPrefix))
        await rm(join(place, entry), { recursive: true, force: true });
  };
  await clear(files.certificates.folder);
  await removeEmpty(files.certificates.folder);
  await clear(folder);
  await rm(files.stack, { force: true });
  await removeEmpty(folder);
}

async function removeEmpty(folder: string): Promise<void> {
  if ((await readdir(folder).catch(() => null))?.length === 0) await rmdir(folder);
}
