import { basename, dirname, join, relative } from 'node:path/posix';
import { isSettingsFile } from '../../../../common/names/settings-file.ts';
import { anyPattern } from '../../../../common/values/any-pattern.ts';
import type { DeclaredObject, Files } from '../reading.ts';
import { type BuildReading, listImageBuilds, needsFile, takesFile } from './image-builds.ts';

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

/** As Rediscue makes them, in a URL, a variable or a setting of Redis. */
const madePassword = anyPattern(
  /^[^#\n]*(?:redis|valkey)s?:\/\/[^\s:]*:[\da-f]{64}@/m,
  /^[^#\n]*(?:(?:REDIS|VALKEY)\w*(?:PASS\w*|AUTH)=|(?:requirepass|masterauth) +)["']?[\da-f]{64}\b/m,
);

/** Our secrets and data that a Dockerfile copies into its image. */
export function privateInBuilds(reading: BuildReading, files: Files): DeclaredObject[] {
  const builds = listImageBuilds(reading, files);
  if (builds.length === 0) return [];
  const contexts = builds.map(({ context }) => context);
  const found = findPrivate(files, contexts);
  const withPassword = files.paths.filter((file) => isSettingsFile(file) && madePassword.test(files.text(file) ?? ''));
  for (const file of withPassword) found.set(file, 'a password');
  return builds.flatMap((build) =>
    [...found].flatMap(([path, holds]): DeclaredObject[] => {
      const { dockerfile, context, ignoreFile, image } = build;
      const isFile = withPassword.includes(path);
      const sources = (image.copied ?? []).map(({ source }) => source);
      if (!takesFile(build, isFile ? path : `${path.replace(/\*$/, 'backup_1')}/file`, files, sources)) return [];
      const isNeeded = isFile && needsFile(build, path, reading, files);
      const data = { holds, ignoreFile, rule: relative(context, path), ...(isNeeded && { isNeeded }) };
      return [{ kind: 'private-in-build', name: path, place: { file: dockerfile }, data }];
    }),
  );
}
