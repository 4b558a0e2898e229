import { realpath } from 'node:fs/promises';
import { basename, dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import { findProgram } from '../common/find-program.ts';
import { repositoryOf } from '../common/in-repository.ts';
import type { Harm } from './operation.ts';
import type { RunServer } from './server.ts';
import type { Tools } from './tools.ts';

const gitMs = 10_000;

/** Warns of each file that gets a password, if a commit would include it. Paths are relative to the project. */
export async function commitWarnings(files: readonly string[], tools: Tools): Promise<Harm[]> {
  const warnings: Harm[] = [];
  for (const file of files) {
    const isExposed = await wouldBeCommitted(file, tools);
    const reason = isExposed ? "git doesn't ignore this file" : "git couldn't be asked whether it ignores this file";
    if (isExposed !== false)
      warnings.push({ why: `Don't commit ${file} with the new password in it: ${reason}`, unless: null });
  }
  return warnings;
}

/** The same for the result of a step. */
export const commitWarningText = async (files: readonly string[], tools: Tools): Promise<string | null> =>
  (await commitWarnings(files, tools)).map(({ why }) => `${why}.`).join(' ') || null;

/** The server's configuration file, if it is in the project. The server saves `requirepass` there as plain text. */
export async function configInProject(at: RunServer, { project }: Tools): Promise<string[]> {
  const path = await realpath((await at.info()).get('config_file') ?? '').catch(() => null);
  if (path === null) return [];
  const file = relative(await realpath(project), path);
  return isAbsolute(file) || file.startsWith(`..${sep}`) ? [] : [file];
}

/** Null: the file is in a repository, but git is missing or fails. */
async function wouldBeCommitted(file: string, tools: Tools): Promise<boolean | null> {
  // The password goes to the target of a link, which may be in a submodule.
  const path = await realpath(resolve(tools.project, file)).catch(() => null);
  if (path === null || (await repositoryOf(dirname(path))) === null) return false;
  const git = await findProgram('git');
  if (git === null) return null;
  // `core.fsmonitor` would run a program that the repository names. A tracked file never counts as ignored.
  const argv = [git, '-C', dirname(path), '-c', 'core.fsmonitor=', 'check-ignore', '--quiet', `./${basename(path)}`];
  const { status } = await tools.program(argv, { timeoutMs: gitMs });
  return status > 1 ? null : status === 1;
}
