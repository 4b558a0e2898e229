import { isHostOfContainers, isOwnMachine } from '../../../common/network/own-machine.ts';
import { accessPart } from '../../../facts/diagnosis/not-checked.ts';
import type { ConsumerFact } from '../../../facts/index.ts';
import type { Endpoint } from '../../../redis/target/types.ts';
import type { DeclaredTarget } from '../../sources/files/project/index.ts';
import { isLive } from '../../sources/files/project/is-live.ts';
import type { ProbeContext } from '../../sources/probes/context.ts';

/**
 * How this machine reaches a server by the address that an application is given.
 * `here`: by that address. `absent`: its server has no running container. `refused`: the cluster forwards no port to
 * it. `in-place`: only from the application's own container. `not`: it can't be reached as the application does.
 */
export type Route = 'here' | 'absent' | 'refused' | 'in-place' | 'not' | NonNullable<Endpoint['via']>;

/** A route's name in facts. */
export function lookedBy(route: Route): ConsumerFact['looked'] {
  if (typeof route === 'object') return `by-${route.by}`;
  return route === 'refused' ? 'by-port-forward' : route;
}

export async function routeTo(
  declared: DeclaredTarget,
  entries: readonly Endpoint[],
  context: ProbeContext,
): Promise<Route> {
  const { runs, hostNetwork, target, server } = declared;
  const [entry] = entries;
  if (!isLive(declared)) {
    context.skip(accessPart(target.fact.name, `as ${nameOf(declared)}`), whereElse(declared));
    return 'not';
  }
  if (declared.isLoginUnknown) {
    context.skip(
      accessPart(target.fact.name, `as ${declared.consumers[0]?.name ?? 'the application'}`),
      'its password is not in a file that can be read here. Run `rediscue diagnose` with the URL, and set ' +
        'REDIS_PASSWORD',
    );
    return 'not';
  }
  if (await skipsAddressOfService(declared, entry, context)) return 'not';
  const socket = entry?.path;
  if (socket && declared.surveyed) return 'in-place';
  const mounts = declared.consumers.flatMap(({ program }) => context.get('program', program ?? '', null)?.mounts ?? []);
  if (socket && runs === 'container' && mounts.some((mount) => isMountedFromElsewhere(socket, mount)))
    return 'in-place';
  if (runs === 'host' || hostNetwork || entry === undefined || entry.path !== null) {
    recordExpected(declared, entry, context);
    return (await isOthers(entry, context)) ? 'absent' : 'here';
  }
  if (isOwnMachine(entry.host) && !declared.surveyed?.isOnLoopback) return 'in-place';
  if (isHostOfContainers(entry.host) && (await isOthers(entry, context))) {
    recordExpected(declared, entry, context);
    return 'absent';
  }
  if (isHostOfContainers(entry.host)) return { address: '127.0.0.1', port: entry.port, by: 'published-port' };
  // Names with dots resolve everywhere, and so do addresses.
  if (server === null && !declared.surveyed && (entry.host.includes('.') || entry.host.includes(':'))) return 'here';
  const published = server?.ports.find(({ inside, outside }) => inside === entry.port && outside !== null);
  const { findRoute } = await import('../../sources/probes/machine.ts');
  const onHost = published?.outside == null ? null : { address: published.address, port: published.outside };
  const route = await findRoute(
    entry,
    entry.declaredServer ?? { names: [], project: null, networks: [] },
    onHost,
    context,
  );
  if (typeof route === 'object') return route.via;
  if (route === 'here') return 'here';
  if (route === 'apart') return 'in-place';
  recordExpected(declared, entry, context);
  if (route === 'nowhere') return 'absent';
  const advice = await (await import('../../sources/probes/runtime/podman-socket.ts')).podmanAdvice(
    context.options.environment,
  );
  context.skip(
    accessPart(target.fact.name, `as ${nameOf(declared)}`),
    `no Docker or Podman answers here, and the port is not published${advice ? `. ${advice}` : ''}`,
  );
  return 'not';
}

