import { mkdir } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import { hideFiles, hideFolder } from '../../../common/files/keep-private.ts';

/** The folder of files with deleted keys, unless one is named. */
const usualFolder = 'deleted-keys';

/** The file that saves deleted keys: the given one, or one with the time in its name. */
export const keptName = (given: string | undefined): string =>
  given ?? `${usualFolder}/${new Date().toISOString().replace(/[-:]|\.\d+/g, '')}.resp`;

/** Makes the usual folder, and keeps the data out of git and image builds. */
export async function prepareFor(name: string, folder: string): Promise<void> {
  const path = resolve(folder, dirname(name));
  if (dirname(name) === usualFolder) await mkdir(path, { recursive: true, mode: 0o700 }).then(() => hideFolder(path));
  else hideFiles(path, basename(name));
}
