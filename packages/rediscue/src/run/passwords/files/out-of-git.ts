import { join, posix } from 'node:path';
import { bytesOf } from '../../../common/files/bytes-of.ts';
import { isEnvFile, isSettingsFile } from '../../../common/names/settings-file.ts';
import { quoted } from '../../../common/text/quoted.ts';
import type { ProgramFact } from '../../../facts/index.ts';
import { envFileOf } from '../../../facts/project/compose-env-file.ts';
import { runErrors } from '../../contract/errors.ts';
import type { PasswordChange } from './add-or-remove.ts';
import { savedModel } from './clients.ts';
import type { Draft } from './drafts.ts';
import { type GitTools, gitStateOf } from './in-git.ts';

const formsOf = (password: string | null): string[] =>
  password ? [...new Set([password, encodeURIComponent(password)])] : [];

/**
 * Takes a new password out of each file that git has. A compose file refers to an ignored env file instead, which is
 * added to `drafts`. So is the `.gitignore` for an env file that git doesn't have yet. Returns the drafts for which
 * that isn't possible, each with the tracked file that would get the password.
 */
export async function keepOutOfGit(
  drafts: Draft[],
  changes: readonly PasswordChange[],
  tools: GitTools,
): Promise<Map<string, string>> {
  const tracked = new Map<string, string>();
  const { programs } = await savedModel(tools.project);
  for (const draft of [...drafts]) {
    const { file, before, lines } = draft;
    const added = changes
      .flatMap(({ next }) => formsOf(next))
      .filter((text) => !before.includes(text) && lines.some((line) => line.includes(text)));
    if (added.length === 0) continue;
    const state = await gitStateOf(file, tools);
    const [envFile] = programs.flatMap(({ fact }) => envFileFor(file, fact) ?? []);
    if (envFile === undefined && state === 'tracked') tracked.set(file, file);
    if (state === 'untracked' && isEnvFile(file)) await ignoredDraft(file, drafts, tools);
    if (envFile === undefined || state === 'ignored') continue;
    const env = await ignoredDraft(envFile, drafts, tools);
    if (env === null) {
      tracked.set(file, envFile);
      continue;
    }
    for (const text of added) {
      const name = variableFor(text, env, drafts, tools);
      draft.lines = draft.lines.map((line) => referring(line, text, name));
    }
  }
  return tracked;
}

/** The env file of the main compose file also fills those that it includes. Null: `file` isn't this service's. */
function envFileFor(file: string, service: ProgramFact): string | null {
  const { format, compose, place, command } = service;
  const files = [...(compose?.files ?? []), place.file, command?.place.file];
  if (format !== 'compose' || !/\.ya?ml$/.test(file) || !files.includes(file)) return null;
  return envFileOf({ ...service, place: { file: files[0] ?? file } });
}

/** Why a file can't get the password, and the way on. `then`: what to do once that is out of the way. */
export const trackedObstacle = (file: string, then = 'run this again'): { why: string; instead: string } => ({
  why: `git tracks ${file}, which would get the password`,
  instead: isSettingsFile(file)
    ? `Keep it on this machine only, and ${then}:\n` +
      `git rm --cached ${quoted(file)} && echo ${quoted(file)} >>.gitignore`
    : `Let it read the address from REDIS_URL, set that in a .env that git ignores, and ${then}.`,
});

export function refuseTracked(files: readonly { tracked?: string | undefined }[]): void {
  for (const { tracked } of files) if (tracked !== undefined) throw runErrors.notPossible(trackedObstacle(tracked));
}

function draftOf(file: string, drafts: Draft[], project: string): Draft {
  const known = drafts.find((each) => each.file === file);
  if (known !== undefined) return known;
  const before = bytesOf(join(project, file)) ?? Buffer.alloc(0);
  const draft = { file, before, lines: before.toString('latin1').split('\n'), sourcesAt: () => [] };
  // It is written before the files that need it.
  drafts.unshift(draft);
  return draft;
}

/** A draft keeps its number of lines, so the new one becomes a part of the last. */
function append({ lines }: Draft, line: string): void {
  const end = lines[0]?.endsWith('\r') ? '\r\n' : '\n';
  const last = lines.pop() ?? '';
  lines.push(`${last}${/(^|\n)$/.test(last) ? '' : end}${line}${end}`);
}

async function ignoredDraft(file: string, drafts: Draft[], tools: GitTools): Promise<Draft | null> {
  const [state, project] = [await gitStateOf(file, tools), tools.project];
  if (state === 'tracked') return null;
  const env = draftOf(file, drafts, project);
  if (state === 'ignored') return env;
  const [ignore, rule] = [draftOf(posix.join(file, '../.gitignore'), drafts, project), `/${posix.basename(file)}`];
  if (!ignore.lines.at(-1)?.trimEnd().endsWith(rule)) append(ignore, rule);
  return env;
}

/** A name that the project or the shell has may be the password of another server. */
function variableFor(text: string, env: Draft, drafts: readonly Draft[], { environment }: GitTools): string {
  const lines = env.lines.flatMap((line) => line.split('\n'));
  const known = lines.map((line) => /^(\w+)=(["']?)(.*)\2\r?$/.exec(line)).find((found) => found?.[3] === text)?.[1];
  if (known !== undefined) return known;
  for (let number = 1; ; number += 1) {
    const name = `REDIS_PASSWORD${number === 1 ? '' : `_${number}`}`;
    if (name in environment || [...lines, ...drafts.map(({ before }) => before)].some((each) => each.includes(name)))
      continue;
    append(env, `${name}=${text}`);
    return name;
  }
}

/** Between brackets, a value with braces needs quotes. */
function referring(line: string, text: string, name: string): string {
  const isFlow = /(?<!\$)[[{]|,\s*$|^\s*\S+\s*\]?\s*$/.test(line);
  return line.replaceAll(/"[^"]*"|'[^']*'|[^\s"',[\]{}]+/g, (word) => {
    const changed = word.replaceAll(text, () => `\${${name}:?}`);
    return changed !== word && isFlow && !/^["']/.test(word) ? `"${changed}"` : changed;
  });
}
