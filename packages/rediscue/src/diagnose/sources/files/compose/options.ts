import { dirname, join } from 'node:path/posix';

interface Call {
  paths: readonly string[];
  folder: string;
  /** The stronger first. */
  envFiles: readonly string[];
  project?: string;
  /** Compose finds these files by itself, in the folder that is checked. */
  isFound?: boolean;
}

/** The options that select a project. With others, compose would create another one, with empty volumes. */
export function composeOptions({ paths, folder, envFiles, project, isFound }: Call): string[] {
  const hasUsualEnv = envFiles.every((file) => file === join(folder, '.env') || (isFound && file === '.env'));
  return [
    // A script may compute the name.
    ...(project !== undefined && /^[\w-]+$/.test(project) ? ['-p', project] : []),
    ...(folder === dirname(paths[0] ?? '') ? [] : ['--project-directory', folder]),
    ...(isFound ? [] : paths.flatMap((path) => ['-f', path])),
    ...(hasUsualEnv ? [] : envFiles.toReversed().flatMap((file) => ['--env-file', file])),
  ];
}
