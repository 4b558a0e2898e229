import { basename, resolve } from 'node:path';
import { RediscueError } from '../../../common/errors/define.ts';
import { errors } from '../../../common/errors/errors.ts';
import { printable } from '../../../common/text/printable.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { isProgram } from '../../../run/diagnose/is-program.ts';
import type { World } from '../../command.ts';
import { otherSourceIn } from './container-choice.ts';
import type { DiagnoseCall } from './options.ts';

/** These run the app in a container or on another machine, where the hooks of this one aren't loaded. */
const runsElsewhere = /^(?:docker|podman|nerdctl|finch)(?:-compose)?$|^(?:kubectl|oc|skaffold|tilt)$/;

/** PowerShell removes `--` when it calls a script, such as the rediscue.ps1 that npm installs. */
const lacksDashes = ([first = '', ...rest]: readonly string[]): boolean =>
  process.platform === 'win32' && /^(?:node|np[mx]|pnpm|yarn)$/.test(first) && rest.length > 0;

/** The command after `--`. Null if there is none, or if these words are targets. */
export async function appCommand(call: DiagnoseCall, world: World): Promise<string[] | null> {
  const { options, dashesAt = lacksDashes(call.arguments) ? 0 : call.arguments.length } = call;
  const command = call.arguments.slice(dashesAt);
  const [name] = command;
  const project = resolve(world.folder, options.project ?? '.');
  if (name === undefined || !(await isProgram(command, project, world))) {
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
  const { refuseProcessManager } = await import('../../../diagnose/sources/watched-app/process-managers.ts');
  refuseProcessManager({ command, environment: world.environment }, project);
  return command;
}

/** The error for `-- kubectl …`, with the diagnosis of the cluster that it would have used. */
export function appInCluster(program: string, args: readonly string[]): RediscueError {
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  const option = (...names: string[]): string | undefined =>
    own
      .map((word, index) =>
        names.includes(word)
          ? own[index + 1]
          : names.map((name) => word.split(`${name}=`)).find(([before]) => before === '')?.[1],
      )
      .findLast((value) => value !== undefined);
  const [context, namespace] = [option('--context'), option('--namespace', '-n')];
  const flags = [
    `--context ${context === undefined ? `"$(${program} config current-context)"` : quoted(printable(context))}`,
    ...(namespace === undefined ? [] : [`--namespace ${quoted(printable(namespace))}`]),
  ];
  const { code, exit, message } = errors.appInContainer({ program });
  const hint = `Nothing was started. This reads your pods' logs and settings: rediscue diagnose ${flags.join(' ')}`;
  return new RediscueError(code, exit, message, hint);
}
