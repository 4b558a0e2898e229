import { join } from 'node:path';
import { bytesOf } from '../common/bytes-of.ts';
import type { Fact, FactData, Facts, NotChecked, ObjectOf, ProbeName } from '../facts/index.ts';
import { stopsProject } from '../facts/stops-project.ts';
import { theCloud, thisMachine } from '../facts/subjects.ts';
import type { Target } from '../redis/target/index.ts';
import { gather } from './checks/gather.ts';
import type { Report } from './report/contract.ts';
import type { DiagnoseRequest } from './request.ts';
import type { AppSettings } from './sources/files/app/index.ts';
import { appServices } from './sources/files/project/app-services.ts';
import type { ProjectModel } from './sources/files/project/index.ts';
import { joinCluster } from './sources/probes/kubernetes/join.ts';
import { activeTunnel } from './sources/probes/tunnel.ts';
import { settingsOf } from './targets/app-settings.ts';
import { configuredApp } from './targets/configured.ts';
import { type ChosenTargets, targetsOf } from './targets/index.ts';

/** No target was given and none is declared: there is no server to check. */
export class NoTarget extends Error {
  /** Files that couldn't be read, and may name one. */
  readonly notChecked: readonly NotChecked[];
  /** A Redis that is declared, but seems unused. */
  readonly unused: ObjectOf<'unused-redis'> | undefined;
  constructor(notChecked: readonly NotChecked[], model: ProjectModel | null) {
    super('no Redis URL found in the environment or in this project');
    this.notChecked = notChecked;
    this.unused = model?.objects.find((object) => object.kind === 'unused-redis');
    this.name = 'NoTarget';
  }
}

/** Gathers facts, judges them and reports. Ends inside the budget. Throws NoTarget. */
export async function diagnose(
  request: DiagnoseRequest,
  signal: AbortSignal,
): Promise<{ report: Report; facts: Facts }> {
  const started = performance.now();
  const facts = request.facts ?? (await factsFor(request, signal));
  return { report: await reportOn(facts, request, performance.now() - started), facts };
}

export async function reportOn(facts: Facts, request: DiagnoseRequest, durationMs: number): Promise<Report> {
  const { verdictOn } = await import('./verdict.ts');
  // Given facts may be of another project.
  const read = request.facts ? undefined : (file: string) => bytesOf(join(request.project, file));
  return verdictOn(facts, durationMs, read);
}

/** Redis is started with an application whose env file isn't there, so that nothing says which address it uses. */
const lacksEnvFile = ({ programs, dangling }: ProjectModel): boolean =>
  dangling.some(({ kind }) => kind === 'env-file') && programs.some(({ fact }) => fact.kind === 'redis');

/** Share of the budget that the servers get in any case. */
const serversShare = 0.5;

/** The targets of the environment that the request names, if it does. */
async function amongFound(found: ChosenTargets, request: DiagnoseRequest, signal: AbortSignal): Promise<ChosenTargets> {
  if (!request.named) return found;
  const { inEnvironment, withItsEnvFile } = await import('./targets/named-environment.ts');
  return (request.isOnlyNamed ? inEnvironment : withItsEnvFile)(request.named, found, request, signal);
}

