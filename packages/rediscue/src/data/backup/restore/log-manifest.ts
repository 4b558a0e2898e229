import { readdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ManifestPart } from '../../../redis/rdb/index.ts';
import { ownedLike, syncPath } from './aside.ts';

export const manifestOf = (log: string): string => `${log}.manifest`;

const letters = { base: 'b', history: 'h', incremental: 'i' } as const;

/**
 * Makes a log consist of these parts, which are there. The manifest decides which files count: it is replaced in one
 * step, and then the parts of the one before are removed.
 */
export async function replaceManifest(
  logFolder: string,
  log: string,
  parts: readonly ManifestPart[],
  before: readonly ManifestPart[],
  like: string,
): Promise<void> {
  const draft = join(logFolder, `temp-${manifestOf(log)}`);
  const lines = parts.map(({ name, sequence, type }) => {
    const file = /^[\w.-]+$/.test(name) ? name : JSON.stringify(name);
    return `file ${file} seq ${sequence} type ${letters[type]}\n`;
  });
  await writeFile(draft, lines.join(''), { flush: true });
  await ownedLike(draft, like);
  await rename(draft, join(logFolder, manifestOf(log)));
  await syncPath(logFolder);
  // Also those that a lost manifest named: a server appends to a file that has the name of its next part, and replays
  // all of it when it starts again.
  const leftOver = (await readdir(logFolder)).filter((name) => /^(.*)\.\d+\.incr\.aof$/.exec(name)?.[1] === log);
  for (const name of [...leftOver, ...before.map((part) => part.name)])
    if (!parts.some((part) => part.name === name)) await rm(join(logFolder, name), { force: true });
}
