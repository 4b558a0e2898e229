import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { bindAddresses } from '../../../common/network/own-machine.ts';
import { argumentsOf, hasProc, linkOf, procPath, readProc } from '../../../common/os/proc.ts';
import { commandsFromPs } from '../../../common/os/process-table.ts';
import type { RunningServer } from '../../../facts/hosting/survey.ts';
import { isFailing, workingFolderOf } from '../../../facts/hosting/unit-state.ts';
import type { NotChecked } from '../../../facts/index.ts';
import { lastLine, urlBySettings } from '../../sources/files/redis-conf/server-url.ts';
import { readServerArguments } from '../../sources/probes/host/arguments.ts';
import { containerOf } from '../../sources/probes/host/process-fact.ts';
import { readMachine, type ServerProcess } from '../../sources/probes/host/processes.ts';
import { byTools } from '../../sources/probes/running/system.ts';
import { type RedisUnit, redisUnits } from '../../sources/probes/systemd/units.ts';
import type { ProjectFolder } from '../project-folder.ts';
import { readTitle, type ServerTitle, type SurveyedServer, unknownServer, urlOfTitle } from './server.ts';

/** The servers outside containers: processes, and units in any state. */
export async function hostServers(
  project: ProjectFolder,
  inContainers: readonly SurveyedServer[],
  notChecked: NotChecked[],
  signal: AbortSignal,
): Promise<SurveyedServer[]> {
  if (!hasProc()) return byTitles(project, signal);
  const asked = redisUnits(signal);
  const published = inContainers.flatMap(({ fact }) => (fact.state === 'running' ? fact.listeners : []));
  const processes = readMachine(0)
    .servers.filter(({ pid, isElsewhere }) => !isElsewhere && containerOf(pid) === null)
    .flatMap((each) => ofProcess(each, published, project) ?? []);
  const units = await asked;
  if (units === null) notChecked.push({ what: 'the Redis units of this machine', why: "systemd didn't answer" });
  const processOf = ({ unit }: RedisUnit) =>
    processes.find(
      ({ fact: { identity } }) =>
        identity.pid === unit.pid || readProc(procPath(identity.pid ?? 0, 'cgroup'))?.includes(`/${unit.name}\n`),
    );
  const started = (units ?? []).map(processOf);
  return [
    ...(units ?? []).map((unit, at) => ofUnit(unit, started[at], project)),
    ...processes.filter((each) => !started.includes(each)),
  ];
}

type Listeners = RunningServer['listeners'];

/** Null for a child that saves, and for a server that this machine can't reach. */
function ofProcess(server: ServerProcess, published: Listeners, project: ProjectFolder): SurveyedServer | null {
  const { pid, name } = server;
  const title = readTitle(argumentsOf(pid).join(' '));
  // For another user's server, these are all listeners on the port of its title.
  const listeners = server.listeners
    .map(({ address, port }) => ({ address, port }))
    .filter(({ address, port }) => !published.some((other) => other.address === address && other.port === port));
  const socket = title?.socket && existsSync(title.socket) ? title.socket : null;
  if (listeners.length === 0 && socket === null) return null;
  // The higher port of a cluster node is its bus.
  const port = title?.port ?? (listeners.length > 0 ? Math.min(...listeners.map((each) => each.port)) : null);
  const bind = listeners.map(({ address }) => address).join(' ');
  const seen = { mode: title?.mode ?? 'server', port, socket, bind };
  return running({ pid, name, folder: linkOf(procPath(pid, 'cwd')) }, seen, listeners, project);
}

function running(
  { pid, name, folder }: { pid: number; name: string; folder: string | null },
  title: ServerTitle,
  listeners: Listeners,
  project: ProjectFolder,
): SurveyedServer {
  const { mode, port, socket } = title;
  const fact: RunningServer = {
    ...unknownServer(),
    runner: 'process',
    name,
    state: 'running',
    mode,
    port,
    socket,
    listeners,
    identity: { pid, container: null },
    dataFolder: folder,
    isOfProject: project.has(folder),
  };
  return { fact, url: urlOfTitle(title), isExpected: true };
}

