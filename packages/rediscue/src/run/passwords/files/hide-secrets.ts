import { join, relative, resolve } from 'node:path';
import { repositoryOf } from '../../../common/files/in-repository.ts';
import { findBuildsAround, hideFromBuild, hideFromGit } from '../../../common/files/keep-private.ts';
import { isSettingsFile } from '../../../common/names/settings-file.ts';
import { withSlashes } from '../../../common/os/windows.ts';
import type { Result } from '../../plan/operation.ts';
import { type GitTools, gitStateOf } from './in-git.ts';

/**
 * Keeps the project's files that get a password out of `git add` and out of image builds. An undo leaves the rules,
 * which do no harm. Returns sentences about the builds that still take one of them.
 */
export async function hideSecrets(files: readonly string[], tools: GitTools): Promise<string | null> {
  const paths = files.map((file) => resolve(tools.project, file));
  for (const path of paths.filter(isSettingsFile))
    if ((await gitStateOf(path, tools)) === 'untracked') hideFromGit(path);
  return paths.length === 0 ? null : (await hideFromImages(paths, tools.project)).join(' ') || null;
}

async function hideFromImages(paths: readonly string[], project: string): Promise<string[]> {
  const [{ filesAsStarted, readersFor }, { readProject }, { listImageBuilds, needsFile, takesFile }] =
    await Promise.all([
      import('../../../diagnose/targets/project/model.ts'),
      import('../../../diagnose/sources/files/project/index.ts'),
      import('../../../diagnose/sources/files/project/image-builds.ts'),
    ]);
  // One app of a repository may be built from a folder above its own.
  const top = (findBuildsAround(resolve(project)).length > 0 && (await repositoryOf(project))) || project;
  const files = await filesAsStarted(top);
  const reading = readProject(files, await readersFor(files.paths));
  const pairs = listImageBuilds(reading, files).flatMap((build) =>
    paths
      .map((path) => ({ build, path, file: withSlashes(relative(top, path)) }))
      .filter(({ file }) => takesFile(build, file, files)),
  );
  // Builds may share their ignore file.
  const needed = pairs.filter(({ build, file }) => needsFile(build, file, reading, files));
  return pairs.flatMap((pair) => {
    const { build, path, file } = pair;
    const [context, ignoreFile] = [join(top, build.context), join(top, build.ignoreFile)];
    const takes = `${build.dockerfile} copies ${file}, which now has the password`;
    if (needed.includes(pair))
      return (
        `${takes}, and the image may need that file. Before the next build, give the container its settings at its ` +
        `start, by a mount or \`env_file\`, and add the file to ${build.ignoreFile}.`
      );
    if (needed.some((other) => other.file === file && other.build.ignoreFile === build.ignoreFile)) return [];
    return hideFromBuild(path, { context, ignoreFile }) ? [] : `${takes}, and ${build.ignoreFile} can't be written.`;
  });
}

/** A first password that an image would get fails the run. An image that had the old one is no worse off. */
export const reportExposure = (
  inImages: string | null,
  inGit: string | null,
  isFirst: boolean,
): Required<Pick<Result, 'unsaved' | 'warning'>> => ({
  unsaved: isFirst ? inImages : null,
  warning: [inGit, !isFirst && inImages].filter(Boolean).join(' ') || null,
});
