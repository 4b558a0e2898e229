import { errors } from '../../../common/errors/errors.ts';
import { isOnlySurveyed } from '../../../diagnose/report/text/running.ts';
import { readHistory } from '../../callbacks.ts';
import type { Outcome, World } from '../../command.ts';
import { failureJson, failureText, withReport } from '../../failure.ts';
import { repeatedCall } from '../../repeated-call.ts';
import { fixAndShow, formatOf, showReport } from '../../show-report.ts';
import { appCommand } from './app-command.ts';
import { containerCall } from './container-choice.ts';
import { type CheckOptions, type Diagnosis, diagnoseCommand, diagnoseServers } from './diagnose-project.ts';
import { withErrorText } from './error-text.ts';
import type { DiagnoseCall } from './options.ts';
import { appControls, startText } from './watch-app.ts';

export async function runDiagnose(given: DiagnoseCall, world: World): Promise<Outcome> {
  const isJson = formatOf(given.options) === 'json';
  const { diagnosis, call, command, isContainer } = await check(given, world);
  const { report, project, exitCode: status, failure, again, isOfMachine = false, isOutsideProject } = diagnosis;
  // Most commands have no --env, and would mean the Redis of this machine.
  if (call.options.env !== undefined && report.targets[0]) world.aboutEnvironment?.(report.targets[0].name);
  const isBroken = ['down', 'degraded'].includes(report.status);
  const isFound = isOfMachine || isOnlySurveyed(report);
  const machine = isFound ? await import('./of-machine.ts') : null;
  const isShown = isBroken || (isOutsideProject && machine?.isWorthShowing(report, project));
  // The error then lists the ways to name a Redis. In a project, a person is asked which one they mean.
  if (isOfMachine && failure && !isShown) throw withReport(failure, report);
  const found = machine?.foundIn(report, isOfMachine);
  if (found) world.aboutFound?.(found);
  const { observedIn } = await import('../../../diagnose/report/text/watched.ts');
  const repeated = repeatedCall('diagnose', call, command, observedIn(report)?.run.command);
  const options = { ...call.options, again: repeated, folder: project, canFix: !isContainer && !isOfMachine };
  const notes = options['save-facts'] === undefined ? [] : [`Facts saved in ${options['save-facts']}`];
  const { manual } = await import('../../../diagnose/verdict.ts');
  if (options.fix && again && failure === null)
    return fixAndShow({ report, project, again }, options, world, manual, { failOn: options['fail-on'] });
  const shown: Outcome = { status, ...(await showReport(report, options, world, manual, notes)) };
  if (isOfMachine && isBroken) {
    const { appsText } = await import('../../any-redis/index.ts');
    shown.stderr = (shown.stderr ?? '') + (await appsText(project, report, world));
  }
  if (failure === null) return shown;
  if (machine && isOutsideProject) {
    const { hint } = await machine.withShortHint(failure, world);
    if (formatOf(options) === 'text' && !options.quiet) return { ...shown, stderr: `${shown.stderr ?? ''}\n${hint}\n` };
  }
  // The report itself says why an app wasn't seen, and what is unclear in a log.
  const isOfLog = options.log !== undefined && report.targets.length === 0;
  const isSaid = failure.code === errors.table.appNotSeen.code || (isOfLog && formatOf(given.options) === 'text');
  const why = isSaid ? '' : failureText(failure, world.stderr, false);
  return {
    status,
    stdout: isJson ? failureJson(failure, report) : shown.stdout,
    stderr: `${shown.stderr ?? ''}${why}`,
  };
}

/** `call` and `command` in the result repeat the diagnosis. */
async function check(
  given: DiagnoseCall,
  world: World,
): Promise<{ diagnosis: Diagnosis; call: DiagnoseCall; command?: string[]; isContainer?: boolean }> {
  refuseBesidePid(given);
  const container = containerCall(given);
  if (container !== null) {
    refuseEnv(given, 'a container');
    return (await import('./in-container.ts')).checkInContainer(container, given, optionsOf(given, world), world);
  }
  const command = await appCommand(given, world);
  if (command !== null) {
    refuseEnv(given, 'a command');
    const call = { ...given, arguments: [] };
    const onStart = (isAgain: boolean) => {
      world.note(startText(command, call.options.keep, isAgain));
      return appControls(call.options, world);
    };
    return { diagnosis: await diagnoseCommand({ ...optionsOf(call, world), command, onStart }, world), call, command };
  }
  const { call, pasted } = await withErrorText(given);
  if (call.options.pid !== undefined) refuseEnv(call, '--pid');
  const running = { pid: call.options.pid };
  return { diagnosis: await diagnoseServers({ ...optionsOf(call, world), pasted, running }, world), call };
}

function refuseEnv({ options }: DiagnoseCall, other: string): void {
  if (options.env !== undefined)
    throw errors.conflictingOptions({
      options: `--env and ${other}`,
      why: "The app's own variables choose its Redis.",
    });
}

function refuseBesidePid({ options, arguments: words, dashesAt = words.length }: DiagnoseCall): void {
  const others = ['service', 'container', 'facts', 'context', 'namespace'] as const;
  const option = others.find((name) => options[name] !== undefined);
  if (options.pid === undefined || (option === undefined && dashesAt === words.length)) return;
  throw errors.conflictingOptions({
    options: `${option ? `--${option}` : 'a command'} and --pid`,
    why: '--pid checks a process that already runs on this machine.',
  });
}

const optionsOf = ({ arguments: targets, options }: DiagnoseCall, { progress }: World): CheckOptions => ({
  ...options,
  targets,
  failOn: options['fail-on'],
  readHistory,
  cloudFacts: options['cloud-facts'],
  noWrite: options['no-write'],
  saveFacts: options['save-facts'],
  ...(!options.quiet && { progress }),
});
