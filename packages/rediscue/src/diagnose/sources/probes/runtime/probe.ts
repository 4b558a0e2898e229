import { existsSync } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import { dirname } from 'node:path';
import { isOwnMachine, plainAddress } from '../../../../common/network/own-machine.ts';
import { signalWithin } from '../../../../common/time/deadline.ts';
import { logPart } from '../../../../facts/diagnosis/not-checked.ts';
import type { FactData } from '../../../../facts/index.ts';
import { type Endpoint, reachedPort, type Target } from '../../../../redis/target/types.ts';
import type { ProbeContext } from '../context.ts';
import { startsServer } from '../host/arguments.ts';
import { kernelRing } from '../host/kernel-kills.ts';
import { endedOf } from '../host/log/ended.ts';
import { type LogEvent, recognise, withoutLastStart } from '../host/log/recognise.ts';
import { selectEvents } from '../host/log/select.ts';
import { serverOfHost } from '../identity/host-server.ts';
import type { HostProbe, ReachedServer } from '../interface.ts';
import { composeStack } from '../rendered/compose.ts';
import { quotable } from '../systemd/journal.ts';
import { haveImage } from './app-containers.ts';
import { holdersOfName, mayBelongTo, namesakesOf } from './container-names.ts';
import type { Engine, ListedContainer } from './engine.ts';
import { EngineUnavailable, getLogs } from './engine-api.ts';
import { engineLimit, enginesFor } from './engines.ts';
import type { InspectedContainer } from './inspect.ts';
import { type LeftOvers, leftOversBeside } from './left-overs.ts';
import { mainClientOf } from './main-client.ts';
import { neighboursOf } from './neighbours.ts';
import { ownSettings } from './own-settings.ts';
import { portHolder } from './port-holder.ts';
import { withLabels } from './selinux.ts';
import { sharedMounts } from './shared-mounts.ts';
import { type EndpointView, isBypassed, isMeantBy, looksLikeRedis, partOf, renderedPart, tiesOf } from './tie.ts';
import { stopLossOf } from './wrapper.ts';

type Entry = FactData<'containers'>['containers'][number];

/**
 * Time limits for an endpoint that fails, and for one that works. An engine usually answers in 50 ms, while rates are
 * measured. On a busy machine, or while a container keeps restarting, it needs more than a second, and may be the only
 * one to know the cause of a failure.
 */
const failedMs = 2500;
const workingMs = 600;
const maxInspected = 24;
export const logLines = 400;
/** A container that was restarted less than this time ago may still fail as it did before. */
export const youngMs = 15_000;

/**
 * Containers that serve the endpoint, or should, from the engines on this machine. Only for endpoints where containers
 * can matter: on this machine, in one of its networks, or failing.
 */
export const probeRuntime: HostProbe = async (endpoint, target, reached, context) => {
  const failed = reached.speaks === 'nothing' || reached.connection === null;
  if (endpoint.path !== null || !(failed || isNear(reached, endpoint))) return;
  const start = context.clock.tick();
  const isTroubled = failed || cannotSave(context, endpoint.subject, target.fact.name);
  const newLimit = () => signalWithin(engineLimit(context, isTroubled ? failedMs : workingMs), context.signal);
  let limit = newLimit();
  try {
    const found = await Promise.race([enginesFor(context), ended(limit)]);
    if (found === null) return late(context);
    const { engines, failed: closed } = found;
    if (failed) for (const { address, why } of closed) context.skip(`containers of the engine at ${address}`, why);
    if (engines.length === 0) return;
    const view = viewOf(endpoint, target, reached, context);
    const rendering = engines.filter(({ listed }) => listed.some(({ command }) => renderedPart(command)));
    if (rendering.length > 0 && endpoint.announcedBy === undefined) {
      await recordComposeStack(rendering, view, context);
      limit = newLimit();
    }
    const isPublished = engines.some(({ listed }) =>
      listed.some(({ hostPorts }) => hostPorts.includes(reachedPort(endpoint))),
    );
    if (isPublished && view.isHere && view.answers && reached.remoteAddress !== null) {
      const address = plainAddress(reached.remoteAddress);
      view.answered = { address, hostPid: await serverOfHost(address, reachedPort(endpoint), context, limit) };
    }
    const byEngine = await Promise.all(engines.map((engine) => findContainers(engine, view, failed, limit)));
    if (limit.aborted) return late(context);
    // With a limit of its own, so that a slow answer doesn't cost the other facts.
    for (const { engine, containers } of failed ? [] : byEngine)
      for (const each of containers.filter(({ part }) => part === 'server'))
        Object.assign(each, await stopLossOf(engine.address, each, context.signal));
    const containers = byEngine.flatMap((one) => one.containers);
    const neighbours = byEngine.flatMap((one) => one.neighbours);
    const leftOvers = byEngine.flatMap((one) => one.leftOvers);
    const elsewhere = byEngine.flatMap((one) => one.elsewhere);
    const { names = [], image: declared } = endpoint.declaredServer ?? {};
    const exists = containers.some(({ part, service }) => part === 'server' && names.includes(service ?? ''));
    const image = failed && !exists ? declared : null;
    const missing = image && (await haveImage(engines, image, limit)) === false && { missingImage: image };
    const runtime = [...new Set(engines.map((engine) => engine.runtime))].join(', ');
    context.record(
      'containers',
      endpoint.subject,
      target.fact.name,
      {
        runtime,
        containers,
        neighbours,
        ...missing,
        ...(elsewhere.length > 0 && { elsewhere }),
        ...(leftOvers.length > 0 && { leftOvers }),
      },
      start,
    );
    if (failed) await readLog(byEngine, endpoint, target, reached, context);
  } catch (error) {
    if (!(error instanceof EngineUnavailable) && !limit.aborted) throw error;
  }
};

