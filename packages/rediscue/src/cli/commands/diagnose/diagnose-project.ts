import type { Context, Progress } from '../../../common/command/context.ts';
import { durationOf } from '../../../common/command/duration-option.ts';
import { documentInUse } from '../../../common/command/printed-command.ts';
import { errors, type RediscueError } from '../../../common/errors/errors.ts';
import { milliseconds, plural } from '../../../common/text/layout.ts';
import { type Diagnosed, diagnose } from '../../../diagnose/index.ts';
import type { Report } from '../../../diagnose/report/contract.ts';
import { decideExitCode, type ExitCode } from '../../../diagnose/report/verdict/exit-code.ts';
import type { DiagnoseRequest } from '../../../diagnose/request.ts';
import { saveFacts } from '../../../diagnose/sources/saved-facts.ts';
import type { AppRun } from '../../../diagnose/watched-app.ts';
import { whyUnchecked } from '../../../diagnose/why-unchecked.ts';
import { withCheckedOffers } from '../../../run/commands/offers/index.ts';
import { diagnoseTargets, noTargetError } from '../../../run/diagnose/diagnose-targets.ts';
import { type DiagnoseOptions, requestOf } from '../../../run/diagnose/request.ts';
import { offered } from '../../../run/fix/offered.ts';
import { exactFix } from '../../../run/fix/plan.ts';

export interface CheckOptions extends DiagnoseOptions, Pick<Progress, 'progress'> {
  /** As `--fail-on`. */
  failOn?: string;
  /** The file to save the facts in. */
  saveFacts?: string | undefined;
  /** Also checks the apps that already run, or only the one with this ID. The agent doesn't ask for that. */
  running?: { pid: string | undefined; staysInProject?: boolean };
}

export type Checked = Diagnosed;

export interface Diagnosis {
  report: Report;
  /** The folder that the report's paths begin in. */
  project: string;
  exitCode: ExitCode;
  /** The reason for exit code 2 or 3. The report then only has what the files say. */
  failure: RediscueError | null;
  /** The project has no Redis, and the report is about the other servers of this machine. */
  isOfMachine?: true;
  /** The same, in a folder that is no project: the machine is then the subject. */
  isOutsideProject?: boolean;
  /** Checks again after a fix. Absent if a changed file doesn't reach the app. */
  again?: () => Promise<Report>;
}

/** How a person follows and stops a watched app. It is disposed of when the app has stopped. */
export type AppControls = Omit<AppRun, 'command'> & Disposable;

export interface AppOptions extends CheckOptions {
  /** Only a command that a person has typed may be given. */
  command: readonly string[];
  /** Called before each start. `isAgain`: the app runs a second time, to check a fix. */
  onStart(isAgain: boolean): AppControls;
}

/** `rediscue diagnose --json` for the agent and assistants. If no server could be checked, the status is `unknown`. */
export async function diagnoseProject(
  options: DiagnoseOptions & Pick<CheckOptions, 'running'>,
  context: Context,
): Promise<Report> {
  const { report, project } = await diagnoseServers(options, context);
  return report.status === 'unknown' ? report : offered(report, project, context.environment);
}

/** `rediscue diagnose` without an app. Throws `diagnose/no-target`. */
export async function diagnoseServers(options: CheckOptions, context: Context & Progress): Promise<Diagnosis> {
  const request = await withRunningApps(options, context);
  const checked = await checkTargets(request, options, context);
  const next = isLogAnswered(checked.report) ? withoutGivenLog(request) : request;
  const again = async () => finished(await diagnose(next, context.signal), next, context);
  const diagnosis = await diagnosisOf(checked, request, options, context);
  if (checked.missing === undefined) return { ...diagnosis, again };
  return { ...diagnosis, isOfMachine: true, isOutsideProject: !checked.missing.isInProject };
}

/** Each error of the log has a cause that `--fix` can change. */
function isLogAnswered({ rootCauses, findings, loggedError }: Report): boolean {
  if (loggedError === undefined || loggedError.environments !== undefined) return false;
  const fixable = rootCauses.filter(exactFix).flatMap(({ chain }) => chain.map(({ code }) => code));
  return findings.every(({ code, explainedBy }) => code !== 'app/logged-error' || fixable.includes(explainedBy ?? ''));
}

