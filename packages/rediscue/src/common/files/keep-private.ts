// Keeps the secrets and data that we write out of `git add` and out of image builds. Where an ignore file can't be
// written, the data counts more, and `audit` reports it.
import { appendFileSync, existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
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

/** For our files in a folder that has others too. `pattern`: their path there, which may end in `*`. */
export function hideFiles(folder: string, pattern: string): void {
  const isOurs = bytesOf(join(folder, '.gitignore'))?.toString() === ignoresAll;
  if (!isOurs && foldersUpFrom(folder).some(isRepository)) addRule(join(folder, '.gitignore'), `/${asRule(pattern)}`);
  hideFromBuilds(isOurs ? folder : join(folder, pattern));
}

/** A build reads only the ignore file of its context, which may be any folder above. */
export function hideFromBuilds(path: string): void {
  // One rule covers all of a project's state.
  const whole = resolve(path).replace(/(?<=[\\/]\.rediscue)[\\/].*/, '');
  for (const context of foldersUpFrom(dirname(whole))) {
    const rule = asRule(withSlashes(relative(context, whole)));
    for (const name of ignoreFilesOf(context)) addRule(join(context, name), rule);
  }
}

/** `?` stands for each character that means something else in a rule. */
const asRule = (path: string): string => path.replaceAll(/^[!#]|[[\]\\\p{Cc}]| $/gu, '?');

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
const ignoreFile = /\.(docker|container)ignore$/;
const search = { maxDepth: 3, maxFolders: 300 };

/** Paths from `folder`, the nearest first. */
function filesBelow(folder: string, maxDepth: number): string[] {
  const files: string[] = [];
  const waiting = [{ path: '', depth: 0 }];
  for (const [index, { path, depth }] of waiting.entries()) {
    if (index === search.maxFolders) break;
    for (const entry of wherePossible(() => readdirSync(join(folder, path), { withFileTypes: true })) ?? [])
      if (!entry.isDirectory()) files.push(join(path, entry.name));
      else if (depth < maxDepth && !/^(node_modules|vendor|\.(?!docker|devcontainer).*)$/.test(entry.name))
        waiting.push({ path: join(path, entry.name), depth: depth + 1 });
  }
  return files;
}

/** Those that a build in this folder reads, with the usual one if it needs that. None if nothing is built here. */
function ignoreFilesOf(folder: string): string[] {
  // The root of a repository is also the context of `docker build -f docker/Dockerfile .`
  const files = filesBelow(folder, isRepository(folder) ? search.maxDepth : 0);
  // The one that is named after a Dockerfile replaces that of the context.
  const existing = files.filter((file) => ignoreFile.test(file) && (!/[\\/]\./.test(file) || dirname(file) === '.'));
  const isBuild = (file: string) =>
    dockerfile.test(basename(file)) ||
    (/^[^\\/]*compose.*\.ya?ml$/.test(file) && /\bbuild:/.test(String(bytesOf(join(folder, file)))));
  return files.some(isBuild) ? [...new Set(['.dockerignore', ...existing])] : existing;
}

/** Unless the file has it, or a rule for a folder above it, and no later line may take that back. */
function addRule(file: string, rule: string): void {
  const text = bytesOf(file)?.toString() ?? '';
  const plain = (line: string) =>
    line
      .trim()
      .replace(/^(\*\*)?\//, '')
      .replace(/\/$/, '');
  const lines = text.split(/^!.*/m).at(-1)?.split('\n') ?? [];
  if (lines.some((line) => plain(line) !== '' && `${plain(rule)}/`.startsWith(`${plain(line)}/`))) return;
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