/** Behind a proxy, the server's container is that of the primary. */
async function recordComposeStack(engines: readonly Engine[], view: EndpointView, context: ProbeContext) {
  const tick = context.clock.tick();
  const stack = (await Promise.all(engines.map((engine) => composeStack(engine, view, context)))).find(Boolean);
  if (!stack) return;
  context.record('renderedStack', view.endpoint.subject, view.target.fact.name, stack, tick);
  if (stack.isProxy && view.answers) view.processContainer = stack.proxy?.primaryContainer ?? null;
}

export function cannotSave(context: ProbeContext, subject: string, target: string): boolean {
  const info = context.get('info', subject, target);
  const fields = ['rdb_last_bgsave_status', 'aof_last_write_status', 'aof_last_bgrewrite_status'];
  return (
    context.get('write', subject, target)?.error === 'MISCONF' ||
    (info?.state === 'ok' && fields.some((field) => info.value[field] === 'err'))
  );
}

const late = (context: ProbeContext): void =>
  context.skip('containers of this machine', 'their engine did not answer in time');

/** Null as soon as time is over. */
const ended = (signal: AbortSignal): Promise<null> =>
  new Promise((resolve) =>
    signal.aborted ? resolve(null) : signal.addEventListener('abort', () => resolve(null), { once: true }),
  );

/** On this machine, or in a network that it shares only with containers: the bridge of an engine. */
function isNear({ remoteAddress, localAddress }: ReachedServer, endpoint: Endpoint): boolean {
  if (remoteAddress === null) return true;
  if (remoteAddress === localAddress || isOwnMachine(remoteAddress) || isOwnMachine(endpoint.host)) return true;
  return (
    localAddress !== null &&
    Object.entries(networkInterfaces()).some(
      ([name, addresses]) =>
        /^(docker|br-|podman|cni|virbr|nerdctl)/.test(name) &&
        addresses?.some(({ address }) => address === localAddress),
    )
  );
}

function viewOf(endpoint: Endpoint, target: Target, reached: ReachedServer, context: ProbeContext): EndpointView {
  const name = target.fact.name;
  const tried = context.get('connect', endpoint.subject, name)?.attempts.map(({ address }) => address) ?? [];
  const resolved = context.get('resolve', endpoint.subject, name)?.addresses.map(({ address }) => address) ?? [];
  const addresses = [...new Set([...tried, ...resolved, ...(reached.remoteAddress ? [reached.remoteAddress] : [])])];
  const own = Object.values(networkInterfaces()).flatMap((each) => each?.map(({ address }) => address) ?? []);
  const info = context.get('info', endpoint.subject, name);
  const isForwarded = context.get('connect', endpoint.subject, name)?.forwardedBy !== undefined;
  return {
    endpoint,
    target,
    ...(isForwarded && { forwarded: info?.state === 'ok' ? info.value : {} }),
    addresses: addresses.length === 0 && isOwnMachine(endpoint.host) ? ['127.0.0.1'] : addresses,
    isHere: isOwnMachine(endpoint.host) || addresses.some((address) => isOwnMachine(address) || own.includes(address)),
    answers: context.get('speak', endpoint.subject, name)?.state === 'resp',
    processContainer: context.get('process', endpoint.subject, name)?.containerId ?? null,
    isOwn: (container) =>
      endpoint.declaredServer
        ? isMeantBy(container, endpoint.host, endpoint.declaredServer) || isBesideApp(container, endpoint)
        : mayBelongTo(container, context.options.project),
  };
}

