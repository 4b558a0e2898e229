import { addressText, parseAddress } from '../../../common/network/address.ts';
import { isOwnMachine, plainAddress } from '../../../common/network/own-machine.ts';
import { plainApp } from '../../../facts/apps/app-entry.ts';
import type { RunningApp } from '../../../facts/apps/running-apps.ts';
import type { SurveyedApp } from '../../../facts/apps/surveyed-app.ts';
import { clientsOf, isBehind, isOfOtherApps } from '../causes/app/app-clients.ts';
import { appsOf } from '../causes/app/apps.ts';
import { isConnected, podAppsOf } from '../causes/live/index.ts';
import type { EndpointView, ProjectView, TargetView } from '../causes/view.ts';

/** An app with the targets that its settings or its connections lead to. */
export interface LinkedApp {
  /** As people call it: its compose service or workload, if it has one. */
  name: string;
  seen: SurveyedApp;
  /** Its process, if that was compared with the project's files. */
  process: RunningApp | undefined;
  /** Those that were checked with its own settings. */
  targets: TargetView[];
}

export const isTyped = ({ declared }: TargetView): boolean => declared?.sources[0]?.kind === 'argument';

/** It counts for the verdict. */
export const isSubject = (app: SurveyedApp, { machine }: ProjectView): boolean =>
  app.isOfProject || machine.get('apps')?.isOfMachine === true;

export const isRunning = ({ state, keepsCrashing }: SurveyedApp): boolean => state === 'running' || keepsCrashing;

/** A socket's peer is an IP address. The loopback address of a container is not that of this machine. */
function isPeer(at: EndpointView, to: string, { network }: SurveyedApp): boolean {
  const [peer, own] = [parseAddress(to), parseAddress(at.subject)];
  if (!peer || !own || peer.port !== own.port) return false;
  if (isOwnMachine(peer.host)) return network.length === 0 && isOwnMachine(own.host);
  const known = [own.host, ...(at.get('resolve')?.addresses ?? []).map(({ address }) => address)];
  return known.some((host) => plainAddress(host) === plainAddress(peer.host));
}

export const isConnectedAt = (app: SurveyedApp, target: TargetView): boolean =>
  clientsOf(app, [target]).length > 0 ||
  isConnected(target, app.network) === true ||
  (app.connections ?? []).some(({ to }) => target.endpoints.some((at) => to === at.subject || isPeer(at, to, app)));

/** To any Redis. */
export const hasConnection = (app: SurveyedApp, { project }: TargetView): boolean =>
  (app.connections?.length ?? 0) > 0 || project.targets.some((each) => isConnectedAt(app, each));

export function hasVariableFor({ uses }: SurveyedApp, { declared }: TargetView): boolean {
  const addresses = declared?.path ? [declared.path] : (declared?.addresses.map(addressText) ?? []);
  return uses.some(({ seenBy, address }) => seenBy === 'variable' && addresses.includes(address));
}

const isTargetOf = (app: SurveyedApp, target: TargetView): boolean =>
  isBehind(app, target) ||
  (app.isOfProject &&
    !isTyped(target) &&
    !target.declared?.isSurveyed &&
    !isOfOtherApps(target, app) &&
    (hasVariableFor(app, target) || isConnectedAt(app, target)));

const isProcessOf = ({ name, connections }: SurveyedApp, process: RunningApp): boolean =>
  name.endsWith(`(PID ${process.pid})`) ||
  process.connections.some(({ from }) => connections?.some((each) => each.from === from));

function appsOnMachine(project: ProjectView): LinkedApp[] {
  const { machine, targets } = project;
  const processes = machine.get('runningApps')?.apps ?? [];
  const surveyed = appsOf(project).filter(({ runner, isTestRun }) => runner !== 'pod' && !isTestRun);
  const further = processes
    .filter((each) => each.differences.length > 0 && !surveyed.some((app) => isProcessOf(app, each)))
    .map(({ program, pid, connections }) => plainApp('process', `${program} (PID ${pid})`, { connections }));
  return [...surveyed, ...further].map((seen) => {
    const process = processes.find((each) => isProcessOf(seen, each));
    const service = machine.get('appContainers')?.containers.find(({ name }) => name === seen.name)?.service;
    const differs = ({ name }: TargetView) => process?.differences.some(({ target }) => target === name);
    return {
      name: (seen.isOfProject && service) || seen.name,
      seen,
      process,
      targets: targets.filter((target) => isTargetOf(seen, target) || differs(target)),
    };
  });
}

function appsInCluster(project: ProjectView): LinkedApp[] {
  const logged = appsOf(project).filter(({ runner }) => runner === 'pod');
  const pods = project.targets.flatMap((target) =>
    podAppsOf(target).flatMap(({ workload, pods }) => pods.map((pod) => ({ ...pod, workload, target }))),
  );
  const listed = [...Map.groupBy(pods, ({ name }) => name).values()].flatMap(([pod, ...same]): LinkedApp[] => {
    if (pod === undefined) return [];
    const { name, addresses: network, startedAt, workload } = pod;
    const state = startedAt === null ? 'crashed' : 'running';
    const seen = logged.find((each) => each.name === name) ?? plainApp('pod', name, { state, network, startedAt });
    return [{ name: workload.name, seen, process: undefined, targets: [pod, ...same].map(({ target }) => target) }];
  });
  const others = logged.filter((seen) => !listed.some((each) => each.seen === seen));
  return [...listed, ...others.map((seen) => ({ name: seen.name, seen, process: undefined, targets: [] }))];
}

const known = new WeakMap<ProjectView, LinkedApp[]>();

/** Every app that was seen, whatever runs it. */
export function linkedApps(project: ProjectView): LinkedApp[] {
  return known.getOrInsertComputed(project, () => [...appsOnMachine(project), ...appsInCluster(project)]);
}