/** `given`: the targets, if they are chosen already. */
export async function factsFor(request: DiagnoseRequest, signal: AbortSignal, given?: ChosenTargets): Promise<Facts> {
  const running =
    request.process || request.findsRunningApps
      ? await (await import('./checks/running-apps.ts')).findRunningApps(request, signal)
      : null;
  const started = performance.now();
  // However long the files took: a server that is given no time looks as if it were down.
  const left = () => Math.max(request.budgetMs * serversShare, request.budgetMs - (performance.now() - started));
  const joined = request.kubernetes
    ? await joinCluster(request.kubernetes, request.budgetMs, request.targets.length === 0, signal)
    : null;
  const cluster = joined?.cluster ?? activeTunnel()?.cluster ?? null;
  try {
    const found = given ?? (await targetsOf({ ...request, budgetMs: left() }, cluster, signal));
    const named = await amongFound(found, request, signal);
    const chosen = running?.withOwnTargets(named) ?? named;
    const isWatched = request.said !== undefined || request.isAppKnown === true;
    const { model, layers, opened } = chosen;
    // Targets that are declared for other machines can't be checked from here, but their files can be judged.
    const isElsewhere = chosen.targets.length === 0 && model !== null && !isWatched;
    const declared = isElsewhere ? model.targets.map(({ target }) => target) : chosen.targets;
    const piped =
      request.log && !cluster ? (await import('./targets/log/platform.ts')).platformLog(request, declared) : null;
    const here = piped?.targets ?? declared;
    const hasApp = async () => !piped && ((await running?.candidates)?.processes.length ?? 0) > 0;
    const origin = cluster || isWatched ? null : await originOf(request, model, here, hasApp, signal);
    const targets = origin?.targets ?? here;
    const isOfOthers = origin?.targets !== undefined;
    // Cloud facts are judged even if no server can be contacted.
    const isStopped = model !== null && (model.objects.some(stopsProject) || lacksEnvFile(model));
    const hasMore = request.cloud !== undefined || request.log !== undefined || isWatched;
    const hasNothing = targets.length === 0 && !hasMore && !isStopped && !chosen.isCutShort;
    // The log of an app beside a Redis may name what no file does.
    const mayHaveApp = request.survey || (model !== null && appServices(model, [], request.project, true).length > 0);
    if (hasNothing && !mayHaveApp) throw new NoTarget([...(joined?.notChecked ?? []), ...chosen.notChecked], model);
    const cloud =
      typeof request.cloud === 'function' ? request.cloud(hostsOf(targets)) : { fact: request.cloud, logs: [] };
    const podLogs = cluster && model && (() => cluster.appLogs(model.targets));
    const appSettings = () =>
      piped || isOfOthers || (isElsewhere && targets.length > 0)
        ? logAlone(targets, request)
        : settingsOf(configuredApp(request.config), layers, targets, request, model, podLogs);
    const app = isWatched ? null : await appSettings();
    // Not at once: the probes of this machine must start their measurement in time to share the server's window.
    const onWindow = () => {
      request.onWindow?.();
      setTimeout(() => import('./verdict.ts'), request.windowMs / 2).unref();
    };
    const options = {
      ...request,
      ...opened,
      budgetMs: left(),
      onWindow,
      app,
      ...(request.findsRunningApps && !(isElsewhere && targets.length > 0) && { scope: 'project' as const }),
      ...(running && { processes: running.candidates }),
      ...(piped && { logPlatform: piped.platform }),
      ...(origin && { logEnvironments: origin.environments, mayPingLogged: false }),
    };
    const facts = await gather(targets, isOfOthers ? withoutMachine(options) : options, signal, model, cluster);
    // The app may have a password that no file shows, so a refusal of our guess says nothing about it.
    const isGuess = !given && request.targets.length === 0 && model?.targets.some(({ isBesideApp }) => isBesideApp);
    if (isGuess && facts.facts.some(isRefusedLogin))
      return await factsFor({ ...request, budgetMs: left(), needsAppsTarget: true }, signal);
    if (hasNothing) await requireFailingApp(facts, chosen);
    addFact(facts, 'runningApps', thisMachine, isOfOthers ? undefined : await running?.finish(chosen, facts));
    const backups = await request.backups;
    const { fact: hosting, logs } = await cloud;
    addFact(facts, 'cloud', theCloud, hosting);
    if (hosting !== undefined && logs.length > 0 && !isWatched) {
      const { readHostedLogs } = await import('./checks/hosted-logs.ts');
      addFact(facts, 'hostedLogs', thisMachine, readHostedLogs(logs, hosting, request.project));
    }
    addFact(facts, 'ownStack', thisMachine, request.ownStack?.fact);
    addFact(facts, 'backups', thisMachine, backups);
    const otherStores = await request.otherStores;
    addFact(facts, 'otherStores', thisMachine, otherStores);
    addFact(facts, 'switchedOff', thisMachine, request.switchedOff);
    addFact(facts, 'unfinishedRuns', thisMachine, request.unfinishedRuns);
    addFact(facts, 'history', thisMachine, request.history);
    const unread = [backups, ...(otherStores?.stores ?? [])].flatMap((each) =>
      each?.unreadable ? [{ what: `the backups in ${each.store}`, why: each.unreadable }] : [],
    );
    return {
      ...facts,
      budgetMs: request.budgetMs + (request.process?.windowMs ?? 0),
      ...(chosen.isCutShort && { isCutShort: true }),
      notChecked: [
        ...chosen.notChecked,
        ...(piped?.notChecked ?? []),
        ...here.flatMap((each) => (targets.includes(each) ? [] : { what: each.fact.name, why: notOfLog })),
        ...(joined?.notChecked ?? []),
        ...facts.notChecked,
        ...unread,
        ...(request.history?.unreadable ? [{ what: "the agent's incidents", why: request.history.unreadable }] : []),
      ],
    };
  } finally {
    await joined?.cluster?.close();
  }
}

