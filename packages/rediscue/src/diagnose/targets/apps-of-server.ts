import { networkInterfaces } from 'node:os';
import { isPipeline } from '../../common/names/pipelines.ts';
import {
  bindAddresses,
  isEveryAddress,
  isHostOfContainers,
  isOwnMachine,
  plainAddress,
} from '../../common/network/own-machine.ts';
import type { Credentials, Target } from '../../redis/target/index.ts';
import type { DeclaredTarget, ProjectModel } from '../sources/files/project/declared-target.ts';
import type { RedisConf } from '../sources/files/redis-conf/index.ts';
import { lastLine } from '../sources/files/redis-conf/server-url.ts';
import { ownAddresses } from '../sources/probes/host/is-local.ts';
import { listenersOf } from '../sources/probes/host/sockets.ts';

const loopbacks = ['127.0.0.1', '::1'];

export const isDefaultUser = ({ username }: Credentials): boolean => (username ?? 'default') === 'default';

/** Nothing in the project gives this app a password, and nothing hints at one that we can't read. */
export const hasNoPassword = ({ target: { credentials, fact }, isLoginUnknown }: DeclaredTarget): boolean =>
  credentials.password === null &&
  !(isLoginUnknown || fact.passwordFrom || fact.withheldPassword || fact.credentialsProvider);

/** Where a process of this machine listens. */
export interface LocalServer {
  ports: readonly number[];
  bound: readonly string[];
  socket: string | null;
}

export function serverOfConf(conf: RedisConf): LocalServer {
  const ports = [conf.setting('port') ?? '6379', conf.setting('tls-port')].map(Number);
  return { ports, bound: boundAddresses(conf, ports), socket: conf.setting('unixsocket') ?? null };
}

/** Null unless the target is one server of this machine. */
export function serverOfAddress({ kind, path, addresses: [at] }: Target['fact']): LocalServer | null {
  if (path !== null) return { ports: [], bound: [], socket: path };
  const host = plainAddress(at?.host ?? '');
  const isHere = at !== undefined && kind === 'server' && (isOwnMachine(host) || ownAddresses().has(host));
  return isHere ? { ports: [at.port], bound: resolveOwn(host), socket: null } : null;
}

const resolveOwn = (host: string): string[] =>
  ({ localhost: loopbacks, '0.0.0.0': ['127.0.0.1'], '::': ['::1'] })[host] ?? [host];

/** The project's apps that connect to this process, by any of its addresses. */
export function appsOfServer(
  { targets }: Pick<ProjectModel, 'targets'>,
  { ports, bound, socket }: LocalServer,
): DeclaredTarget[] {
  const own = ownAddresses();
  const isBound = (address: string) =>
    bound.some((each) =>
      isEveryAddress(each) ? each.includes(':') === address.includes(':') : plainAddress(each) === address,
    );
  return targets.filter(({ runs, hostNetwork, variant, format, target: { fact } }) => {
    const addressesOf = (host: string): string[] => {
      if (isHostOfContainers(host)) return gatewayAddresses();
      const isHere = isOwnMachine(host) ? runs === 'host' || hostNetwork : own.has(host);
      return isHere ? resolveOwn(host) : [];
    };
    if (variant !== null || runs === 'pod' || isPipeline(format)) return false;
    if (fact.path !== null) return fact.path === socket;
    return (
      fact.kind === 'server' &&
      fact.addresses.some(({ host, port }) => ports.includes(port) && addressesOf(plainAddress(host)).some(isBound))
    );
  });
}

/** Servers on different addresses can share a port, and each has its own passwords. */
function boundAddresses(conf: RedisConf, ports: readonly number[]): string[] {
  const named = bindAddresses(lastLine(conf, 'bind') ?? '* ::*');
  const taken = (listenersOf('self') ?? []).filter(({ port }) => ports.includes(port));
  // Then no server has that port on every address, so an argument has narrowed the file's `bind`.
  const isNarrowed = taken.some(({ address }) => !isEveryAddress(address));
  const loopbackOf = (wildcard: string) => (wildcard.includes(':') ? '::1' : '127.0.0.1');
  return named.map((each) => (isNarrowed && isEveryAddress(each) ? loopbackOf(each) : each));
}

/** Where connections to `host.docker.internal` arrive. Without a bridge, the engine forwards them to loopback. */
function gatewayAddresses(): string[] {
  const bridges = Object.entries(networkInterfaces()).filter(([name]) => /^(docker|br-|podman|cni)/.test(name));
  return bridges.length === 0 ? loopbacks : bridges.flatMap(([, list = []]) => list.map(({ address }) => address));
}
