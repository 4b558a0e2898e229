import { isIP } from 'node:net';
import { basename, isAbsolute, relative } from 'node:path';
import type { Address } from '../../../common/network/address.ts';
import { isOwnMachine, plainAddress } from '../../../common/network/own-machine.ts';
import { signalWithin } from '../../../common/time/deadline.ts';
import { dayMs } from '../../../common/time/duration.ts';
import type { SurveyedApp } from '../../../facts/apps/surveyed-app.ts';
import { realFolder } from '../../../redis/target/compose-origin.ts';
import { processLayer, targetsFromLayers } from '../../sources/files/environment/index.ts';
import type { HostApp } from '../../sources/files/project/set-up.ts';
import { readContainerLog } from '../../sources/probes/app/container-logs.ts';
import { serviceAround } from '../../sources/probes/host/service-processes.ts';
import type { Candidate, Candidates } from '../../sources/probes/running/find.ts';
import { isWithin, programOf } from '../../sources/probes/running/programs.ts';
import type { FoundContainer } from '../../sources/probes/runtime/app-containers.ts';
import { EngineUnavailable } from '../../sources/probes/runtime/engine-api.ts';
import type { InspectedContainer } from '../../sources/probes/runtime/inspect.ts';
import { containerLog } from '../../sources/probes/runtime/service-logs.ts';
import { resolveHost } from '../../sources/probes/wire/resolve.ts';
import type { Survey } from '../index.ts';
import { passedEnvFiles } from './app.ts';
import { containerApps } from './containers.ts';
import { isTestRun, modesOf, runsInProject } from './processes.ts';
import { type UnitApp, unitApps } from './units.ts';

const lookupMs = 500;

interface Seen {
  name: string;
  state: SurveyedApp['state'];
}

export interface SeenContainer extends Seen {
  runner: 'container';
  container: InspectedContainer;
  /** Whether it has exited with 0 in the last day, and its log ends with an unresolved error of Redis. */
  hasExitedWithError(signal: AbortSignal): Promise<boolean>;
}

export interface SeenOnHost extends Seen, HostApp {
  runner: 'unit' | 'process';
  /** Its connections or its own code show it. Other programs may only share the app's folder. */
  isClient: boolean;
  /** It is connected to the address in its own variables. */
  usesOwnVariables?: boolean;
}

/** Something of the project that runs or has run. It is an app if its settings lead to a Redis. */
export type SeenApp = SeenContainer | SeenOnHost;

/** The choice of targets needs these before any log is read. `named`: the addresses that the files name. */
export async function projectApps(
  survey: Survey,
  project: string,
  named: readonly Address[],
  ms: number,
  signal: AbortSignal,
): Promise<SeenApp[]> {
  const limit = signalWithin(ms, signal);
  const [containers, units, candidates] = await Promise.all([
    containersOf(survey, limit),
    unitApps(project, limit, true),
    survey.processes(),
  ]);
  const own = units.filter(({ fact }) => fact.isOfProject);
  const unitOf = ({ pid }: Candidate) => units.find(({ fact }) => fact.name === serviceAround(pid));
  const processes = await Promise.all(
    candidates.processes
      .filter((each) => runsInProject(each.folder, candidates.project))
      .map(async (each) => ({ unit: unitOf(each), app: await ofProcess(each, candidates, named, limit) })),
  );
  const within = (unit?: UnitApp) => processes.flatMap((each) => (each.unit === unit && each.app) || []);
  return [...containers, ...own.map((unit) => ofUnit(unit, within(unit), candidates.project)), ...within()];
}

async function containersOf(survey: Survey, signal: AbortSignal): Promise<SeenContainer[]> {
  const engines = (await survey.engines).engines.filter(({ address }) => address.socketPath);
  const found = await Promise.all(engines.map((engine) => containerApps(engine, survey, [], signal, true)));
  return found.flat().map(({ fact, found }) => {
    const { container } = found;
    const { state, service } = container.entry;
    const tries = fact.keepsCrashing || state === 'restarting' ? 'running' : fact.state;
    // Compose has created it, and then couldn't start what it depends on.
    return {
      runner: 'container',
      name: service ?? fact.name,
      state: state === 'created' ? 'crashed' : tries,
      container,
      hasExitedWithError: (limit) => hasExitedWithError(found, limit),
    };
  });
}