const notOfLog = 'the log seems to be from another environment';

/** No app and no log of this machine is searched for. */
function withoutMachine<Options extends { survey?: unknown; scope?: unknown }>({ survey, scope, ...rest }: Options) {
  return rest;
}

/** The environment that a given log is from, unless the user has chosen what to check. */
async function originOf(
  request: DiagnoseRequest,
  model: ProjectModel | null,
  targets: readonly Target[],
  hasProcess: () => Promise<boolean>,
  signal: AbortSignal,
) {
  const isChosen = request.named || request.targets.length > 0 || request.process || request.config?.settings.targets;
  if (isChosen || request.log === undefined || !model?.targets.some(({ variant }) => variant !== null)) return null;
  const options = { ...withoutMachine(request), budgetMs: request.budgetMs / 4, write: false, mayPingLogged: false };
  const hasContainer = model.programs.some(({ fact }) => fact.kind === 'application' && fact.createdIn !== undefined);
  return (await import('./targets/log/environment.ts')).originOfLog(request, model, {
    targets,
    hasApp: hasContainer || (await hasProcess()),
    read: async (others) => gather(others, { ...options, app: await logAlone(others, request) }, signal, model),
    async check() {
      const { facts } = await gather(targets, options, signal, model);
      const isDown = facts.some((fact) => fact.probe === 'connect' && (fact as Fact<'connect'>).data.used === null);
      return { refusesLogin: facts.some(isRefusedLogin), isDown };
    },
  });
}

export const isRefusedLogin = (fact: Fact): boolean =>
  fact.probe === 'auth' && ['missing', 'rejected'].includes((fact as Fact<'auth'>).data.outcome);

/** Throws NoTarget unless an app has an error of Redis that isn't over, or keeps crashing. */
async function requireFailingApp(all: Facts, { notChecked, model }: ChosenTargets): Promise<void> {
  const dataOf = <K extends ProbeName>(probe: K) =>
    all.facts.find((fact): fact is Fact<K> => fact.probe === probe)?.data;
  if (dataOf('appLog')?.events.some(({ isRedis, isOver }) => isRedis && !isOver)) return;
  if (dataOf('apps') && (await import('./verdict.ts')).judgementOn(all).status !== 'unknown') return;
  const unknown = (dataOf('appContainers')?.containers ?? []).flatMap(({ name, service }) =>
    name === null ? [] : { what: name, why: `to see which Redis it uses, run: rediscue diagnose --service ${service}` },
  );
  throw new NoTarget([...unknown, ...notChecked], model);
}

/** For an application that runs elsewhere, only a given log is known. */
async function logAlone(targets: readonly Target[], request: DiagnoseRequest): Promise<AppSettings | null> {
  return request.log === undefined ? null : settingsOf([], [], targets, { ...request, environment: {} });
}

const hostsOf = (targets: readonly Target[]): string[] =>
  targets.flatMap(({ fact }) => fact.addresses.map(({ host }) => host));

/** Keeps what was known before anything was asked. */
export function addFact<K extends ProbeName>(
  facts: Facts,
  probe: K,
  subject: string,
  data: FactData<K> | undefined,
): void {
  if (data === undefined) return;
  const id = `e${facts.facts.length + 1}`;
  facts.facts.push({ id, probe, subject, target: null, at: facts.takenAt, durationMs: 0, data } as Fact<K> as Fact);
}