/** Outside its compose network, a service's fixed address is somebody else's, who must not get the password. */
async function skipsAddressOfService(
  declared: DeclaredTarget,
  entry: Endpoint | undefined,
  context: ProbeContext,
): Promise<boolean> {
  const { addressOfService, server, hostNetwork, target } = declared;
  // For an app in that network, the container is looked up as it is for the service's name.
  if (addressOfService === undefined || entry === undefined || (server !== null && !hostNetwork)) return false;
  if ((await import('../../sources/probes/machine.ts')).isAttachedTo(entry.host)) return false;
  context.skip(
    accessPart(target.fact.name, `as ${nameOf(declared)}`),
    `${entry.host} is the address of \`${addressOfService}\` in a compose network, which this machine isn't in. ` +
      'On the host, use a published port. If that network is routed to here, run this with the URL',
  );
  return true;
}

/** On this machine, that path of a container leads nowhere, or to another server. */
export function isMountedFromElsewhere(
  path: string,
  { source, target }: { source: string | null; target: string },
): boolean {
  const plain = (folder: string) => folder.replace(/^\/var\/run\b/, '/run').replace(/\/*$/, '/');
  return plain(path).startsWith(plain(target)) && plain(source ?? '') !== plain(target);
}

/** The files publish the server here, and another project's container has the port. */
export async function isOthers(entry: Endpoint | undefined, context: ProbeContext): Promise<boolean> {
  if (!entry?.declaredServer?.project || entry.path !== null) return false;
  return (await import('../../sources/probes/machine.ts')).isHeldByOthers(entry, entry.declaredServer, context);
}

/** Explains where an application runs that isn't started here, and how to check its Redis. */
const whereElse = ({ variant, runs, format, consumers }: DeclaredTarget): string => {
  if (variant !== null) return `only ${variant} uses it. To check it from here, run \`rediscue diagnose\` with its URL`;
  if (runs === 'pod' || format === 'kubernetes')
    return (
      'it belongs to a Kubernetes cluster. ' +
      'Run `rediscue diagnose --context NAME` with a context of your kubeconfig'
    );
  return (
    `${consumers[0]?.name ?? 'the application'} uses it, and does not run here. To check it from here, run ` +
    '`rediscue diagnose` with its URL'
  );
};

const nameOf = ({ consumers, container }: DeclaredTarget): string =>
  consumers[0]?.name ?? container?.name ?? 'the application';

/** Reports a target that only the application's own container could check, and that container can't be entered. */
export function skipPlace(declared: DeclaredTarget | null, context: ProbeContext): void {
  if (declared === null) return;
  if (declared.target.fact.path !== null) {
    context.skip(
      accessPart(declared.target.fact.name, `as ${nameOf(declared)}`),
      'the socket has that path only inside the container',
    );
    return;
  }
  const host = declared.target.fact.addresses[0]?.host ?? 'its address';
  const why = isOwnMachine(host)
    ? `${nameOf(declared)} runs in a container, where ${host} is the container itself`
    : `${host} is in a container network, and its port is not published on this machine`;
  context.skip(
    accessPart(declared.target.fact.name, 'from here'),
    `${why}. Run this as root on the machine that runs the containers, to check it from inside the application's ` +
      'container',
  );
}

/** A file declares a container for the address, so one should run. */
function recordExpected({ server, target }: DeclaredTarget, entry: Endpoint | undefined, context: ProbeContext): void {
  if (server === null || entry === undefined || target.fact.shadowOf !== null) return;
  const by = [
    {
      kind: 'container' as const,
      place: server.place,
      text: `${server.name}${server.image === null ? '' : `: image ${server.image.value}`}`,
    },
  ];
  context.record('expected', entry.subject, target.fact.name, { by }, context.clock.tick());
}