async function hasExitedWithError(found: FoundContainer, signal: AbortSignal): Promise<boolean> {
  const { exitCode, finishedAt } = found.container.entry;
  if (exitCode !== 0 || !(Date.now() - Date.parse(finishedAt ?? '') < dayMs)) return false;
  try {
    const { events } = readContainerLog(await containerLog(found, Date.now(), signal), [], []);
    return events.some(({ isRedis, isOver }) => isRedis && !isOver);
  } catch (error) {
    if (!(error instanceof EngineUnavailable)) throw error;
    return false;
  }
}

const inProject = (path: string, project: string): string =>
  isAbsolute(path) && isWithin(realFolder(path), project) ? relative(project, realFolder(path)) || '.' : path;

const folderIn = (path: string, project: string): string =>
  isAbsolute(inProject(path, project)) ? '.' : inProject(path, project);

function ofUnit({ fact, service }: UnitApp, processes: readonly SeenOnHost[], project: string): SeenOnHost {
  const layers = service.layers?.map(({ origin, variables }) => ({
    origin: origin.kind === 'env-file' ? { ...origin, file: inProject(origin.file, project) } : origin,
    variables: variables.map((each) => ({
      ...each,
      place: { ...each.place, file: inProject(each.place.file, project) },
    })),
  }));
  return {
    runner: 'unit',
    name: fact.name,
    names: [fact.name],
    state: fact.keepsCrashing ? 'running' : fact.state,
    folder: folderIn(service.folder, project),
    layers: layers ?? null,
    envFiles: envFilesIn(service.command, service.folder, project),
    isClient: processes.some(({ isClient }) => isClient),
    isConnectedTo: (address) => processes.some((each) => each.isConnectedTo(address)),
  };
}

async function ofProcess(
  each: Candidate,
  all: Candidates,
  named: readonly Address[],
  signal: AbortSignal,
): Promise<SeenOnHost | null> {
  const sockets = all.socketsOf(each.pid);
  const ofVariables = targetsFromLayers([processLayer(each.variables ?? {})]).flatMap(({ fact }) => fact.addresses);
  const addresses = [...named, ...ofVariables];
  const redisPorts = [6379, ...addresses.map(({ port }) => port), ...all.serverPorts()];
  if (all.serves(each.pid, redisPorts)) return null;
  const peers = sockets.flatMap(({ peer }) => (peer && redisPorts.includes(peer.port) ? peer : []));
  const program = programOf(each, each.folder, all.project);
  const isClient = peers.length > 0 || program.usesRedis;
  if (!isClient && !(program.isOfProject && sockets.some(({ peer }) => peer === null))) return null;
  const modes = await modesOf(each, all);
  if (isTestRun(each, modes)) return null;
  const name = `${basename(each.executable)} (PID ${each.pid})`;
  // Root must not read a file that another user names, and send it to that user's server.
  const variables = Object.entries({ ...modes, ...each.variables })
    .filter(([variable]) => each.uid === process.getuid?.() || !variable.endsWith('_FILE'))
    .map(([variable, value]) => ({ name: variable, value, place: null }));
  const isConnectedTo = await connectedAmong(addresses, peers, signal);
  return {
    runner: 'process',
    name,
    names: [name],
    state: 'running',
    isClient,
    isConnectedTo,
    folder: folderIn(each.folder, all.project),
    layers: each.variables && [{ origin: { kind: 'running', what: 'process', name }, variables }],
    envFiles: envFilesIn(each.words, each.folder, all.project),
    usesOwnVariables: ofVariables.some(isConnectedTo),
  };
}

const envFilesIn = (words: readonly string[], folder: string, project: string): string[] =>
  passedEnvFiles(words, folder).map((file) => inProject(file, project));

/** A name only counts if it leads to a peer now: the files may name several servers on one port. */
async function connectedAmong(
  addresses: readonly Address[],
  peers: readonly Address[],
  signal: AbortSignal,
): Promise<HostApp['isConnectedTo']> {
  const names = addresses.filter(
    ({ host, port }) => !isIP(host) && !isOwnMachine(host) && peers.some((peer) => peer.port === port),
  );
  const lookups = [...new Set(names.map(({ host }) => host))].map((host) =>
    resolveHost(host, (ms) => Math.min(ms, lookupMs), signal),
  );
  const resolved = await Promise.all(lookups);
  const ipsOf = (host: string) => resolved.find((each) => each.host === host)?.addresses.map(({ address }) => address);
  const isSame = (a: string, b: string) => plainAddress(a) === plainAddress(b) || [a, b].every(isOwnMachine);
  return ({ host, port }) =>
    peers.some((peer) => peer.port === port && (ipsOf(host) ?? [host]).some((ip) => isSame(ip, peer.host)));
}
