// Keeps the secrets and data that we write out of `git add` and out of image builds. Where an ignore file can't be
// written, the data counts more, and `audit` reports it.
import { appendFileSync, existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { isSystemError } from '../errors/system-error.ts';
import { keepOwner } from '../os/file-owner.ts';
import { withSlashes } from '../os/windows.ts';
import { bytesOf } from './bytes-of.ts';

/** The contents of a `.gitignore` that keeps its whole folder out of `git add`. */
export const ignoresAll = '*\n';

/** For a folder in which everything is ours. A `.gitignore` that is there stays. */
export function hideFolder(folder: string): void {
  if (!existsSync(join(folder, '.gitignore'))) addRule(join(folder, '.gitignore'), '*');
  hideFromBuilds(folder);
}

/** For our files in a folder that has others too. `pattern`: their name, which may end in `*`. */
export function hideFiles(folder: string, pattern: string): void {
  const isOurs = bytesOf(join(folder, '.gitignore'))?.toString() === ignoresAll;
  if (!isOurs && foldersUpFrom(folder).some(isRepository)) addRule(join(folder, '.gitignore'), `/${pattern}`);
  hideFromBuilds(isOurs ? folder : join(folder, pattern));
}

/** A build reads only the ignore file of its context, which may be any folder above. */
export function hideFromBuilds(path: string): void {
  // One rule covers all of a project's state.
  const whole = resolve(path).replace(/(?<=[\\/]\.rediscue)[\\/].*/, '');
  for (const context of foldersUpFrom(dirname(whole))) {
    const rule = withSlashes(relative(context, whole)).replaceAll(/^[!#]|[[\]\\\p{Cc}]/gu, '?');
    for (const name of ignoreFilesOf(context)) addRule(join(context, name), rule);
  }
}

const isRepository = (folder: string): boolean => existsSync(join(folder, '.git'));

/** Up to the root of its repository, and never beyond the folders of its owner. */
function foldersUpFrom(folder: string): string[] {
  const statOf = (path: string) => wherePossible(() => statSync(path));
  const [own, above] = [statOf(folder), statOf(dirname(folder))];
  const isShared = above === undefined || (above.mode & 0o1002) === 0o1002 || (above.uid === 0 && own?.uid !== 0);
  const isTop = isRepository(folder) || folder === dirname(folder) || (own !== undefined && isShared);
  return isTop ? [folder] : [folder, ...foldersUpFrom(dirname(folder))];
}

const dockerfile = /^(.+\.)?(docker|container)file([.-].+)?$/i;
const namesIn = (folder: string): string[] => wherePossible(() => readdirSync(folder)) ?? [];

/** Those that a build in this folder reads, with the usual one if it needs that. None if nothing is built here. */
function ignoreFilesOf(folder: string): string[] {
  const names = namesIn(folder);
  const existing = names.filter((name) => /\.(docker|container)ignore$/.test(name));
  const buildsHere = (name: string) =>
    dockerfile.test(name) ||
    (/compose.*\.ya?ml$/.test(name) && /^\s+build:/m.test(String(bytesOf(join(folder, name))))) ||
    // As in `docker build -f docker/Dockerfile .`
    (isRepository(folder) && namesIn(join(folder, name)).some((each) => dockerfile.test(each)));
  return names.some(buildsHere) ? [...new Set(['.dockerignore', ...existing])] : existing;
}

/** Unless the file has it, or a rule for a folder above it. */
function addRule(file: string, rule: string): void {
  const text = bytesOf(file)?.toString() ?? '';
  const plain = (line: string) =>
    line
      .trim()
      .replace(/^(\*\*)?\//, '')
      .replace(/\/$/, '');
  if (text.split('\n').some((line) => plain(line) !== '' && `${plain(rule)}/`.startsWith(`${plain(line)}/`))) return;
  const end = text.includes('\r\n') ? '\r\n' : '\n';
  wherePossible(() => appendFileSync(file, `${/(^|\n)$/.test(text) ? '' : end}${rule}${end}`));
  if (text === '') keepOwner(file);
}

function wherePossible<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (!isSystemError(error)) throw error;
    return undefined;
  }
}
