import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { matcher } from './include-pattern.ts';

const maxMatches = 64;

/**
 * Files that an `include` names. Since 7.0 a server expands `*`, `?` and `[…]`, in the order of names; a pattern
 * without a match is no fault for it.
 */
export async function expandIncludes(
  path: string,
  base: string | null,
): Promise<{ paths: string[]; reason: string | null }> {
  const whole = base === null ? path : resolve(base, path);
  if (!/[*?[]/.test(path)) return { paths: [whole], reason: null };
  // Each further wildcard folder multiplies the entries to list.
  const folders = path.split('/').slice(0, -1);
  if (path.includes('**') || folders.filter((folder) => /[*?[]/.test(folder)).length > 1)
    return { paths: [], reason: `\`${path}\` is too wide a pattern to follow here` };
  try {
    const paths = (await matchesOf(whole)).sort();
    return {
      paths: paths.slice(0, maxMatches),
      reason: paths.length > maxMatches ? `\`${path}\` matches more than ${maxMatches} files` : null,
    };
  } catch (error) {
    return {
      paths: [],
      reason: `\`${path}\` cannot be expanded (${(error as NodeJS.ErrnoException).code ?? 'unknown error'})`,
    };
  }
}

/** Folder by folder, as glob(3): a name that begins with a dot matches only where the pattern does, too. */
async function matchesOf(pattern: string): Promise<string[]> {
  const [root = '', ...parts] = pattern.split('/');
  let paths = [`${root}/`];
  for (const part of parts) {
    if (!/[*?[]/.test(part)) {
      paths = paths.map((path) => join(path, part));
      continue;
    }
    const matches = matcher(part);
    const isMatch = (name: string) => matches.test(name) && (!name.startsWith('.') || part.startsWith('.'));
    paths = (
      await Promise.all(
        paths.map(async (path) => (await namesIn(path)).filter(isMatch).map((name) => join(path, name))),
      )
    ).flat();
  }
  return paths.filter((path) => existsSync(path));
}

const namesIn = (folder: string): Promise<string[]> =>
  readdir(folder).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return [];
    throw error;
  });
