import { basename, dirname, isAbsolute, join, normalize, relative } from 'node:path/posix';
import { loadsIn } from '../dotenv/loaders.ts';
import type { Files, FolderVariables } from '../reading.ts';
import type { Consumer } from './consumer.ts';

/** An env file of an app. `found` is missing if a command, a unit or a compose file passes it. */
export interface EnvFile {
  file: string;
  found?: Pick<FolderVariables, 'folder' | 'variant' | 'readBy'>;
}

/** The env files among the variables of an app. */
export function envFilesGiven({ given }: Consumer): EnvFile[] {
  const all = given.flatMap(({ origin, found }) =>
    origin.kind === 'env-file' ? { file: origin.file, ...(found && { found }) } : [],
  );
  return all.filter(({ file, found }) => !found || !all.some((other) => other.file === file && !other.found));
}

/** Null for `.env`, `.env.local` and the others that are for all environments. */
export const variantOf = ({ found }: EnvFile): string | null =>
  found?.variant === 'local' ? null : (found?.variant ?? null);

/** The app loads this file for sure: it is passed, or it is that of the environment that is checked. */
export const isChosen = (own: EnvFile, other: EnvFile): boolean =>
  !own.found || (other.found !== undefined && variantOf(own) !== null);

/** Whether the app certainly loads both files. */
export function isLoadedTogether(one: EnvFile, another: EnvFile, consumer: Consumer, files: Files): boolean {
  if (isPassed(one, consumer) && isPassed(another, consumer)) return true;
  if (isOfFramework(one) && isOfFramework(another) && one.found?.folder === another.found?.folder) return true;
  return loadsIn(consumer.folder, files).some((paths) => namesBoth(paths, one.file, another.file));
}

/** A script's files may be those of several commands, and a file that is only mounted may not be loaded. */
const isPassed = ({ file, found }: EnvFile, { given, program, runs }: Consumer): boolean =>
  !found &&
  program?.format !== 'package-scripts' &&
  (runs === 'host' || given.some(({ origin }) => origin.kind === 'env-file' && origin.file === file && origin.setting));

/** The framework's own loader has this file's name. */
function isOfFramework(own: EnvFile): boolean {
  const [name, mode] = /^\.env(?:\.(?!local$|defaults$)([^.]+))?(?:\.local)?$/.exec(basename(own.file)) ?? [];
  const modes = own.found?.folder === dirname(own.file) ? own.found.readBy.cascade : undefined;
  if (name === undefined || modes === undefined) return false;
  return mode === undefined || modes === 'any' || modes.includes(mode);
}

/** The working folder isn't known, so two paths have to lead from one file to the other. */
function namesBoth(paths: readonly string[], one: string, another: string): boolean {
  const isOne = (path: string): boolean =>
    isAbsolute(path) ? basename(path) === basename(one) : `/${one}`.endsWith(join('/', path));
  const way = relative(join('/', dirname(one)), join('/', another));
  return paths.some((path) => isOne(path) && paths.some((other) => normalize(other) === join(dirname(path), way)));
}
