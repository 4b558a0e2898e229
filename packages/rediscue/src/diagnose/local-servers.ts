import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { addressText } from '../common/address.ts';
import { signalWithin } from '../common/deadline.ts';
import { argumentsOf, hasProc } from '../common/os/proc.ts';
import { commandsFromPs } from '../common/os/process-table.ts';
import { lastLine, urlBySettings } from './conf-target.ts';
import { readServerArguments, startsServer } from './probes/host/arguments.ts';
import { readMachine, type ServerProcess } from './probes/host/processes.ts';
import type { Engine } from './probes/runtime/engine.ts';
import { isServerByImage } from './probes/runtime/tie.ts';
import { type RedisUnit, redisUnits } from './probes/systemd/units.ts';

/** A Redis of this machine that nobody has named. */
export interface LocalServer {
  url: string;
  /** A clause: `Redis is running on this machine`. */
  state: string;
  passwordFile?: string;
}

/** The servers of this machine, the likeliest first. It connects to none of them: they may be anybody's. */
export async function localServers(
  engines: readonly Engine[],
  folder: string,
  signal: AbortSignal,
): Promise<LocalServer[]> {
  const urls = hasProc() ? readMachine(0).servers.flatMap(urlOfProcess) : (await commandsFromPs()).flatMap(urlInTitle);
  const inContainers = engines
    .flatMap(({ listed }) => listed)
    .filter(({ image, state, hostPorts }) => state === 'running' && isServerByImage(image) && hostPorts.length > 0)
    .filter(({ command }) => !command.includes('sentinel'))
    .map(({ names, hostPorts }) => ({
      url: `redis://${addressText({ host: '127.0.0.1', port: Math.min(...hostPorts) })}`,
      state: `Redis is running in the container ${names[0]}`,
    }));
  const units = (await redisUnits(signal)) ?? [];
  const down = units.filter(({ unit }) => unit.state !== 'stopped' || unit.isEnabled).flatMap(ifDown);
  const all = [
    ...inContainers,
    ...urls.toSorted().map((url) => ({ url, state: 'Redis is running on this machine' })),
    ...(await stoppedContainers(engines, signal)),
    ...down,
  ];
  // Beside another server, a disabled unit is only an installed package.
  if (all.length === 0) all.push(...units.filter(({ unit }) => unit.isDisabled).flatMap(ifDown));
  if (all.length === 0 && ['dump.rdb', 'appendonlydir'].some((name) => existsSync(join(folder, name))))
    return [{ url: 'redis://127.0.0.1:6379', state: "This folder has the data of a Redis that isn't running" }];
  const rank = ({ url }: LocalServer) => (url.endsWith(':6379') ? 0 : 1);
  return all
    .filter(({ url }, at) => all.findIndex((other) => other.url === url) === at)
    .toSorted((one, other) => rank(one) - rank(other));
}

const maxInspected = 5;

/** The engine's list has no ports of a container that doesn't run. */
async function stoppedContainers(engines: readonly Engine[], signal: AbortSignal): Promise<LocalServer[]> {
  const inTime = signalWithin(1500, signal);
  const inspected = engines.flatMap((engine) =>
    engine.listed
      .filter(
        ({ image, state, command }) => state !== 'running' && isServerByImage(image) && !command.includes('sentinel'),
      )
      .slice(0, maxInspected)
      .map(({ id }) => engine.inspect(id, inTime)),
  );
  return (await Promise.all(inspected)).flatMap((container) => {
    const port = container?.entry.published[0]?.hostPort;
    return port
      ? { url: `redis://127.0.0.1:${port}`, state: `The container ${container.entry.name} isn't running` }
      : [];
  });
}

function ifDown({ unit, conf, port, tlsPort, socket }: RedisUnit): LocalServer[] {
  if (unit.state === 'running' || unit.name.includes('sentinel') || conf?.sentinel) return [];
  const bind = readServerArguments(unit.command).options.get('bind') ?? (conf && lastLine(conf, 'bind'));
  const settings: Record<string, string | number | null | undefined> = {
    port: port ?? 0,
    'tls-port': tlsPort,
    unixsocket: socket,
    bind,
  };
  // The file of a further instance may be closed to this user. Naming it leads to the advice to use sudo.
  const url = (port ?? tlsPort ?? socket) ? urlBySettings((name) => settings[name]?.toString()) : conf?.file;
  return url ? [{ url, state: `${unit.name} ${unit.state === 'failed' ? 'has failed' : "isn't running"}` }] : [];
}

function urlOfProcess(server: ServerProcess): string[] {
  if (server.isElsewhere) return [];
  const words = argumentsOf(server.pid);
  const [titled] = urlInTitle(words[0] ?? '');
  if (titled?.startsWith('unix:')) return existsSync(titled.slice('unix://'.length)) ? [titled] : [];
  const { listeners } = server;
  if (listeners.length === 0 || words.some((word) => /[-[]sentinel\b/.test(word))) return [];
  // The higher port of a cluster node is its bus.
  const port = String(Math.min(...listeners.map((each) => each.port)));
  const bind = listeners.map(({ address }) => address).join(' ');
  return [titled ?? urlBySettings((name) => ({ port, bind })[name])];
}

/** A server shows its address in place of its arguments: `redis-server 127.0.0.1:6379 [cluster]`. */
export function urlInTitle(line: string): string[] {
  const [program = '', place = ''] = line.split(' ');
  if (!startsServer(program)) return [];
  if (place.startsWith('unixsocket:/')) return [place.replace('unixsocket:', 'unix://')];
  const { title } = readServerArguments([line]);
  if (!title?.port || title.mode === 'sentinel') return [];
  const url = urlBySettings((name) => ({ port: String(title.port), bind: title.address })[name]);
  return [title.mode === 'cluster' ? url.replace('redis', 'cluster') : url];
}
