import { realpath } from 'node:fs/promises';
import { basename, dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import { repositoryOf } from '../../../common/files/in-repository.ts';
import { isSettingsFile } from '../../../common/names/settings-file.ts';
import { findProgram } from '../../../common/os/find-program.ts';
import type { Harm } from '../../plan/operation.ts';
import { keptStarts } from '../../saving/arguments.ts';
import type { RunServer } from '../../servers/server.ts';
import type { Tools } from '../../servers/tools.ts';

export type GitTools = Pick<Tools, 'project' | 'program' | 'environment'>;

const gitMs = 10_000;

/** Warns of each file that gets a password, if a commit would include it. Paths are relative to the project. */
export async function commitWarnings(files: readonly string[], tools: Tools, willHide = true): Promise<Harm[]> {
  const warnings: Harm[] = [];
  for (const file of files) {
    const state = await gitStateOf(file, tools);
    const reason =
      state !== 'unknown' ? "git doesn't ignore this file" : "git couldn't be asked whether it ignores this file";
    // `hideSecrets` makes git ignore it.
    const isHidden = state === 'untracked' && isSettingsFile(file) && willHide;
    if (state !== 'ignored' && !isHidden)
      warnings.push({ why: `Don't commit ${file} with the new password in it: ${reason}`, unless: null });
  }
  return warnings;
}

/** The same for the result of a step. */
export const commitWarningText = async (files: readonly string[], tools: Tools): Promise<string | null> =>
  (await commitWarnings(files, tools, false)).map(({ why }) => `${why}.`).join(' ') || null;

/** The server's configuration file, if it is in the project. The server saves `requirepass` there as plain text. */
export async function configInProject(at: RunServer, { project, folder }: Tools): Promise<string[]> {
  const info = await at.info();
  const mounted = keptStarts(folder)[info.get('run_id') ?? '']?.mounted;
  const path = await realpath(mounted ?? info.get('config_file') ?? '').catch(() => null);
  if (path === null) return [];
  const file = relative(await realpath(project), path);
  return isAbsolute(file) || file.startsWith(`..${sep}`) ? [] : [file];
}

/** `ignored` also without a repository. `unknown`: git is missing or fails. */
export type GitState = 'ignored' | 'untracked' | 'tracked' | 'unknown';

/** The file need not exist yet. */
export async function gitStateOf(file: string, tools: GitTools): Promise<GitState> {
  const given = resolve(tools.project, file);
  // The password goes to the target of a link, which may be in a submodule.
  const path = await realpath(given).catch(() => given);
  if ((await repositoryOf(dirname(path))) === null) return 'ignored';
  const git = await findProgram('git');
  if (git === null) return 'unknown';
  // `core.fsmonitor` would run a program that the repository names.
  const statusOf = async (...words: string[]): Promise<number> => {
    const argv = [git, '-C', dirname(path), '-c', 'core.fsmonitor=', ...words, `./${basename(path)}`];
    return (await tools.program(argv, { timeoutMs: gitMs })).status;
  };
  // A tracked file never counts as ignored.
  const status = await statusOf('check-ignore', '--quiet');
  if (status !== 1) return status === 0 ? 'ignored' : 'unknown';
  return (await statusOf('ls-files', '--error-unmatch')) === 0 ? 'tracked' : 'untracked';
}

/** Git tracks this redis.conf. */
export const takesNoPassword = async (file: string | undefined, tools: GitTools): Promise<boolean> =>
  file !== undefined && (await gitStateOf(file, tools)) === 'tracked';
