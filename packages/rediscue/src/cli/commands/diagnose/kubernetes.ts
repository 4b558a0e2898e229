import { RediscueError } from '../../../common/define-errors.ts';
import { errors } from '../../../common/errors.ts';
import { printable } from '../../../common/printable.ts';
import { quoted } from '../../../common/quoted.ts';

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
