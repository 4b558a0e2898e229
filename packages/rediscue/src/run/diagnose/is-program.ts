import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Context } from '../../common/command/context.ts';
import { errors } from '../../common/errors/errors.ts';
import { findProgram, isPath } from '../../common/os/find-program.ts';
import { withSlashes } from '../../common/os/windows.ts';
import { loadConfig } from '../../config/load.ts';
import { pathWith } from '../../diagnose/sources/watched-app/app-program.ts';
import { appErrors } from '../../diagnose/sources/watched-app/errors.ts';

/** Where one of these isn't installed, nobody means a host of that name. */
const starters = /^(?:np[mx]|pnpm|yarn|bun|deno|node|python3?|uv|poetry|ruby|bundle|rails|php|java|mvn|dotnet|go)$/;

/** Neither a URL, nor a host with its database, nor a socket. */
const programPath = /^[\w.-]*\/(?!\d*$|.*\.sock(?:et)?$)[\w ./-]+$/;

/** Whether the words after `--` are a command, and not targets. Throws if they can be neither. */
export async function isProgram(words: readonly string[], project: string, { environment }: Context): Promise<boolean> {
  const [name = ''] = words;
  const path = isPath(name)
    ? await findProgram(resolve(project, name))
    : await findProgram(name, (await pathWith(name, environment.PATH ?? '', project)) ?? environment.PATH ?? '');
  if (Object.hasOwn((await loadConfig(project))?.settings.targets ?? {}, name)) return false;
  // Folders and sockets can be executable, too.
  if (path !== null && statSync(path).isFile()) return true;
  const variable = /^(\w+)=/.exec(name)?.[1];
  if (variable !== undefined) throw errors.variableAsProgram({ name: variable });
  if (programPath.test(withSlashes(name)) || /^[a-z]:\\/i.test(name)) {
    const file = resolve(project, name);
    if (!existsSync(file)) throw appErrors.cannotStart({ program: name, code: 'ENOENT' });
    if (statSync(file).isFile()) throw appErrors.cannotStart({ program: name, code: 'EACCES' });
  }
  if (starters.test(name) || (words.length > 1 && (await isUnknownName(name))))
    throw appErrors.cannotStart({ program: name, code: 'ENOENT' });
  return false;
}

async function isUnknownName(word: string): Promise<boolean> {
  if (!/^[a-z][\w.-]*$/i.test(word)) return false;
  const { resolveHost } = await import('../../diagnose/sources/probes/wire/resolve.ts');
  return (await resolveHost(word, (ms) => ms, AbortSignal.timeout(5000))).addresses.length === 0;
}
