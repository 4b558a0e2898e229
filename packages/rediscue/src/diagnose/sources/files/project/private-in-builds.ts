import { basename, dirname, join, relative } from 'node:path/posix';
import type { DeclaredObject, Files, Program } from '../reading.ts';
import { isIgnoredBy } from './ignore-file.ts';

/** By a file of each kind: what Rediscue has written around it, and what that holds. */
const kinds = [
  [/^(.*\/)?redis_(?=[^/]+\/manifest\.json$)/, 'backups'],
  [/^(.*\/)?archive\/timelines(?=\/[\dTZ]+_[\da-f-]+\.json$)/, 'an archive'],
  [/^(.*\/)?deleted-keys(?=\/[^/]+\.resp$)/, 'deleted keys'],
] as const;

/** The paths of the project that have our secrets or data. One that ends in `*` is a pattern. */
function findPrivate(files: Files, contexts: readonly string[]): Map<string, string> {
  const found = new Map<string, string>();
  const isOurs = (folder: string) => folder !== '.' && files.text(join(folder, '.gitignore'))?.trim() === '*';
  for (const folder of ['.', ...contexts].map((each) => join(each, '.rediscue')))
    if (files.kind(folder) === 'folder') found.set(folder, 'passwords and copies of data');
  for (const file of files.paths) {
    for (const [pattern, holds] of kinds) {
      const [own, store = '.'] = pattern.exec(file) ?? [];
      const path = own?.replace(/redis_$/, 'redis_*').replace(/timelines$/, 'segments');
      if (path !== undefined) found.set(isOurs(store) ? store.slice(0, -1) : path, holds);
    }
    if (basename(file) !== '.rediscue-render.json') continue;
    for (const folder of ['secrets', 'certificate'].map((name) => join(dirname(file), name)))
      if (files.paths.some((each) => each.startsWith(`${folder}/`) && basename(each) !== '.gitignore'))
        found.set(folder, 'passwords');
  }
  return found;
}

const isWithin = (path: string, folder: string): boolean => !/^\.\.(\/|$)/.test(relative(folder, path));

/** A folder `docker` has only Dockerfiles, for the code above it. */
const usualContext = (dockerfile: string): string =>
  dirname(dockerfile.replace(/(?<=^|\/)\.?docker\/.*/, 'Dockerfile'));

/** Unlike those of git, Docker's patterns all begin at the context. */
const anchored = (rules: string): string => rules.replaceAll(/^(!?)(?:\.?\/)?(?=[^#\s])/gm, '$1/');

/** Our secrets and data that a Dockerfile copies into its image. */
export function privateInBuilds(programs: readonly Program[], files: Files): DeclaredObject[] {
  const builds = programs.flatMap(({ format, dockerfile, copied = [] }) => {
    if (format !== 'dockerfile' || dockerfile === null) return [];
    const services = programs.filter((each) => each.format !== format && each.dockerfile === dockerfile);
    const contexts = services.length > 0 ? services.map(({ folder }) => folder ?? '.') : [usualContext(dockerfile)];
    return [...new Set(contexts)].map((context) => ({ dockerfile, context, copied }));
  });
  if (builds.length === 0) return [];
  const contexts = builds.map(({ context }) => context);
  const found = [...findPrivate(files, contexts)];
  return builds.flatMap(({ dockerfile, context, copied }) => {
    const own = [`${dockerfile}.dockerignore`, join(context, '.containerignore')].find((file) => files.kind(file));
    const ignoreFile = own ?? join(context, '.dockerignore');
    const rules = anchored(files.text(ignoreFile) ?? '');
    return found.flatMap(([path, holds]): DeclaredObject[] => {
      const rule = relative(context, path);
      const isCopied = copied.some(({ source }) => isWithin(path, join(context, source.replace(/^\*$/, '.'))));
      if (!isCopied || isIgnoredBy(rules, `${rule.replace(/\*$/, 'backup_1')}/file`) === true) return [];
      return [{ kind: 'private-in-build', name: path, place: { file: dockerfile }, data: { holds, ignoreFile, rule } }];
    });
  });
}
