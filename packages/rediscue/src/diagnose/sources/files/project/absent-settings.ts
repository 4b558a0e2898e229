import { basename } from 'node:path/posix';
import { isElsewhere } from '../compose/paths.ts';
import { isTemplateName } from '../path-kinds.ts';
import type { Files, Mount, Program } from '../reading.ts';
import { searchedOnce } from './cached-search.ts';
import { source } from './optional-variable.ts';

/** Programs with a mounted folder of env files that aren't committed: they may set any variable. */
export const withAbsentSettings = (programs: readonly Program[], files: Files): Program[] =>
  programs.map((program) => {
    const absent = program.mounts.flatMap((mount) => (isAbsent(mount, files) ? (mount.source ?? []) : []));
    const layers = absent.map((file) => ({
      origin: { kind: 'env-file' as const, file, setting: null },
      variables: [],
      isUnread: true as const,
    }));
    return layers.length === 0 ? program : { ...program, layers: [...program.layers, ...layers] };
  });

function isAbsent({ kind, source: folder, target }: Mount, files: Files): boolean {
  if (kind !== 'bind' || folder === null || folder === '.' || isElsewhere(folder)) return false;
  const found = files.kind(folder);
  if (found === 'file' || !readsEnvFilesIn(basename(target), files)) return false;
  if (found !== 'folder') return true;
  // Only an example of an env file is there: the real one isn't committed.
  const own = files.paths.filter((path) => path.startsWith(`${folder}/`)).map((path) => basename(path));
  const env = own.filter((name) => /(?:^|\.)env(?:\.|$)/.test(name));
  return env.length > 0 && env.every((name) => isTemplateName(name) || /test/.test(name));
}

/** Code names an env file in a folder that is called so: `config/${mode}.env`. */
const readsEnvFilesIn = searchedOnce((folder, files) =>
  files.paths.some((path) => {
    const text = source.test(path) ? (files.text(path) ?? '') : '';
    return text.split(`${folder}/`).some((rest, index) => index > 0 && /^[^'"`\s]*\.env\b/.test(rest));
  }),
);
