import type { Context, Progress } from '../../common/command/context.ts';
import { errors, type RediscueError } from '../../common/errors/errors.ts';
import { isRoot } from '../../common/os/root.ts';
import { type Diagnosed, diagnose } from '../../diagnose/index.ts';
import type { DiagnoseRequest } from '../../diagnose/request.ts';
import { startCommandIn } from '../../diagnose/sources/files/start-command.ts';
import { NoTarget } from '../../diagnose/targets/no-target.ts';
import type { NotChecked } from '../../facts/index.ts';

/** Throws `diagnose/no-target`, after a note on what wasn't checked. */
export function diagnoseTargets(request: DiagnoseRequest, context: Context & Progress): Promise<Diagnosed> {
  return diagnose(request, context.signal).catch((thrown: unknown) => {
    throw thrown instanceof NoTarget ? noTargetError(thrown, request, context) : thrown;
  });
}

export function noTargetError(
  cause: NoTarget,
  { project }: DiagnoseRequest,
  { note }: Progress,
  closed: readonly NotChecked[] = [],
): RediscueError {
  for (const { what, why } of [...cause.notChecked.slice(0, 3), ...closed]) note?.(`Not checked: ${what}: ${why}\n`);
  const unused = cause.unused && { by: cause.unused.name, file: cause.unused.place.file, ...cause.unused.data };
  const hasClosedFiles = !isRoot() && cause.notChecked.some(({ kind }) => kind === 'closed-file');
  return errors.noTarget({ startCommand: startCommandIn(project), unused, hasClosedFiles }, { cause });
}
