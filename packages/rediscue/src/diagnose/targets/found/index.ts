import { resolve } from 'node:path';
import { acceptsAddress, isOwnMachine } from '../../../common/network/own-machine.ts';
import { plural } from '../../../common/text/plural.ts';
import { realFolder } from '../../../redis/target/compose-origin.ts';
import { isOnThisMachine } from '../../../redis/target/on-this-machine.ts';
import type { Target } from '../../../redis/target/types.ts';
import type { DeclaredTarget, ProjectModel } from '../../sources/files/project/declared-target.ts';
import type { Candidates } from '../../sources/probes/running/find.ts';
import { isWithin } from '../../sources/probes/running/programs.ts';
import type { Survey } from '../../survey/index.ts';
import type { SurveyedServer } from '../../survey/servers/server.ts';
import { type ChosenTargets, onlyTargets } from '../index.ts';
import type { ServerTarget } from './server-target.ts';

/** Targets, and the servers among them that only the survey has found. */
export interface SurveyedTargets extends ChosenTargets {
  found: ServerTarget[];
}

const maxServers = 5;

/** Adds the project's own servers where its files lead to none of them. */
export async function withProjectServers(
  declared: ChosenTargets,
  survey: Survey,
  project: string,
  signal: AbortSignal,
): Promise<SurveyedTargets> {
  const { targets, model } = declared;
  const isOwn = ({ fact }: SurveyedServer) => fact.isOfProject;
  if (targets.length === 0) {
    const own = (await survey.servers()).filter(isOwn);
    const expected = own.filter(({ isExpected }) => isExpected);
    if (own.length === 0) return withServersInUse(declared, await survey.processes(), survey, project, signal);
    return adding(declared, expected.length > 0 ? expected : own, survey, project, signal);
  }
  const isGuess = model?.targets.some(({ isBesideApp }) => isBesideApp);
  const own = isGuess || targets.some(isOnThisMachine) ? (await survey.inContainers()).filter(isOwn) : [];
  const expected = own.filter(({ isExpected }) => isExpected);
  const services = expected.flatMap(({ container }) => container?.inspected.entry.service ?? []);
  // The files give one name to several servers, and so lead to only one of them.
  if (model && isGuess && new Set(services).size < services.length)
    return adding({ ...declared, targets: [], model: { ...model, targets: [] } }, expected, survey, project, signal);
  const hasSocket = targets.some(({ fact }) => fact.path !== null);
  const isTarget = ({ fact }: SurveyedServer) =>
    model?.targets.some(
      ({ target, server }) => !target.fact.path && fact.names.includes(server?.name.toLowerCase() ?? ''),
    );
  // No address leads to a container that only has a socket, and doesn't run.
  const crashed = own.filter(
    (each) => each.fact.state === 'crashed' && !isTarget(each) && (isGuess || (hasSocket && each.fact.socket)),
  );
  const usersOf = (server: SurveyedServer) =>
    model?.targets.filter((each) => targets.includes(each.target) && meansOwnContainer(each, server, model, project)) ??
    [];
  const inApps = own.filter((each) => usersOf(each).length > 0);
  const chosen = await adding(declared, [...crashed, ...inApps], survey, project, signal);
  for (const found of chosen.found)
    for (const user of usersOf(found.server)) {
      const isOnHostToo = ({ fact }: SurveyedServer) =>
        fact.state === 'running' && fact.listeners.some(({ port }) => port === found.server.fact.port);
      // The app may also run on the host, if a Redis answers there.
      if (user.runs === 'host' && (await survey.servers()).some(isOnHostToo)) continue;
      // Only a try shows whether the app's own settings work there.
      if (connectsAlike(user.target, found.target) || !found.declared?.surveyed) {
        chosen.targets = chosen.targets.filter((each) => each !== user.target);
        chosen.written ??= declared;
        found.standsFor = [...(found.standsFor ?? []), user];
      } else leadInto(found, user);
    }
  return chosen;
}

/** Adds the project's servers that run. */
export async function withRunningServers(
  declared: ChosenTargets,
  survey: Survey,
  project: string,
  signal: AbortSignal,
): Promise<SurveyedTargets> {
  const own = (await survey.servers()).filter(({ fact }) => fact.isOfProject && fact.state === 'running');
  return adding(declared, own, survey, project, signal);
}

/** Adds the project's servers that have one of these names, also those that have stopped. */
export async function withServersNamed(
  declared: ChosenTargets,
  names: readonly string[],
  survey: Survey,
  project: string,
  signal: AbortSignal,
): Promise<SurveyedTargets> {
  const all = names.length === 0 ? [] : await survey.servers();
  const named = all.filter(({ fact }) => fact.isOfProject && fact.names.some((name) => names.includes(name)));
  return adding(declared, named, survey, project, signal);
}

/** Adds the servers of this machine that the project's processes, or the `named` one, are connected to. */
export async function withServersInUse(
  declared: ChosenTargets,
  candidates: Candidates,
  survey: Survey,
  project: string,
  signal: AbortSignal,
  named = false,
): Promise<SurveyedTargets> {
  if (candidates.processes.length === 0 || !(named || survey.project.isProject)) return { ...declared, found: [] };
  const [servers, { runsInProject }] = await Promise.all([survey.servers(), import('../../survey/apps/processes.ts')]);
  const running = servers.filter(({ fact }) => fact.state === 'running');
  const ports = running.flatMap(({ fact }) => fact.listeners.map(({ port }) => port));
  const peers = candidates.processes
    .filter(({ pid, folder }) => named || (runsInProject(folder, candidates.project) && !candidates.serves(pid, ports)))
    .flatMap(({ pid }) => candidates.socketsOf(pid))
    .flatMap(({ peer, isOpening }) => (peer && !isOpening && isOwnMachine(peer.host) ? peer : []));
  const used = running.filter(({ fact }) =>
    fact.listeners.some(({ address, port }) =>
      peers.some((peer) => peer.port === port && acceptsAddress(address, peer.host)),
    ),
  );
  return adding(declared, used, survey, project, signal);
}

