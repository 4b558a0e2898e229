import { errors } from '../../../common/errors.ts';
import { milliseconds, plural } from '../../../common/text/layout.ts';
import { saveFacts } from '../../../diagnose/facts-file.ts';
import { diagnose } from '../../../diagnose/index.ts';
import type { Report } from '../../../diagnose/report/contract.ts';
import { containersIn } from '../../../diagnose/report/text-container.ts';
import { isAppUnknown } from '../../../diagnose/report/verdict-line.ts';
import type { DiagnoseRequest } from '../../../diagnose/request.ts';
import type { Facts } from '../../../facts/index.ts';
import { diagnoseTargets } from '../../../run/diagnose/diagnose-project.ts';
import { type DiagnoseOptions, requestOf } from '../../../run/diagnose/request.ts';
import type { Outcome, World } from '../../command.ts';
import { failureJson, failureText } from '../../failure.ts';
import { repeatedCall } from '../../repeated-call.ts';
import { fixAndShow, formatOf, showReport } from '../../show-report.ts';
import { appCommand } from './app-command.ts';
import { containerCall } from './container-choice.ts';
import { checkContainer } from './container-copy.ts';
import { withErrorText } from './error-text.ts';
import { containerApp, namingApp, withContainerProject } from './in-container.ts';
import type { DiagnoseCall } from './options.ts';
import { watchApp } from './watch-app.ts';

export async function runDiagnose(given: DiagnoseCall, world: World): Promise<Outcome> {
  const container = containerCall(given);
  const typed = container ? await withContainerProject(given, container, world) : given;
  const command = container ? null : await appCommand(typed, world);
  const { call, pasted } = command ? { call: { ...typed, arguments: [] }, pasted: null } : await withErrorText(typed);
  const isForProgram = formatOf(call.options) !== 'text';
  const request = await requestOf({ ...optionsOf(call), pasted }, world);
  const app = container && (await containerApp(container, given, request, world));
  const repeated = repeatedCall('diagnose', app ? namingApp(given, call, app) : call, command ?? []);
  const options = { ...call.options, again: repeated, folder: request.project, ...(app && { canFix: false }) };
  const watch = (words: string[], isAgain: boolean) =>
    watchApp(words, request, { keep: options.keep, isForProgram, isAgain }, world);
  const { report, facts } = app
    ? await checkContainer(app, request, call.options, world)
    : await (command ? watch(command, false) : check(call, request, world));
  // An interrupted diagnosis is no verdict.
  if (world.signal.aborted) throw errors.interrupted({});
  const notes: string[] = [];
  if (options['save-facts'] !== undefined) {
    await saveFacts(options['save-facts'], facts);
    notes.push(`Facts saved in ${options['save-facts']}`);
  }
  const { manual } = await import('../../../diagnose/verdict.ts');
  // With --facts, the report itself is the answer.
  if (report.status === 'unknown' && options.facts === undefined)
    return unchecked(report, facts, await showReport(report, options, world, manual, notes), options, world);
  if (!options.fix) return showReport(report, options, world, manual, notes);
  const again = async () => (await (command ? watch(command, true) : diagnose(request, world.signal))).report;
  return fixAndShow(report, request.project, options, world, manual, again);
}

const optionsOf = ({ arguments: targets, options }: DiagnoseCall): DiagnoseOptions => ({
  ...options,
  targets,
  cloudFacts: options['cloud-facts'],
  noWrite: options['no-write'],
});

async function check(call: DiagnoseCall, request: DiagnoseRequest, world: World): ReturnType<typeof diagnose> {
  const started = performance.now();
  using _ = call.options.quiet
    ? null
    : world.progress(
        () =>
          'Checking ' +
          `${call.arguments.length === 0 ? "this project's Redis" : plural(call.arguments.length, 'target')}: ` +
          `${milliseconds(performance.now() - started)} of at most ${milliseconds(request.budgetMs)}`,
      );
  return await diagnoseTargets(request, world);
}

/** No target could be checked. The error document holds the report, which shows what the files say. */
function unchecked(
  report: Report,
  facts: Facts,
  shown: Outcome,
  options: DiagnoseCall['options'],
  world: World,
): Outcome {
  const { targets, notChecked } = report;
  if (isAppUnknown(report) || (containersIn(report)?.isNamed && targets.length === 0)) {
    const failure = errors.appNotSeen({ why: notChecked[0]?.why ?? 'nothing was seen' });
    // The text of the report already says why.
    return {
      ...shown,
      status: failure.exit,
      ...(formatOf(options) === 'json' && { stdout: failureJson(failure, report) }),
    };
  }
  // Without a target, its files could not be read in time.
  const reason = notChecked.find(
    ({ what }) => targets.length === 0 || targets.some(({ name }) => what.startsWith(name)),
  );
  const unknown = targets.length === 0 ? 'no file here names one' : 'this machine cannot reach it';
  // Servers could be contacted from here, so another place to run this wouldn't help.
  const isLate = (facts.outOfTime?.servers.length ?? 0) > 0 || facts.facts.some(({ probe }) => probe === 'ping');
  const why = reason?.why ?? unknown;
  const isInCluster = facts.facts.some(({ probe }) => probe === 'appPods');
  const failure = isLate ? errors.notAnswered({ why }) : errors.nothingLookedAt({ why, isInCluster });
  const stderr = `${shown.stderr ?? ''}${failureText(failure, world.stderr, false)}`;
  return {
    status: failure.exit,
    stdout: formatOf(options) === 'json' ? failureJson(failure, report) : shown.stdout,
    stderr,
  };
}
