// Which images a project builds, and from which folders. Paths are relative to one folder, with `/`.
import { basename, dirname, join, relative } from 'node:path/posix';

export interface Build {
  /** Null: a compose file builds something here. */
  dockerfile: string | null;
  context: string;
  /** The file whose rules leave paths out of the context. It may not exist yet. */
  ignoreFile: string;
  /** Nothing shows that somebody builds it this way. */
  isGuess: boolean;
}

export interface BuildFiles {
  paths: readonly string[];
  text(path: string): string | null;
}

export const dockerfileName = /^(?:(.+)\.)?(?:docker|container)file(?:[.-](.+))?$/i;
const composeName = /compose.*\.ya?ml$/;
const ignoreName = /\.(docker|container)ignore$/;

/** A walk only has to keep the files with these names. */
export const isBuildFile = (name: string): boolean =>
  [dockerfileName, composeName, ignoreName].some((pattern) => pattern.test(name));

export const isInFolder = (path: string, folder: string): boolean => !/^\.\.(\/|$)/.test(relative(folder, path));

/** `services`: what compose builds, where its files were read in full. */
export function findBuilds(
  files: BuildFiles,
  services: readonly { dockerfile: string | null; folder: string | null }[] = [],
): Build[] {
  const paths = new Set(files.paths);
  const describeBuild = (dockerfile: string | null, context: string, isGuess: boolean): Build => {
    const own = [`${dockerfile}.dockerignore`, join(context, '.containerignore')].find((file) => paths.has(file));
    return { dockerfile, context, ignoreFile: own ?? join(context, '.dockerignore'), isGuess };
  };
  return files.paths.flatMap((file) => {
    if (composeName.test(basename(file)))
      return listContexts(file, files.text(file) ?? '').map((context) => describeBuild(null, context, true));
    const declared = services.flatMap(({ dockerfile, folder }) => (dockerfile === file ? (folder ?? '.') : []));
    if (!dockerfileName.test(basename(file)) || ignoreName.test(file)) return [];
    const likely = declared.length > 0 ? declared : [findUsualContext(file)];
    // The top folder is also the context of `docker build -f api/Dockerfile .`
    const contexts = new Set([...likely, dirname(file), '.']);
    return [...contexts].map((context) => describeBuild(file, context, !likely.includes(context)));
  });
}

/** A folder `docker` has only Dockerfiles, for the code above it. */
const findUsualContext = (dockerfile: string): string =>
  dirname(dockerfile.replace(/(?<=^|\/)\.?docker\/.*/, 'Dockerfile'));

/** Without a YAML parser, which is too slow to load for each backup. */
function listContexts(file: string, text: string): string[] {
  if (!/\bbuild:/.test(text)) return [];
  const named = [...text.matchAll(/\b(?:build|context):[ \t]*["']?(?:\$\{\w+:?-)?([\w.][\w./-]*)/g)];
  return [...new Set(['.', ...named.map(([, path = '.']) => path)].map((path) => join(dirname(file), path, '.')))];
}
