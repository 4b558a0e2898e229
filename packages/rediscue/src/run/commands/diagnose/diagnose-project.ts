import type { Context, Progress } from '../../../common/command/context.ts';
import { durationOf } from '../../../common/command/duration-option.ts';
import { documentInUse } from '../../../common/command/printed-command.ts';
import { errors, type RediscueError } from '../../../common/errors/errors.ts';
import { isRoot } from '../../../common/os/root.ts';
import { milliseconds, plural } from '../../../common/text/layout.ts';
import { type Diagnosed, diagnose } from '../../../diagnose/index.ts';
import type { Report } from '../../../diagnose/report/contract.ts';
import { logIn, strangeError } from '../../../diagnose/report/links/unlinked.ts';
import { containersIn } from '../../../diagnose/report/text/container.ts';
import { verdictOf } from '../../../diagnose/report/verdict/index.ts';
import { doubtedApps, isAppUnknown, outOfReach } from '../../../diagnose/report/verdict/unproven.ts';
import type { DiagnoseRequest } from '../../../diagnose/request.ts';
import { startCommandIn } from '../../../diagnose/sources/files/start-command.ts';
import { saveFacts } from '../../../diagnose/sources/saved-facts.ts';
import { NoTarget } from '../../../diagnose/targets/no-target.ts';
import type { AppRun } from '../../../diagnose/watched-app.ts';
import type { Link } from '../../../facts/diagnosis/link.ts';
import { serverStateText } from '../../../facts/hosting/server-name.ts';
import type { NotChecked } from '../../../facts/index.ts';
import { type DiagnoseOptions, requestOf } from '../../diagnose/request.ts';
import { offered } from '../../fix/offered.ts';
import { exactFix } from '../../fix/plan.ts';
import { withCheckedOffers } from '../offers/index.ts';

export interface CheckOptions extends DiagnoseOptions, Pick<Progress, 'progress'> {
  /** The file to save the facts in. */
  saveFacts?: string | undefined;
  /** Also checks the apps that already run, or only the one with this ID. The agent doesn't ask for that. */
  running?: { pid: string | undefined; staysInProject?: boolean };
  /** A program reads the answer, and expects the error document unless the machine is broken. */
  isJson?: boolean;
}

export type Checked = Diagnosed;

export interface Diagnosis {
  report: Report;
  /** The folder that the report's paths begin in. */
  project: string;
  /** Why nothing could be checked; null if something was. The report then only has what the files say. */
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
  const { error, isInProject, closed } = checked.missing;
  const isAnswer = isInProject ? hasOwnApp(diagnosis.report) : answersForMachine(diagnosis.report, options);
  const failure = isAnswer ? null : noTargetError(error, request, context, closed);
  return { ...diagnosis, failure, isOfMachine: true, isOutsideProject: !isInProject };
}

const runningApps = ({ links = [] }: Report): Link[] => links.filter(({ app, isRunning }) => app !== null && isRunning);

/** Without an app of its own, a stranger's healthy Redis must not turn a project green, nor a broken one red. */
const hasOwnApp = (report: Report): boolean =>
  report.status !== 'unknown' && runningApps(report).some(({ isOfProject }) => isOfProject);

function answersForMachine(report: Report, { isJson }: CheckOptions): boolean {
  if (report.status === 'down' || report.status === 'degraded') return true;
  // An app that logs an error about Redis was seen too, although it has no link.
  const isAppSeen =
    runningApps(report).some(({ state }) => state === 'works') || strangeError(report)?.app?.state === 'running';
  return !isJson && report.status === 'healthy' && isAppSeen;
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

/** Throws `diagnose/no-target`, after a note on what wasn't checked. */
export function diagnoseTargets(request: DiagnoseRequest, context: Context & Progress): Promise<Checked> {
  return diagnose(request, context.signal).catch((thrown: unknown) => {
    throw thrown instanceof NoTarget ? noTargetError(thrown, request, context) : thrown;
  });
}

function noTargetError(
  cause: NoTarget,
  { project }: DiagnoseRequest,
  { note }: Progress,
  closed: readonly NotChecked[] = [],
): RediscueError {
  for (const { what, why } of [...cause.notChecked.slice(0, 3), ...closed]) note?.(`Not checked: ${what}: ${why}\n`);
  const unused = cause.unused && { by: cause.unused.name, file: cause.unused.place.file, ...cause.unused.data };
  const hasClosedFiles = !isRoot() && cause.notChecked.some(({ why }) => why.includes('EACCES'));
  return errors.noTarget({ startCommand: startCommandIn(project), unused, hasClosedFiles }, { cause });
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
  context: Context,
): Promise<Diagnosis> {
  const report = await finished(checked, request, context);
  // An interrupted diagnosis is no verdict.
  if (context.signal.aborted) throw errors.interrupted({});
  if (options.saveFacts !== undefined) await saveFacts(options.saveFacts, checked.facts);
  // With saved facts, the report itself is the answer.
  const isUnchecked = verdictOf(report, { isAnswer: options.facts !== undefined }).exit === 3;
  return { report, project: request.project, failure: isUnchecked ? await whyUnchecked(checked) : null };
}

async function whyUnchecked({ report, facts }: Checked): Promise<RediscueError> {
  const { targets, notChecked } = report;
  if (isAppUnknown(report) || (containersIn(report)?.isNamed && targets.length === 0))
    return errors.appNotSeen({ why: notChecked[0]?.why ?? 'nothing was seen' });
  const [doubted] = [...doubtedApps(report), ...outOfReach(report)];
  const doubt = doubted && notChecked.find(({ what }) => what.startsWith(`${doubted.target} `));
  if (doubt) return errors.appNotSeen({ why: doubt.why });
  const log = logIn(report);
  if (log?.events.some(({ deploy, isRedis }) => deploy && isRedis))
    return errors.appNotSeen({ why: 'the error in its log is from before the last deploy' });
  // Without a target, its files could not be read in time.
  const reason = notChecked.find(
    ({ what }) => targets.length === 0 || targets.some(({ name }) => what.startsWith(name)),
  );
  const { uncheckedServices } = await import('../../../diagnose/judge/not-checked/outsiders.ts');
  const { projectView } = await import('../../../diagnose/judge/view.ts');
  const [deployed] = reason === undefined ? uncheckedServices(projectView(facts)) : [];
  if (deployed !== undefined) return errors.nothingLookedAt({ why: deployed.why, isInCluster: false });
  // Without a target, nothing else in the message says what "it" is.
  const about = targets.length === 0 && reason?.why.startsWith('it ') ? `${reason.what}${reason.why.slice(2)}` : null;
  const why =
    about ?? reason?.why ?? (targets.length === 0 ? 'no file here names one' : 'this machine cannot reach it');
  // Servers could be contacted from here, so another place to run this wouldn't help.
  const isLate = (facts.outOfTime?.servers.length ?? 0) > 0 || facts.facts.some(({ probe }) => probe === 'ping');
  const isInCluster = facts.facts.some(({ probe }) => probe === 'appPods');
  const local = log?.platform ? undefined : onHost(report);
  return isLate ? errors.notAnswered({ why }) : errors.nothingLookedAt({ why, isInCluster, local });
}

/** The files may only describe a deployment, while the app is developed with its client's default address. */
function onHost({ running }: Report): string | undefined {
  const server = running?.servers.find(
    ({ runner, mode, port }) => runner !== 'container' && mode === 'server' && port === 6379,
  );
  return server && serverStateText(server);
}
