// What was seen of each app's use of Redis. The verdict follows from this, and causes only explain it.
import { addressText } from '../../../common/network/address.ts';
import type { Link } from '../../../facts/diagnosis/link.ts';
import { stages } from '../../../facts/diagnosis/stage.ts';
import { yourApp } from '../../../facts/diagnosis/subjects.ts';
import type { LoggedError } from '../causes/app/error-kinds.ts';
import { reportsRedisWorks } from '../causes/app/health-checks.ts';
import { hostedErrors } from '../causes/app/hosted-errors.ts';
import { errorsOfAllLogs } from '../causes/app/logged-errors.ts';
import type { ProjectView, TargetView } from '../causes/view.ts';
import { isRunning, isSubject, isTyped, type LinkedApp, linkedApps } from './apps.ts';
import { byError, bySilence, byUnnamedApp } from './by-app.ts';
import { byProbe } from './by-probe.ts';
import { byQueue } from './by-queue.ts';
import { byServer } from './by-server.ts';
import { bySettings, hasRightPassword } from './by-setting.ts';
import { isDisproved } from './guesses.ts';
import type { Sighting } from './sighting.ts';

type Owner = Pick<Link, 'app' | 'isRunning' | 'isOfProject'>;

/**
 * The first that fits is the link. A failed probe comes before the server's list of clients: a connection that was
 * opened earlier doesn't show that the settings still work.
 */
const precedence: readonly ((sighting: Sighting) => boolean)[] = [
  ({ witness, state }) => witness === 'app' && state === 'fails',
  ({ witness, state }) => witness === 'server' && state === 'fails',
  ({ witness, state }) => witness === 'app' && state === 'works',
  ({ witness, state }) => witness === 'probe' && state === 'fails',
  ({ witness }) => witness === 'app',
  ({ witness }) => witness === 'server',
  ({ reason }) => reason === 'other-settings',
  () => true,
];

const rankOf = (sighting: Sighting): number => precedence.findIndex((fits) => fits(sighting));

/** Of several failures, the earliest stage counts: the app hasn't passed it with every client. */
const strongestFirst = (a: Sighting, b: Sighting): number => rankOf(a) - rankOf(b) || stages[a.stage] - stages[b.stage];

function addressOf({ declared }: TargetView): string | null {
  const [first] = declared?.addresses ?? [];
  return declared?.path ?? (first ? addressText(first) : null);
}

/** One link for each address. */
function linksFrom(owner: Owner, sightings: readonly Sighting[], { nowMs }: ProjectView): Link[] {
  const byAddress = Map.groupBy(sightings.toSorted(strongestFirst), ({ target, address }) => target ?? address ?? null);
  return [...byAddress.values()].flatMap((same) =>
    same.slice(0, 1).map(({ target, address, at = new Date(nowMs).toISOString(), ...seen }) => ({
      ...owner,
      target: target?.name ?? null,
      address: address ?? (target && addressOf(target)),
      ...seen,
      at,
    })),
  );
}

/** The files' settings work, but its process has others. */
const byDifference = ({ process, targets }: LinkedApp): Sighting[] =>
  targets
    .filter(({ name }) => process?.differences.some(({ target }) => target === name))
    .map((target) => ({ target, witness: 'inference', state: 'unknown', stage: 'address', reason: 'other-settings' }));

function sightingsOf(app: LinkedApp, errors: readonly LoggedError[], project: ProjectView): Sighting[] {
  const { seen, targets } = app;
  const logged = errors.filter(({ writer }) => writer?.name === seen.name).flatMap((each) => byError(each, targets));
  const counts = isSubject(seen, project) || project.machine.get('foundLogs')?.isOfMachine === true;
  const mayAccuse = counts && !hasRightPassword(seen, project);
  const all = [
    ...logged,
    ...(logged.some(({ state }) => state === 'fails') ? [] : bySilence(seen, targets, project)),
    ...(seen.state === 'running' ? project.targets.flatMap((target) => byServer(app, target, mayAccuse)) : []),
    ...byDifference(app),
    ...targets.filter((target) => !isDisproved(target)).map((target) => byProbe(target, seen)),
    ...(targets.length === 0 ? bySettings(seen, project) : []),
  ];
  const isMissed =
    all.length === 0 && isSubject(seen, project) && seen.isSetToUseRedis && !project.targets.some(isTyped);
  if (!isMissed || seen.state !== 'running') return all;
  const address = seen.uses[0]?.address ?? null;
  return [{ target: null, address, witness: 'inference', state: 'unknown', stage: 'address', reason: 'not-checked' }];
}

function gathered(project: ProjectView): Link[] {
  if (project.look === 'files') return [];
  const apps = linkedApps(project);
  // The app's health answer is newer than its log.
  const errors = errorsOfAllLogs(project).filter(({ doubt }) => doubt === null || !reportsRedisWorks(project));
  const unnamed = [
    ...errors
      .filter(({ writer }) => !apps.some(({ seen }) => seen.name === writer?.name))
      .flatMap((each) => byError(each, [])),
    ...byUnnamedApp(project),
  ];
  const isOfUnnamed = (target: TargetView) => unnamed.some((each) => each.target === target);
  // Replicas of one service are one app.
  const named = [...Map.groupBy(apps, ({ name }) => name)].flatMap(([app, all]) =>
    linksFrom(
      {
        app,
        isRunning: all.some(({ seen }) => isRunning(seen)),
        isOfProject: all.some(({ seen }) => isSubject(seen, project)),
      },
      all.flatMap((each) => sightingsOf(each, errors, project)),
      project,
    ),
  );
  const isUsed = (target: TargetView) =>
    apps.some((app) => app.targets.includes(target)) ||
    (target.declared?.isSurveyed === true &&
      named.some((each) => each.target === target.name && each.isOfProject && each.setting && each.state === 'works'));
  const isNobodys = (target: TargetView) => !isOfUnnamed(target) && !isUsed(target);
  const hosted = [...Map.groupBy(hostedErrors(project), ({ app }) => app.service)].flatMap(([app, all]) =>
    linksFrom(
      { app, isRunning: all.some((each) => each.app.state === 'running'), isOfProject: true },
      all.flatMap((each) => byError(each, [])),
      project,
    ),
  );
  return [
    ...linksFrom(
      { app: yourApp, isRunning: true, isOfProject: true },
      [...unnamed, ...project.targets.filter(isOfUnnamed).map((target) => byProbe(target))],
      project,
    ),
    ...named,
    ...hosted,
    ...linksFrom(
      { app: null, isRunning: false, isOfProject: true },
      project.targets.filter(isNobodys).map((target) => byProbe(target)),
      project,
    ),
    ...byQueue(project),
  ];
}

const known = new WeakMap<ProjectView, Link[]>();

/** Pure, and made from the facts alone, so saved facts of any release give links too. */
export function linksOf(project: ProjectView): Link[] {
  return known.getOrInsertComputed(project, () => gathered(project));
}
