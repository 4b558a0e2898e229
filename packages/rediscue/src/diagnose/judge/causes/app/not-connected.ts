import { upperArticle } from '../../../../common/text/letter-case.ts';
import { appName, lastingName } from '../../../../facts/apps/app-entry.ts';
import type { AppError, SurveyedApp } from '../../../../facts/apps/surveyed-app.ts';
import { isLeftOut, unknownError } from '../../links/by-app.ts';
import { isSearched } from '../../links/by-setting.ts';
import { type CauseFinding, defineCause, type ProjectView } from '../define.ts';
import { type Action, fix, run } from '../fixes/index.ts';
import { startFailedService } from '../fixes/systemctl.ts';
import { quoted } from '../live/index.ts';
import { isSerious } from '../traits.ts';
import { appsOf } from './apps.ts';
import { brief } from './health-checks.ts';
import { errorsOfAllLogs } from './logged-errors.ts';
import { sentences } from './logged-words.ts';
import { refusalOf } from './service-errors.ts';
import { cannotLogIn, pointsNowhere } from './settings/compare.ts';
import { codesOfService } from './settings/of-services.ts';
import { sidesOf } from './settings/sides.ts';
import { type ComparedApp, comparedApps, inForce } from './settings/wrong.ts';

/** The apps that should use Redis and don't, for no known reason. */
export function unconnectedApps(project: ProjectView): SurveyedApp[] {
  const apps = appsOf(project).filter((app) => isLeftOut(app, project));
  if (apps.length === 0) return [];
  const explained = errorsOfAllLogs(project).flatMap((error) => (isSerious(error) ? error.writer?.name : []));
  const failed = project.machine.get('foundLogs')?.failedServices?.filter(({ error }) => error !== null) ?? [];
  return apps.filter(
    ({ name }) =>
      !explained.includes(name) &&
      codesOfService(name, project).length === 0 &&
      !failed.some((each) => each.name === name),
  );
}

/** A diagnosis in its own folder would read more of it. */
export const hasUnreadFolder = (app: SurveyedApp): boolean =>
  !app.isOfProject && !isSearched(app) && (app.runner !== 'unit' || app.isSetToUseRedis);

export const checkInItsFolder = (app: SurveyedApp): Action =>
  app.folder === null
    ? fix(`Check the settings of ${appName(app)}`, run('rediscue', 'diagnose', '--container', app.name))
    : fix(`Check the settings of ${appName(app)}`, run('rediscue', 'diagnose', '--project', app.folder));

function nextStep(app: SurveyedApp, error: AppError | undefined, { machine }: ProjectView): Action {
  const { runner, name } = app;
  if (hasUnreadFolder(app)) return checkInItsFolder(app);
  if (runner === 'container')
    return fix('Read its log', run(machine.get('appContainers')?.runtime ?? 'docker', 'logs', '--tail', '50', name));
  if (runner === 'unit') return fix('Read its log', run('sudo', 'journalctl', '--unit', name, '--lines', '50'));
  return fix(`Read ${error?.log ?? 'its log'}, and compare the app's settings with the server's`);
}

/** The error with which Redis refused all writes when systemd gave up on this service. */
function refusalBefore({ name }: SurveyedApp, { machine, targets }: ProjectView): string | undefined {
  const service = machine.get('foundLogs')?.failedServices?.find((each) => each.name === name);
  return service && targets.flatMap(({ endpoints }) => endpoints.flatMap((at) => refusalOf(at, service) ?? []))[0];
}

function findingOf(app: SurveyedApp, own: ComparedApp | undefined, project: ProjectView): CauseFinding {
  const error = unknownError(app, project.nowMs);
  const set = app.uses.find(({ seenBy }) => seenBy === 'variable' || seenBy === 'setting');
  const uses = set ? `is set to use Redis at ${set.address} (${set.setAt[0]})` : 'should use Redis';
  const crashes = app.restarts === 1 ? 'has just crashed' : 'keeps crashing';
  const otherReason = set?.setAt[0]
    ? `Perhaps the app ignores ${set.setAt[0]}. It may also fail for a reason other than Redis.`
    : 'It may fail for a reason other than Redis.';
  const refusal = refusalBefore(app, project);
  return {
    which: lastingName(app.name),
    basis: 'seen',
    severity: app.keepsCrashing ? 'error' : 'warning',
    summary: sentences(
      `${upperArticle(appName(app))} ${uses}, but ` +
        `${app.keepsCrashing ? `${crashes}, and has no connection` : 'has no connection to it'}.`,
      error && `Its last error is ${quoted(brief(error.text, 160))}.`,
      refusal ? `It may have exited when Redis answered ${refusal}.` : !error?.namesRedis && otherReason,
    ),
    why: `${appName(app)} has no connection to Redis`,
    evidence: project.machine.get('apps') ? 'apps' : 'appLog',
    concerns: [],
    remedies: [
      refusal !== undefined && fix('Start the app again', startFailedService(app.name)),
      nextStep(app, error, project),
    ],
    sides: own && sidesOf(own, null, inForce(own)),
  };
}

const ofTarget = [
  'config/localhost-in-container',
  'config/wrong-port',
  'config/change-not-applied',
  'network/name-not-found',
  'network/not-same-network',
];

/** Its setting is also known by its name, so the target's own causes judge it. */
const isOfTarget = (app: ComparedApp, { targets }: ProjectView): boolean =>
  targets.some(
    ({ consumers, declared }) =>
      consumers.some(({ program }) => program === app.program) &&
      declared?.sources.some(({ name }) => inForce(app).some((each) => each.name === name)),
  );

/** If their settings lead nowhere, that is why they have no connection. */
function findingsOf(project: ProjectView): CauseFinding[] {
  const compared = comparedApps(project);
  const all = unconnectedApps(project).map((app): CauseFinding => {
    const own = compared.find((each) => each.app === app.name);
    const found = findingOf(app, own, project);
    const fault = own && (pointsNowhere(own) ?? cannotLogIn(own));
    if (!fault) return found;
    const error = unknownError(app, project.nowMs);
    const logs = error && `It has no connection, and logs ${quoted(brief(error.text, 160))}.`;
    const summary = sentences(fault.summary, logs);
    return { ...found, ...fault, severity: 'critical', summary, causedBy: isOfTarget(own, project) ? ofTarget : [] };
  });
  const isSame = (one: CauseFinding, other: CauseFinding) =>
    one.severity === 'critical' && JSON.stringify(one.remedies) === JSON.stringify(other.remedies);
  return all.filter((each, at) => !all.slice(0, at).some((other) => isSame(each, other)));
}

export default defineCause({
  code: 'app/not-connected',
  scope: 'project',
  title: 'The app has no connection to Redis, and logs errors or keeps crashing',
  meaning:
    "Redis works from here, but that says nothing about this app. It may hide its client's error, or fail for " +
    'another reason before it connects.',
  detection:
    'A container, pod, unit or process is set to use Redis, and has no connection to it. It is a warning if the app ' +
    "has logged an error in the last ten minutes that Rediscue doesn't know, and an error if it keeps crashing. If a " +
    "setting of the app leads nowhere, or has another password than the server's, that is the reason.",
  advice: "Read the app's log, and compare its settings with the server's address and password.",
  detect: findingsOf,
});