/** A given log was written before the change, and would show the old error for ever. */
function withoutGivenLog(request: DiagnoseRequest): DiagnoseRequest {
  const { log, ...rest } = request;
  return log?.from === 'argument' ? rest : request;
}

async function withRunningApps(options: CheckOptions, context: Context): Promise<DiagnoseRequest> {
  const { running } = options;
  if (running?.pid === undefined) {
    let request = await requestOf(options, context);
    if (!running || request.kubernetes) return request;
    request = { ...request, mayRunElsewhere: true };
    const { named } = request;
    if (named !== undefined) {
      const { runsHere, withoutShellsRedis } = await import('../../../diagnose/targets/named-environment.ts');
      request = await withoutShellsRedis(named, request, context.signal);
      // What runs on this machine isn't part of another environment.
      if (!runsHere(named)) return { ...request, isOnlyNamed: true };
    }
    if (process.platform === 'win32') return request;
    return {
      ...request,
      surveys: true,
      staysInProject: request.targets.length === 0 && running.staysInProject === true,
    };
  }
  const windowMs = durationOf('--window', options.window ?? '10s', 10, 600_000);
  const { namedProcess } = await import('../../../diagnose/sources/probes/running/find.ts');
  const { pid, folder } = await namedProcess(running.pid, context.folder, context.signal);
  const request = await requestOf({ ...options, project: options.project ?? folder, window: undefined }, context);
  return { ...request, process: { pid, windowMs } };
}

/** `rediscue diagnose -- COMMAND` */
export async function diagnoseCommand(options: AppOptions, context: Context): Promise<Diagnosis> {
  const request = await requestOf(options, context);
  const { diagnoseApp } = await import('../../../diagnose/watched-app.ts');
  const { command } = options;
  const check = (isAgain: boolean) =>
    checkWatched(options.onStart(isAgain), (run) =>
      diagnoseApp(request, { ...run, command, input: 'inherit' }, context.signal),
    );
  const again = async () => withCheckedOffers(await check(true), request, context);
  return { ...(await diagnosisOf(await check(false), request, options, context)), again };
}

/** Throws `cli/interrupted` if the person has cancelled it. */
export async function checkWatched(
  controls: AppControls,
  check: (run: Omit<AppRun, 'command'>) => Promise<Checked | null>,
): Promise<Checked> {
  using run = controls;
  const checked = await check(run);
  if (checked === null || run.isCancelled?.()) throw errors.interrupted({});
  return checked;
}

/** `diagnoseTargets`, with its progress. */
export async function checkTargets(
  request: DiagnoseRequest,
  options: CheckOptions,
  context: Context & Progress,
): Promise<Checked> {
  const { targets } = request;
  const budgetMs = request.budgetMs + (request.process?.windowMs ?? 0);
  const started = performance.now();
  const what = targets.length === 0 ? "this project's Redis" : plural(targets.length, 'target');
  using _ = options.progress?.(
    () => `Checking ${what}: ${milliseconds(performance.now() - started)} of at most ${milliseconds(budgetMs)}`,
  );
  return await diagnoseTargets(request, context);
}

async function finished(checked: Checked, request: DiagnoseRequest, context: Context): Promise<Report> {
  const [only, ...more] = checked.chosen?.written ? checked.chosen.targets : [];
  // Of several targets, each command names its own already.
  return documentInUse(await withCheckedOffers(checked, request, context), more.length === 0 ? only?.fact.name : null);
}

/** The last step of every diagnosis. It saves the facts. */
export async function diagnosisOf(
  checked: Checked,
  request: DiagnoseRequest,
  options: CheckOptions,
  context: Context & Progress,
): Promise<Diagnosis> {
  const report = await finished(checked, request, context);
  // An interrupted diagnosis is no verdict.
  if (context.signal.aborted) throw errors.interrupted({});
  if (options.saveFacts !== undefined) await saveFacts(options.saveFacts, checked.facts);
  const { missing } = checked;
  const exitCode = decideExitCode(report, {
    failOn: options.failOn,
    needsNoServer: options.facts !== undefined,
    missing,
  });
  const diagnosis = { report, project: request.project, exitCode };
  if (missing && exitCode === 2)
    return { ...diagnosis, failure: noTargetError(missing.error, request, context, missing.closed) };
  return { ...diagnosis, failure: exitCode === 3 ? await whyUnchecked(checked) : null };
}
