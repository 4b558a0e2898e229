import { isEveryAddress, isOwnMachine } from '../../../common/own-machine.ts';
import {
  buildTarget,
  type Endpoint,
  endpointAt,
  parseTarget,
  partsOfTarget,
  type Target,
} from '../../../redis/target/index.ts';
import type { ProbeContext } from '../context.ts';
import { namesOf } from '../runtime/container-names.ts';
import { enginesFor } from '../runtime/engines.ts';
import type { InspectedContainer } from '../runtime/inspect.ts';
import { type OwnSettings, ownSettings } from '../runtime/own-settings.ts';
import { findRoute } from '../runtime/route.ts';
import { isServerByImage } from '../runtime/tie.ts';

/** A running container of this machine whose command or files have `replicaof`. */
export interface ContainerReplica {
  container: InspectedContainer;
  settings: OwnSettings;
  /** Its port on this machine, or else its name. */
  endpoint: Endpoint;
}

export async function containerReplicas(context: ProbeContext): Promise<ContainerReplica[]> {
  const { signal } = context;
  const engines = (await enginesFor(context)).engines.filter(({ address }) => address.socketPath !== undefined);
  const found = engines.flatMap((engine) =>
    engine.listed
      .filter(
        ({ state, image, command }) =>
          state === 'running' && (isServerByImage(image) || /(redis|valkey)-server/.test(command)),
      )
      .map(async ({ id }): Promise<ContainerReplica[]> => {
        const container = await engine.inspect(id, signal);
        const settings = container && (await ownSettings(engine, container, signal));
        if (!container || !settings?.line('replicaof', 'slaveof').length) return [];
        return [{ container, settings, endpoint: endpointOf(container, settings.port) }];
      }),
  );
  return (await Promise.all(found)).flat();
}

function endpointOf({ entry, networkMode }: InspectedContainer, port: number): Endpoint {
  const published = entry.published.find(
    ({ hostAddress, containerPort }) =>
      containerPort === port && (isEveryAddress(hostAddress) || hostAddress === '127.0.0.1'),
  );
  return published || networkMode === 'host'
    ? endpointAt('127.0.0.1', published?.hostPort ?? port)
    : endpointAt(entry.name.toLowerCase(), port);
}

/** Those that copy the stopped container with this ID. `port`: where the app looks for it. */
export async function replicasOfContainer(
  id: string,
  port: number,
  context: ProbeContext,
): Promise<ContainerReplica[]> {
  const engine = (await enginesFor(context)).engines.find(({ listed }) => listed.some((each) => each.id === id));
  const primary = await engine?.inspect(id, context.signal);
  if (!primary) return [];
  const networks = primary.knownAs.map(({ network }) => network);
  return (await containerReplicas(context)).filter(({ container, settings }) => {
    const [host = '', at] = settings.line('replicaof', 'slaveof');
    if (container.networkMode === 'host') return isOwnMachine(host) && Number(at) === port;
    return (
      namesOf(primary).includes(host.toLowerCase()) &&
      container.knownAs.some(({ network }) => networks.includes(network))
    );
  });
}

/** With the password of its own command or file. Null if this machine can't reach it. */
export async function targetOfContainer(
  { container, settings, endpoint }: ContainerReplica,
  context: ProbeContext,
): Promise<Target | null> {
  const { isTls, line } = settings;
  const [authority = ''] = line('tls-ca-cert-file');
  const mount = container.entry.mounts.find(({ destination }) => `${authority}/`.startsWith(`${destination}/`));
  const tls = { authorityFile: isTls && mount ? mount.source + authority.slice(mount.destination.length) : null };
  const bare = parseTarget(`${isTls ? 'rediss' : 'redis'}://${endpoint.subject}`, {
    kind: 'argument',
    name: null,
    place: null,
  });
  const target = buildTarget({ ...partsOfTarget(bare), password: line('requirepass')[0] || null, tls });
  if (isOwnMachine(endpoint.host)) return target;
  const networks = container.knownAs.map(({ network }) => network);
  const route = await findRoute(endpoint, { names: [], project: null, networks }, null, context);
  return typeof route === 'object' && route.doubt === undefined
    ? { ...target, routes: { [endpoint.subject]: route.via } }
    : null;
}
