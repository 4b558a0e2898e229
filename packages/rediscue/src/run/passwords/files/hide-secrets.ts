import { join, relative, resolve } from 'node:path';
import { bytesOf } from '../../../common/files/bytes-of.ts';
import { repositoryOf } from '../../../common/files/in-repository.ts';
import { findBuildsAround, hideFromBuild, hideFromGit } from '../../../common/files/keep-private.ts';
import { isSettingsFile } from '../../../common/names/settings-file.ts';
import { withSlashes } from '../../../common/os/windows.ts';
import type { Result } from '../../plan/operation.ts';
import type { RunServer } from '../../servers/server.ts';
import type { Tools } from '../../servers/tools.ts';
import { configInProject, type GitTools, gitStateOf } from './in-git.ts';

/** Sentences about image builds. */
interface InImages {
  /** The builds that still take a file with the password. */
  exposed: string[];
  /** The rules that were added to their ignore files. */
  added: string[];
}

export type Exposure = Required<Pick<Result, 'unsaved' | 'warning'>>;

/**
 * Keeps the project's files that get a password out of `git add` and out of image builds. An undo leaves the rules,
 * which do no harm.
 */
export async function hideSecrets(files: readonly string[], tools: GitTools): Promise<InImages> {
  const paths = files.map((file) => resolve(tools.project, file));
  for (const path of paths.filter(isSettingsFile))
    if ((await gitStateOf(path, tools)) === 'untracked') hideFromGit(path);
  return paths.length === 0 ? { exposed: [], added: [] } : hideFromImages(paths, tools.project);
}

async function hideFromImages(paths: readonly string[], project: string): Promise<InImages> {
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
  const added: string[] = [];
  const exposed = pairs.flatMap((pair) => {
    const { build, path, file } = pair;
    const [context, ignoreFile] = [join(top, build.context), join(top, build.ignoreFile)];
    const takes = `${build.dockerfile} copies ${file}, which now has the password`;
    if (needed.includes(pair))
      return (
        `${takes}, and the image may need that file. Before the next build, give the container its settings at its ` +
        `start, by a mount or \`env_file\`, and add the file to ${build.ignoreFile}.`
      );
    if (needed.some((other) => other.file === file && other.build.ignoreFile === build.ignoreFile)) return [];
    const before = bytesOf(ignoreFile)?.length;
    if (!hideFromBuild(path, { context, ignoreFile })) return `${takes}, and ${build.ignoreFile} can't be written.`;
    if (bytesOf(ignoreFile)?.length !== before)
      added.push(`Added ${file} to ${build.ignoreFile}, so that no image gets the password.`);
    return [];
  });
  return { exposed: [...new Set(exposed)], added };
}

/** A first password that an image would get fails the run. An image that had the old one is no worse off. */
export const reportExposure = ({ exposed, added }: InImages, inGit: string | null, isFirst: boolean): Exposure => ({
  unsaved: (isFirst && exposed.join(' ')) || null,
  warning: [inGit, ...added, ...(isFirst ? [] : exposed)].filter(Boolean).join(' ') || null,
});

const plainPassword = /^[ \t]*((requirepass|masterauth|primaryauth)[ \t]+(?!""|'')\S|user[ \t].*[ \t]["']?>\S)/im;

/** Call it before the server saves a password in its configuration file. */
export async function hideConfig(at: RunServer, tools: Tools): Promise<Exposure> {
  const files = await configInProject(at, tools);
  const hadPassword = files.some((file) => plainPassword.test(bytesOf(resolve(tools.project, file))?.toString() ?? ''));
  return reportExposure(await hideSecrets(files, tools), null, !hadPassword);
}

export const withExposure = <Saved extends Exposure>(saved: Saved, exposure: Exposure | null): Saved => ({
  ...saved,
  unsaved: [saved.unsaved, exposure?.unsaved].filter(Boolean).join(' ') || null,
  warning: [saved.warning, exposure?.warning].filter(Boolean).join(' ') || null,
});
