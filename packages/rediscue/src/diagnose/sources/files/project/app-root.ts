import { basename, dirname } from 'node:path/posix';
import type { Files } from '../reading.ts';

/**
 * Files at the top of an application: everything below belongs to it, so that the parts of a monorepo are kept apart.
 */
const manifest = new RegExp(
  String.raw`^(package\.json|pyproject\.toml|requirements.*\.txt|setup\.(py|cfg)|Pipfile|manage\.py|` +
    String.raw`pom\.xml|build\.gradle(\.kts)?|build\.sbt|go\.mod|Gemfile|composer\.json|Cargo\.toml|` +
    String.raw`mix\.exs|Procfile.*|Dockerfile.*|.*\.csproj|deno\.jsonc?|\.env(\..+)?)$`,
);
/** Folders with these names are parts of an application, whatever they contain. */
const parts =
  /(^|\/)(src|app|config|configs|settings|lib|packages|env|envs|docker|deploy|deployment|infra|ops|k8s|scripts|bin)$/;

/** The file belongs to a program, and not only to its container or its settings. */
export const isManifest = (path: string): boolean =>
  manifest.test(basename(path)) && !/^(?:\.env|Dockerfile)/.test(basename(path));

/** Returns a function that gives the root folder of the application that a file belongs to; `.` is the project. */
export function appRoots(files: Files): (path: string) => string {
  const tops = new Set(['.']);
  for (const path of files.paths) {
    const folder = dirname(path);
    if (manifest.test(path.slice(folder === '.' ? 0 : folder.length + 1)) && !parts.test(folder)) tops.add(folder);
  }
  return (path) => {
    let folder = dirname(path);
    while (!tops.has(folder)) {
      const above = dirname(folder);
      // The file is outside the project.
      if (above === folder) return '.';
      folder = above;
    }
    return folder;
  };
}

/** Whether a folder is another one or lies in it. */
export const isWithin = (path: string, folder: string): boolean =>
  folder === '.' || path === folder || path.startsWith(`${folder}/`);
