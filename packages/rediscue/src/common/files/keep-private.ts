// Keeps the secrets and data that we write out of `git add` and out of image builds. Where an ignore file can't be
// written, the data counts more, and `audit` reports it.
import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, posix, relative, resolve } from 'node:path';
import { isSystemError } from '../errors/system-error.ts';
import { keepOwner } from '../os/file-owner.ts';
import { withSlashes } from '../os/windows.ts';
import { distinct } from '../values/lists.ts';
import { type Build, findBuilds, isBuildFile } from './builds.ts';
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
  for (const build of findBuildsAround(whole)) hideFromBuild(whole, build);
}

/** All paths are absolute. False if the ignore file can't be written. */
export const hideFromBuild = (path: string, { context, ignoreFile }: Pick<Build, 'context' | 'ignoreFile'>): boolean =>
  addRule(ignoreFile, asRule(withSlashes(relative(context, path))));

/** False if its `.gitignore` can't be written. */
export const hideFromGit = (path: string): boolean =>
  addRule(join(dirname(path), '.gitignore'), `/${asRule(basename(path))}`);

/** The builds whose context has this path, with absolute paths. */
export function findBuildsAround(path: string): Pick<Build, 'context' | 'ignoreFile'>[] {
  const folders = foldersUpFrom(dirname(path));
  const builds = folders.flatMap((folder) => {
    const text = (file: string) => bytesOf(join(folder, file))?.toString() ?? null;
    const paths = listBuildFiles(folder);
    // An ignore file shows a build whose Dockerfile is somewhere else.
    const others = paths
      .filter((file) => /^\.\w+ignore$/.test(file))
      .map((ignoreFile) => ({ context: '.', ignoreFile }));
    return [...findBuilds({ paths, text }), ...others].flatMap(({ context, ignoreFile }) =>
      // Older builders, and Docker beside Podman, read only the usual file.
      [ignoreFile, join(context, '.dockerignore')].map((file) => ({
        context: resolve(folder, context),
        ignoreFile: resolve(folder, file),
      })),
    );
  });
  return distinct(builds.filter(({ context }) => folders.some((folder) => resolve(folder) === context)));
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

/** Other people's code, and what tools keep for themselves. */
const foreignFolder = /^(node_modules|vendor|venv|site-packages|\.(?!docker|devcontainer).*)$/;

/** A command walks a repository once. The agent runs for weeks, and has to see new builds. */
const walkLastsMs = 600_000;
const walks = new Map<string, { at: number; files: string[] }>();

/** Paths from `folder`. Outside a repository, it may be a home folder, so only folders for Dockerfiles are entered. */
function listBuildFiles(folder: string): string[] {
  const near = walk(folder, (path) => /^\.?docker(\/|$)/.test(path));
  return isRepository(folder) ? [...new Set([...near, ...walkRepository(resolve(folder))])] : near;
}

function walkRepository(folder: string): string[] {
  const last = walks.get(folder);
  if (last !== undefined && Date.now() - last.at < walkLastsMs) return last.files;
  const ignored = listIgnored(folder);
  const files = walk(folder, (path) => !foreignFolder.test(posix.basename(path)) && !ignored.has(`${path}/`));
  walks.set(folder, { at: Date.now(), files });
  return files;
}

/** A folder ends in `/`, and git doesn't enter it. Empty if git is missing or fails. */
function listIgnored(folder: string): Set<string> {
  const words = ['ls-files', '-z', '--others', '--ignored', '--exclude-standard', '--directory'];
  // `core.fsmonitor` would run a program that the repository names. Windows would take a git from the working folder.
  const { status, stdout } = spawnSync('git', ['-C', folder, '-c', 'core.fsmonitor=', ...words], {
    cwd: dirname(process.execPath),
    encoding: 'utf8',
    timeout: 10_000,
    maxBuffer: 64 * 2 ** 20,
    windowsHide: true,
  });
  return new Set(status === 0 ? stdout.split('\0') : []);
}

function walk(folder: string, enters: (path: string) => boolean): string[] {
  const files: string[] = [];
  const waiting = ['.'];
  for (const path of waiting)
    for (const entry of wherePossible(() => readdirSync(join(folder, path), { withFileTypes: true })) ?? []) {
      const inner = posix.join(path, entry.name);
      if (!entry.isDirectory()) files.push(...(isBuildFile(entry.name) ? [inner] : []));
      else if (enters(inner)) waiting.push(inner);
    }
  return files;
}

/**
 * Unless the file has it, or a rule for a folder above it, and no later line may take that back. False if it can't be
 * written.
 */
function addRule(file: string, rule: string): boolean {
  const text = bytesOf(file)?.toString() ?? '';
  const plain = (line: string) =>
    line
      .trim()
      .replace(/^(\*\*)?\//, '')
      .replace(/\/$/, '');
  const lines = text.split(/^!.*/m).at(-1)?.split('\n') ?? [];
  if (lines.some((line) => plain(line) !== '' && `${plain(rule)}/`.startsWith(`${plain(line)}/`))) return true;
  const end = text.includes('\r\n') ? '\r\n' : '\n';
  wherePossible(() => appendFileSync(file, `${/(^|\n)$/.test(text) ? '' : end}${rule}${end}`));
  if (text === '') keepOwner(file);
  return bytesOf(file)?.includes(`${rule}${end}`, Buffer.byteLength(text)) === true;
}

function wherePossible<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (!isSystemError(error)) throw error;
    return undefined;
  }
}
