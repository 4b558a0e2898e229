import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Context } from '../../common/context.ts';
import { errors } from '../../common/errors.ts';
import { findProgram } from '../../common/find-program.ts';
import { printable } from '../../common/printable.ts';
import { loadConfig } from '../../config/load.ts';
import { appErrors } from '../../diagnose/app/errors.ts';

/** Where one of these isn't installed, nobody means a host of that name. */
const starters = /^(?:np[mx]|pnpm|yarn|bun|deno|node|python3?|uv|poetry|ruby|bundle|rails|php|java|mvn|dotnet|go)$/;

/** Whether the word after `--` is a program, and not a target. Throws if it can be neither. */
export async function isProgram(name: string, project: string, { environment }: Context): Promise<boolean> {
  const path = await findProgram(name.includes('/') ? resolve(project, name) : name, environment.PATH ?? '');
  // Folders and sockets can be executable, too.
  const isInstalled = path !== null && statSync(path).isFile();
  if (isInstalled || starters.test(name)) {
    if (Object.hasOwn((await loadConfig(project))?.settings.targets ?? {}, name)) return false;
    if (!isInstalled) throw appErrors.cannotStart({ program: name, code: 'ENOENT' });
    return true;
  }
  const variable = /^(\w+)=/.exec(name)?.[1];
  if (variable !== undefined) throw errors.variableAsProgram({ name: variable });
  if (/^(?:\.\.?|bin)\//.test(name) && path === null)
    throw appErrors.cannotStart({
      program: printable(name),
      code: existsSync(resolve(project, name)) ? 'EACCES' : 'ENOENT',
    });
  return false;
}