/** For macOS. `lsof` only shows this user's processes, and a title only has the first address. */
async function byTitles(project: ProjectFolder, signal: AbortSignal): Promise<SurveyedServer[]> {
  const found = (await commandsFromPs()).flatMap(({ pid, command }) => {
    const title = readTitle(command);
    return title ? { pid, name: basename(command.split(' ')[0] ?? ''), title } : [];
  });
  if (found.length === 0) return [];
  const [system, pids] = [byTools(signal), found.map(({ pid }) => pid)];
  const [folders, sockets] = await Promise.all([system.folders(pids), system.sockets(pids)]);
  return found.map(({ pid, name, title }) => {
    const listeners = (sockets ?? []).flatMap(({ pid: owner, local, peer }) =>
      owner === pid && peer === null ? { address: local.host, port: local.port } : [],
    );
    const folder = folders?.find((each) => each.pid === pid)?.folder ?? null;
    return running({ pid, name, folder }, title, listeners.length > 0 ? listeners : boundTo(title), project);
  });
}

const boundTo = ({ bind, port }: { bind?: string | undefined; port: number | null }): Listeners =>
  port === null ? [] : bindAddresses(bind).map((address) => ({ address: address === '*' ? '0.0.0.0' : address, port }));

export function ofUnit(
  { unit, conf, port, tlsPort, socket }: RedisUnit,
  process: SurveyedServer | undefined,
  project: ProjectFolder,
): SurveyedServer {
  const bind = readServerArguments(unit.command).options.get('bind') ?? (conf ? lastLine(conf, 'bind') : undefined);
  const settings: Record<string, string | number | null | undefined> = {
    port: port ?? 0,
    'tls-port': tlsPort,
    unixsocket: socket,
    bind,
  };
  const isSentinel = unit.name.includes('sentinel') || Boolean(conf?.sentinel);
  // The file of a further instance may be closed to this user. Naming it leads to the advice to use sudo.
  const planned = (port ?? tlsPort ?? socket) ? urlBySettings((name) => settings[name]?.toString()) : conf?.file;
  // A title doesn't say that its port speaks TLS.
  const url = (port === null && tlsPort !== null ? planned : process?.url) ?? planned ?? null;
  // Its value is masked, so root doesn't get in either.
  const hasPasswordOption = unit.command.some((word) => /(?:^|\s)--requirepass\b/.test(word));
  const ifNotFailing = unit.state === 'stopped' ? 'stopped' : 'running';
  const fact: RunningServer = {
    ...unknownServer(),
    mode: isSentinel ? 'sentinel' : 'server',
    port: port ?? tlsPort,
    listeners: boundTo({ bind, port: port ?? tlsPort }),
    ...process?.fact,
    runner: 'unit',
    name: unit.name,
    state: isFailing(unit) || (unit.state === 'starting' && unit.restarts > 0 && !process) ? 'crashed' : ifNotFailing,
    socket: process?.fact.socket ?? socket,
    dataFolder: process?.fact.dataFolder ?? conf?.setting('dir') ?? null,
    passwordSetAt: conf?.setting('requirepass')
      ? (conf.directives.findLast(({ name }) => name === 'requirepass')?.place ?? null)
      : null,
    isOfProject: project.has(workingFolderOf(unit)) || project.has(conf?.file),
  };
  const monitored = conf?.directives.find(({ name, values }) => name === 'sentinel' && values[0] === 'monitor');
  const primaryName = process && monitored?.values[1];
  const address = urlBySettings((name) => (name === 'port' ? String(process?.fact.port) : settings[name]?.toString()));
  return {
    fact,
    url: isSentinel ? null : url,
    ...(primaryName &&
      tlsPort === null && { groupUrl: `${address.replace('redis', 'sentinel')}/${encodeURIComponent(primaryName)}` }),
    isExpected: fact.state !== 'stopped' || unit.isEnabled,
    ...(conf?.unreadable === null && { conf: conf.file, password: conf.setting('requirepass') }),
    ...(conf?.unreadable === 'EACCES' && !hasPasswordOption && { isConfClosed: true }),
  };
}