/** `localhost` names no container. Where no compose file shows the app's Redis, a shared network does. */
const isBesideApp = ({ origin, entry }: InspectedContainer, { host, declaredServer }: Endpoint): boolean =>
  isOwnMachine(host) &&
  !existsSync(origin.folder ?? '') &&
  entry.networks.some(({ name }) => declaredServer?.networks.includes(name));

interface FoundContainers {
  engine: Engine;
  containers: Entry[];
  neighbours: FactData<'containers'>['neighbours'];
  leftOvers: LeftOvers;
  elsewhere: NonNullable<FactData<'containers'>['elsewhere']>;
}

type Mount = FactData<'containers'>['containers'][number]['mounts'][number];

/**
 * The kind of file at the source of each bind mount. Only for engines on this machine, because another machine has
 * other paths.
 */
function withSources(mounts: readonly Mount[]): Promise<Mount[]> {
  return Promise.all(
    mounts.map(async (mount): Promise<Mount> => {
      if (mount.type === 'bind') return { ...mount, sourceIs: await kindAt(mount.source) };
      return (await isClosed(mount.source)) ? { ...mount, needsSudo: true } : mount;
    }),
  );
}

const isClosed = (path: string): Promise<boolean> =>
  stat(path).then(
    () => false,
    ({ code }: NodeJS.ErrnoException) => code === 'EACCES',
  );

async function kindAt(path: string): Promise<Mount['sourceIs']> {
  try {
    const found = await stat(path);
    if (!found.isDirectory()) return 'file';
    return (await readdir(path)).length === 0 ? 'empty-folder' : 'folder';
  } catch (error) {
    // If not even `/home/me` or `/run/desktop` is here, the path is one of the engine's own machine.
    const top = dirname(path).split('/').slice(0, 3).join('/');
    return (error as NodeJS.ErrnoException).code === 'ENOENT' && existsSync(top) ? 'missing' : null;
  }
}

async function findContainers(
  engine: Engine,
  view: EndpointView,
  failed: boolean,
  signal: AbortSignal,
): Promise<FoundContainers> {
  const chosen = choose(engine.listed, view, failed);
  const inspected = (await Promise.all(chosen.map(({ id }) => engine.inspect(id, signal)))).filter(
    (one): one is InspectedContainer => one !== null,
  );
  const seen = await Promise.all(
    inspected.map(async (container) => {
      const ties = tiesOf(container, view);
      // In the host's network, a stopped container has no published port and no process. Only its settings tie it.
      const mayServe = failed && !view.answers && view.isHere && ties.includes('image') && mayBeDownOnHost(container);
      if (mayServe && (await ownSettings(engine, container, signal))?.port === view.endpoint.port)
        ties.unshift('address');
      return { container, ties, part: partOf(container, ties, view) };
    }),
  );
  // Another project's container that has the port explains why ours cannot start. It does not replace one that was
  // never created.
  const isDeclared = view.endpoint.declaredServer?.project != null;
  const hasOwn = seen.some(({ container, part }) => part === 'server' && view.isOwn(container));
  const tied = seen.map((each) =>
    isDeclared && !hasOwn && each.part === 'server' && isOfOthers(each.container, view)
      ? { ...each, part: 'other' as const }
      : each,
  );
  const related = tied.filter(({ ties, part }) => ties.length > 0 || part === 'consumer');
  const servers = related.filter(({ part }) => part === 'server').map(({ container }) => container);
  return {
    engine,
    containers: await Promise.all(
      related.map(async ({ container, ties, part }): Promise<Entry> => {
        const isDead = container.entry.exitCode === 137 || container.entry.restartCount > 0;
        const holder = part === 'server' ? await portHolder(engine, container, signal) : null;
        const isUp = part === 'server' && container.entry.state === 'running';
        const start =
          isUp &&
          (await (
            await import('./container-start.ts')
          ).containerStart(engine, container, view.target.credentials, signal));
        return {
          ...container.entry,
          ...(start && { start }),
          ...(part === 'server' && view.endpoint.declaredServer?.isOnLoopback && { hasApp: true }),
          ...(isBypassed(container, view) && { isBypassed: true }),
          ...(holder && { portHolder: holder }),
          mounts:
            engine.address.socketPath && part === 'server'
              ? await withLabels(
                  await withSources(sharedMounts(container.entry, engine.listed)),
                  container.relabelled,
                  signal,
                )
              : container.entry.mounts,
          kernelOomKill: isDead ? namedByKernel(container.entry.id) : null,
          ...(part === 'server' && namesakesOf(container, inspected, view.endpoint.host)),
          ...(part === 'server' && failed && engine.address.socketPath && mainClientOf(container.entry, inspected)),
          tiedBy: ties,
          part,
        };
      }),
    ),
    neighbours: neighboursOf(servers, inspected),
    leftOvers: await leftOversBeside(servers, engine, signal),
    elsewhere:
      failed && !isDeclared && servers.length === 0
        ? holdersOfName(inspected.filter(looksLikeRedis), view.endpoint.host)
        : [],
  };
}

