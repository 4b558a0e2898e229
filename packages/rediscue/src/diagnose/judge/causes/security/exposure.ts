import {
  bindAddresses,
  bindsLoopbackOnly,
  isEveryAddress,
  isLoopback,
  isOwnMachine,
} from '../../../../common/network/own-machine.ts';
import type { EndpointView } from '../define.ts';
import {
  atLeast,
  type Container,
  hostOf,
  isOnThisMachine,
  isSocket,
  portOf,
  runningContainer,
  servingContainers,
} from '../live/index.ts';

/** The address that was connected to is not on this machine's loopback. */
export const usedAddress = (at: EndpointView): string | undefined => at.get('connect')?.used ?? undefined;

/** A name without a dot that is not this machine: a service of compose or Kubernetes, inside a network of its own. */
const isServiceName = (host: string): boolean => /^[a-z][\w-]*$/i.test(host) && host.toLowerCase() !== 'localhost';

/** Whether the traffic crosses a network between machines. Undefined if there was no connection. */
export function crossesHosts(at: EndpointView): boolean | undefined {
  const used = usedAddress(at);
  if (used === undefined) return undefined;
  if (at.get('process')?.containerId || servingContainers(at).length > 0) return false;
  return !isOwnMachine(used) && !used.startsWith('/') && !isOnThisMachine(at) && !isServiceName(hostOf(at));
}

/** Before 7.0, protected mode works only for a server without `bind`. */
export const ignoresProtectedMode = (at: EndpointView): boolean =>
  atLeast(at, 7, 0) === false && bindAddresses(at.config('bind')).length > 0;

/** The server's container, unless it uses the network of its host, where it needs no published port. */
export function isolatedContainer(at: EndpointView): Container | undefined {
  const container = runningContainer(at);
  return container?.networks.some(({ name }) => name === 'host') ? undefined : container;
}

/** The published ports that lead to the server. Others belong to a program beside it, such as a web server. */
function publishedForServer(at: EndpointView, { published }: Container): Container['published'] {
  const own = [at.infoNumber('tcp_port'), at.configNumber('port'), at.configNumber('tls-port')].filter(Boolean);
  // An app in a container names the inner port, and any other the outer one.
  return published.filter(({ containerPort, hostPort }) =>
    own.length > 0 ? own.includes(containerPort) : [containerPort, hostPort].includes(portOf(at) ?? 0),
  );
}

/** It takes only the clients of its own container. Some engines hand it those of a published port that way, too. */
function admitsOnlyItself(at: EndpointView): boolean {
  const isProtected = at.config('protected-mode') === 'yes' && !ignoresProtectedMode(at);
  const isAskedFromInside = at.get('resolve')?.standIn === 'port-forward';
  return isAskedFromInside && (isProtected || bindsLoopbackOnly(at.config('bind')));
}

/** No other machine can connect, with or without a password. A tunnel's port on loopback doesn't show that. */
export function listensOnLoopbackOnly(at: EndpointView): boolean {
  const container = isolatedContainer(at);
  const published = container ? publishedForServer(at, container) : [];
  if (published.length > 0) return published.every(({ hostAddress }) => isLoopback(hostAddress));
  // A proxy may pass other machines on to a server that is bound to loopback.
  return crossesHosts(at) !== true && bindsLoopbackOnly(at.config('bind'));
}

/**
 * Whether clients beyond loopback can reach the server, and how that is known; null: they can't. For a container, only
 * its own published port counts. `unknown` says what would answer it.
 */
export function exposure(at: EndpointView): { how: string; unknown?: undefined } | { unknown: string } | null {
  if (isSocket(at)) return null;
  const container = isolatedContainer(at);
  const protectedMode = at.config('protected-mode');
  if (container) {
    const open = publishedForServer(at, container).find(({ hostAddress }) => !isLoopback(hostAddress));
    return open && !admitsOnlyItself(at)
      ? {
          how:
            `container ${container.name} publishes port ${open.hostPort} on ` +
            `${isEveryAddress(open.hostAddress) ? 'every interface' : open.hostAddress}`,
        }
      : null;
  }
  if (at.get('process')?.containerId && !runningContainer(at))
    return { unknown: "the container engine's API: how the container's port is published" };
  const used = usedAddress(at);
  if (used !== undefined && !isOwnMachine(used)) {
    if (isServiceName(hostOf(at))) return { unknown: 'a check from outside the network of the containers' };
    return { how: `it answers on ${used}` };
  }
  if (protectedMode === undefined) return { unknown: 'CONFIG GET of bind and protected-mode (+config|get)' };
  if (protectedMode !== 'no' && !ignoresProtectedMode(at)) return null;
  const bind = bindAddresses(at.config('bind'));
  const beyond = bind.length === 0 ? '*' : bind.find((address) => !isLoopback(address));
  if (beyond === undefined) return null;
  // A container engine or a tunnel holds the port, so `bind` is about another network.
  const listeners = at.get('listeners')?.onPort ?? [];
  if (listeners.length > 0 && listeners.every(({ address }) => isLoopback(address)))
    return { unknown: 'a check that sees its container or its machine: here, its port is on loopback only' };
  const mode = protectedMode === 'no' ? 'is off' : 'has no effect with `bind` before Redis 7,';
  return { how: `protected mode ${mode} and it is bound to ${isEveryAddress(beyond) ? 'every interface' : beyond}` };
}
