import type { Context, Progress } from '../../common/context.ts';
import { errors } from '../../common/errors.ts';
import { startCommandIn } from '../../diagnose/files/start-command.ts';
import { diagnose, NoTarget } from '../../diagnose/index.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import type { DiagnoseRequest } from '../../diagnose/request.ts';
import { offered } from '../fix/offered.ts';
import { type DiagnoseOptions, requestOf } from './request.ts';

/** `rediscue diagnose` without an app. If no server could be checked, the report's status is `unknown`. */
export async function diagnoseProject(options: DiagnoseOptions, context: Context & Progress): Promise<Report> {
  const request = await requestOf(options, context);
  const { report } = await diagnoseTargets(request, context);
  // An interrupted diagnosis is no verdict.
  if (context.signal.aborted) throw errors.interrupted({});
  return report.status === 'unknown' ? report : offered(report, request.project, context.environment);
}

/** Throws `diagnose/no-target`, after a note on what wasn't checked. */
export function diagnoseTargets(request: DiagnoseRequest, context: Context & Progress): ReturnType<typeof diagnose> {
  return diagnose(request, context.signal).catch((thrown: unknown) => {
    if (!(thrown instanceof NoTarget)) throw thrown;
    for (const { what, why } of thrown.notChecked.slice(0, 3)) context.note?.(`Not checked: ${what}: ${why}\n`);
    throw errors.noTarget({ startCommand: startCommandIn(request.project) }, { cause: thrown });
  });
}
