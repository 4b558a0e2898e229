import { existsSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { errors } from '../../../common/errors.ts';
import { findProgram } from '../../../common/find-program.ts';
import { printable } from '../../../common/printable.ts';
import { loadConfig } from '../../../config/load.ts';
import { appErrors } from '../../../diagnose/app/errors.ts';
import type { World } from '../../command.ts';
import { otherSourceIn } from './container-choice.ts';
import { appInCluster } from './kubernetes.ts';
import type { DiagnoseCall } from './options.ts';

/** These run the app in a container or on another machine, where the hooks of this one aren't loaded. */
const runsElsewhere = /^(?:docker|podman|nerdctl|finch)(?:-compose)?$|^(?:kubectl|oc|skaffold|tilt)$/;

/** The command after `--`. Null if there is none, or if these words are targets. */
export async function appCommand(call: DiagnoseCall, world: World): Promise<string[] | null> {
  const { options, dashesAt = call.arguments.length } = call;
  const command = call.arguments.slice(dashesAt);
  const [name] = command;
  if (name === undefined || !(await isProgram(name, resolve(world.folder, options.project ?? '.'), world))) {
    if (options.keep) throw errors.keepWithoutCommand({});
    return null;
  }
  if (world.isUnattended) throw errors.appNotTyped({});
  if (/^(?:kubectl|oc)$/.test(basename(name))) throw appInCluster(basename(name), command.slice(1));
  if (runsElsewhere.test(basename(name))) throw errors.appInContainer({ program: basename(name) });
  const other = dashesAt > 0 ? 'TARGET' : otherSourceIn(options);
  if (other !== undefined)
    throw errors.conflictingOptions({
      options: `${other} and a command`,
      why: 'With a command, Rediscue checks what that app connects to.',
    });
  return command;
}

/** Throws for a word that can't be a target either. */
async function isProgram(name: string, project: string, { environment }: World): Promise<boolean> {
  const path = await findProgram(name.includes('/') ? resolve(project, name) : name, environment.PATH ?? '');
  // Folders and sockets can be executable, too.
  if (path !== null && statSync(path).isFile())
    return !Object.hasOwn((await loadConfig(project))?.settings.targets ?? {}, name);
  const variable = /^(\w+)=/.exec(name)?.[1];
  if (variable !== undefined) throw errors.variableAsProgram({ name: variable });
  if (/^(?:\.\.?|bin)\//.test(name) && path === null)
    throw appErrors.cannotStart({
      program: printable(name),
      code: existsSync(resolve(project, name)) ? 'EACCES' : 'ENOENT',
    });
  return false;
}