/** The app's `localhost` then leads into the container of this server. */
const leadInto = ({ declared }: ServerTarget, user: DeclaredTarget): DeclaredTarget =>
  Object.assign(user, { surveyed: declared?.surveyed, runs: 'container', hostNetwork: false });

/** The app's own targets take the place of those that we couldn't get into. */
export function withoutServers(chosen: SurveyedTargets, dropped: readonly ServerTarget[]): SurveyedTargets {
  const ofApps = dropped.flatMap((each) => (each.standsFor ?? []).map((user) => leadInto(each, user).target));
  const targets = [...chosen.targets.filter((target) => !dropped.some((each) => each.target === target)), ...ofApps];
  const model = chosen.model && {
    ...chosen.model,
    targets: chosen.model.targets.filter(({ target }) => targets.includes(target)),
  };
  return { ...chosen, targets, model, found: chosen.found.filter((each) => !dropped.includes(each)) };
}

const defaultDatabases = 16;

const connectsAlike = ({ fact, credentials: { username, password } }: Target, own: Target): boolean =>
  (username ?? 'default') === 'default' &&
  password === own.credentials.password &&
  fact.kind === own.fact.kind &&
  fact.tls === own.fact.tls &&
  (fact.database ?? 0) < defaultDatabases;

/** The app's `localhost` is a container that has its code, and a Redis on that port. */
function meansOwnContainer(
  { target, consumers, runs }: DeclaredTarget,
  { fact, container }: SurveyedServer,
  { programs }: ProjectModel,
  project: string,
): boolean {
  const { addresses, sources } = target.fact;
  if (!fact.isInApp || !container?.inspected.hasOwnNetwork || consumers.length === 0) return false;
  if (!addresses.some(({ host, port }) => isOwnMachine(host) && port === fact.port)) return false;
  const { service, mounts } = container.inspected.entry;
  if (runs !== 'host')
    return consumers.every(
      ({ program }) => programs.find(({ subject }) => subject === program)?.program.name === service,
    );
  const file = sources[0]?.place?.file;
  const isPublished = fact.listeners.some(({ port }) => port === fact.port);
  return (
    file !== undefined &&
    !isPublished &&
    mounts.some(
      ({ type, source }) => type === 'bind' && isWithin(realFolder(resolve(project, file)), realFolder(source)),
    )
  );
}

/** The servers of this machine that a project without its own may use. */
export async function machineServers(survey: Survey, project: string, signal: AbortSignal): Promise<SurveyedTargets> {
  const all = await survey.servers();
  const isReplaced = ({ fact, url }: SurveyedServer) =>
    fact.state !== 'running' &&
    url !== null &&
    all.some((other) => other.fact.state === 'running' && other.url === url);
  const isOfOthers = ({ container }: SurveyedServer) => survey.project.isProject && container?.inspected.origin.project;
  const servers = all.filter((each) => each.isExpected && !isReplaced(each) && !isOfOthers(each));
  // Only its Sentinel knows why a group has no primary.
  const withGroups = servers.map((each) => (each.groupUrl ? { ...each, url: each.groupUrl } : each));
  return adding(onlyTargets([]), withGroups, survey, project, signal);
}

async function adding(
  chosen: ChosenTargets,
  wanted: readonly SurveyedServer[],
  survey: Survey,
  project: string,
  signal: AbortSignal,
): Promise<SurveyedTargets> {
  // A Sentinel or a cluster node that runs can only be judged with its group.
  const servers = wanted
    .filter(({ fact, url, groupUrl }) => fact.mode === 'server' || url === groupUrl || fact.state === 'crashed')
    .toSorted((a, b) => Number(b.fact.state === 'crashed') - Number(a.fact.state === 'crashed'));
  if (servers.length === 0) return { ...chosen, found: [] };
  const [all, { serverTarget }] = await Promise.all([survey.servers(), import('./server-target.ts')]);
  const made = await Promise.all(
    servers.slice(0, maxServers).map((each) => serverTarget(each, all, { model: chosen.model, project }, signal)),
  );
  const found = made
    .filter((each) => each !== null)
    .filter(({ target }, at, list) => list.findIndex((other) => other.target.fact.name === target.fact.name) === at);
  for (const { target } of found) target.fact.isSurveyed = true;
  const model = chosen.model ?? { targets: [], programs: [], dangling: [], objects: [], problems: [] };
  const more = {
    what: plural(servers.length - maxServers, 'more server'),
    why: `at most ${maxServers} are checked without a URL`,
  };
  return {
    ...chosen,
    found,
    targets: [...chosen.targets, ...found.map(({ target }) => target)],
    model: { ...model, targets: [...model.targets, ...found.flatMap(({ declared }) => declared ?? [])] },
    notChecked: [...chosen.notChecked, ...(servers.length > maxServers ? [more] : [])],
  };
}
