import { existsSync } from 'node:fs';
import { mkdir, readdir } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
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

/**
 * Scripts for version 0.1.0 load `deleted-keys-TIME.resp`, or `deleted-keys-*.resp`, which a shell passes on if nothing
 * matches. Returns the file in the usual folder that this means, if there is exactly one. Any other name stays.
 */
export async function presentName(name: string, folder: string): Promise<string> {
  const [, time] = /^deleted-keys-(\*|\d{8}T\d{6}Z)\.resp$/.exec(basename(name)) ?? [];
  if (time === undefined || existsSync(resolve(folder, name))) return name;
  const usual = join(dirname(name), usualFolder);
  const files = await readdir(resolve(folder, usual)).catch(() => []);
  const [only, ...others] = files.filter((file) => (time === '*' ? file.endsWith('.resp') : file === `${time}.resp`));
  return only === undefined || others.length > 0 ? name : join(usual, only);
}