/** One that fails at each start counts as running for a moment. People also run a client from the server's image. */
const mayBeDownOnHost = ({ networkMode, entry }: InspectedContainer): boolean =>
  networkMode === 'host' && (entry.state !== 'running' || entry.restartCount > 0) && entry.command.some(startsServer);

const isOfOthers = (container: InspectedContainer, view: EndpointView): boolean =>
  container.origin.project !== null && !view.isOwn(container);

/**
 * Containers that may matter are chosen from the list, because inspecting each takes longer. The list has no ports of
 * stopped ones.
 */
function choose(
  listed: readonly ListedContainer[],
  { endpoint, addresses }: EndpointView,
  failed: boolean,
): ListedContainer[] {
  const weight = (one: ListedContainer): number => {
    if (
      one.id === endpoint.via?.container ||
      one.hostPorts.includes(reachedPort(endpoint)) ||
      one.addresses.some((address) => addresses.includes(address)) ||
      [...one.names, one.id.slice(0, 12)].includes(endpoint.host)
    )
      return 3;
    if (/redis|valkey|keydb/i.test(`${one.image} ${one.command} ${one.names.join(' ')}`)) return 2;
    if (/grafana|minio/.test(one.image)) return 1;
    if (!failed) return 0;
    return one.state === 'running' ? 0.5 : 0.7;
  };
  return listed
    .map((one) => ({ one, weight: weight(one) }))
    .filter((each) => each.weight > 0)
    .toSorted((a, b) => b.weight - a.weight)
    .slice(0, maxInspected)
    .map(({ one }) => one);
}

/** The kernel's log names the container's group in its message. Null: it cannot be read. */
function namedByKernel(id: string): boolean | null {
  const ring = kernelRing();
  return ring === '' ? null : ring.split('\n').some((line) => line.includes(id) && /oom/i.test(line));
}

const hasFailed = (events: readonly LogEvent[]): boolean => ['exited', 'crashed'].includes(endedOf(events));

/** A run that has just begun hasn't failed yet. Then the one before it shows why the container restarts. */
function untilFailure(events: LogEvent[]): LogEvent[] {
  const earlier = withoutLastStart(events);
  return !hasFailed(events) && hasFailed(earlier) ? earlier : events;
}

/** The last output of the container that should be running. For lack of another log, it serves as the server's. */
async function readLog(
  byEngine: readonly FoundContainers[],
  endpoint: Endpoint,
  target: Target,
  reached: ReachedServer,
  context: ProbeContext,
): Promise<void> {
  const proven = byEngine.flatMap(({ engine, containers }) =>
    containers
      .filter(({ part, tiedBy }) => part === 'server' && tiedBy.some((tie) => tie !== 'port' && tie !== 'image'))
      .map((container) => ({ engine, container })),
  );
  const isUp = ({ container }: { container: Entry }) => container.state === 'running' && container.restartCount === 0;
  if (proven.some(isUp)) return;
  const [last] = proven.toSorted((a, b) => (b.container.finishedAt ?? '').localeCompare(a.container.finishedAt ?? ''));
  if (!last || context.get('log', endpoint.subject, target.fact.name) !== undefined) return;
  const start = context.clock.tick();
  // It has its own time limit: a restarting container may have used up the first one.
  const limit = signalWithin(engineLimit(context, failedMs), context.signal);
  const text = await getLogs(last.engine.address, last.container.id, logLines, limit).catch((error: unknown) => {
    if (!(error instanceof EngineUnavailable)) throw error;
    context.skip(
      logPart(`the container ${last.container.name}`),
      limit.aborted ? 'its engine did not answer in time' : error.message,
    );
    return '';
  });
  const lastLine = quotable(text.split('\n')).at(-1);
  if (lastLine !== undefined && reached.speaks === 'nothing' && last.container.exitCode !== 0)
    last.container.lastLine = lastLine;
  const all = recognise(text, null);
  const { state, restartCount, startedAt } = last.container;
  // The next run may have begun since the container was inspected.
  const isYoung =
    state === 'restarting' || (restartCount > 0 && context.clock.now() - Date.parse(startedAt ?? '') < youngMs);
  const events = selectEvents(isYoung && reached.speaks === 'nothing' ? untilFailure(all) : all);
  if (events.length > 0)
    context.record(
      'log',
      endpoint.subject,
      target.fact.name,
      {
        file: `${last.engine.runtime} logs ${last.container.name}`,
        foundBy: 'stdout',
        modifiedAt: last.container.finishedAt,
        events,
        ended: endedOf(events),
      },
      start,
    );
}
