import { sharesOurFiles } from '../../../../common/os/local-server.ts';
import { hasProc, statOf } from '../../../../common/os/proc.ts';
import { type Endpoint, reachedPort, type Target } from '../../../../redis/target/types.ts';
import type { ProbeContext } from '../context.ts';
import { forwarderAmong } from '../identity/forwarded.ts';
import { forwardersAt } from '../identity/listening-program.ts';
import type { HostProbe, ReachedServer } from '../interface.ts';
import { probePackage } from '../packages/index.ts';
import { connectionHolder } from './connection-holder.ts';
import { byContainer, byInfo, byListener, byPort, covers, type MatchedProcess } from './find-server.ts';
import { addressesFor, isLocal } from './is-local.ts';
import { recordKernel } from './kernel.ts';
import { probeFiles, probeNamedFiles } from './probe-files.ts';
import { probeProcess } from './probe-process.ts';
import type { Machine, ServerProcess } from './processes.ts';
import { sharedState } from './shared-state.ts';
import { recordSocket } from './socket-fact.ts';

/** How long to wait for the server's own answers when they are needed to continue. */
const answersMs = 600;

/**
 * Probes a local endpoint on systems where processes and ports can't be seen, as on macOS. It reads the files that
 * the server names, or those of a server that doesn't answer.
 */
async function probeWithoutProc(
  endpoint: Endpoint,
  target: Target,
  reached: ReachedServer,
  context: ProbeContext,
  answersMs: number,
): Promise<void> {
  const { subject } = endpoint;
  const { name } = target.fact;
  context.skip(`the process behind ${subject}`, 'Rediscue can only inspect processes on Linux, in /proc');
  if (reached.speaks === 'nothing') return probeFiles(endpoint, target, context, null);
  if (!reached.connection || endpoint.via !== undefined) return;
  await Promise.all((['config', 'info'] as const).map((probe) => context.known(probe, subject, name, answersMs)));
  const info = context.get('info', subject, name);
  if (info?.state !== 'ok' || !sharesOurFiles(info.value)) return;
  const programs = await forwardersAt({ ...endpoint, host: reached.remoteAddress ?? endpoint.host });
  if ((await forwarderAmong(programs, async () => info.value)) === null)
    await Promise.all([
      probeNamedFiles(endpoint, target, context, info.value),
      probePackage(subject, name, null, context),
    ]);
}

/**
 * Everything that this machine knows about an endpoint whose server is running here, or should be. Works without root,
 * but then knows less.
 */
export const probeHost: HostProbe = async (endpoint, target, reached, context) => {
  const state = sharedState(context);
  const name = target.fact.name;
  if (context.get('connect', endpoint.subject, name)?.forwardedBy !== undefined) return;
  const startTick = context.clock.tick();
  const addresses = addressesFor(endpoint, name, reached, context);
  const here = isLocal(endpoint, addresses, reached);
  if (!hasProc()) return here ? await probeWithoutProc(endpoint, target, reached, context, answersMs) : undefined;
  if (endpoint.path !== null) recordSocket(endpoint.path, endpoint.subject, target, context);
  const machine = state.machine();
  // Each address of a name may have its own server.
  const used = reached.speaks !== 'nothing' && reached.remoteAddress;
  let tied = (used && byListener(machine, endpoint, [used], here)) || byListener(machine, endpoint, addresses, here);
  const isServer = machine.servers.some(({ pid }) => pid === tied?.pid);
  // Another process may forward the port. The server itself says which process it is.
  if (!isServer && reached.connection && machine.servers.length > 0) {
    await context.known('info', endpoint.subject, name, answersMs);
    const info = context.get('info', endpoint.subject, name);
    if (info?.state === 'ok') tied = byInfo(machine.servers, info.value, context.clock.now(), addresses) ?? tied;
  }
  // A server that doesn't answer can't say that, but its engine has.
  if (!isServer && reached.speaks === 'nothing')
    tied = byContainer(machine, context.get('containers', endpoint.subject, name)?.containers ?? []) ?? tied;
  // It may run and listen only on other addresses of its host.
  if (!tied && reached.speaks === 'nothing') tied = byPort(machine, endpoint, addresses, here);
  const namespace = machine.servers.find(({ pid, isElsewhere }) => isElsewhere && pid === tied?.pid);
  if (here) await recordListeners(machine, endpoint, name, addresses, tied !== null, context, startTick);
  else if (namespace)
    context.record('listeners', endpoint.subject, name, listenersElsewhere(namespace, endpoint), startTick);
  if (!tied && !here) return;
  const isKnown = tied !== null && machine.servers.some(({ pid }) => pid === tied.pid);
  if (tied && isKnown) return await probeProcessOf(tied, endpoint, target, reached, context);
  // The server answers through a forwarder, or from a container that is not visible. The facts of the process that
  // holds the port would be wrong.
  if (reached.speaks !== 'nothing') return;
  if (tied) await (await probeProcess(tied, endpoint, target, context)).done;
  // Nothing answers, or another program has the port. Files may say why the right server is not running.
  await probeFiles(endpoint, target, context, null);
};

async function probeProcessOf(
  tied: MatchedProcess,
  endpoint: Endpoint,
  target: Target,
  reached: ReachedServer,
  context: ProbeContext,
): Promise<void> {
  const process = await probeProcess(tied, endpoint, target, context);
  if (!process.fact) return;
  recordKernel(context);
  if (reached.connection)
    await Promise.all(
      (['config', 'info'] as const).map((probe) => context.known(probe, endpoint.subject, target.fact.name, answersMs)),
    );
  await Promise.all([
    process.done,
    probeFiles(endpoint, target, context, process.fact),
    probePackage(endpoint.subject, target.fact.name, process.fact, context),
  ]);
}

/** The listening sockets of a server in another network namespace. */
function listenersElsewhere({ pid, name, listeners }: ServerProcess, endpoint: Endpoint) {
  const servers = listeners.map(({ address, port }) => ({ address, port, pid, name }));
  return { onPort: servers.filter(({ port }) => port === reachedPort(endpoint)), servers };
}

async function recordListeners(
  machine: Machine,
  endpoint: Endpoint,
  target: string,
  addresses: readonly string[],
  isTied: boolean,
  context: ProbeContext,
  startTick: number,
): Promise<void> {
  const nameOf = (pid: number | null) => (pid === null ? null : (statOf(pid)?.name ?? null));
  const onPort = endpoint.path === null ? machine.listeners.filter(({ port }) => port === reachedPort(endpoint)) : [];
  const servers = machine.servers
    .filter(({ isElsewhere }) => !isElsewhere)
    .flatMap(({ pid, name, listeners }) => listeners.map(({ address, port }) => ({ address, port, pid, name })));
  const isFull = context.get('speak', endpoint.subject, target)?.reply?.includes('max number of clients');
  const holder = isFull && (await connectionHolder(reachedPort(endpoint), addresses, machine, context.signal));
  if (holder && holder.program === null)
    context.skipForRoot(`which program holds the connections of ${endpoint.subject}`);
  context.record(
    'listeners',
    endpoint.subject,
    target,
    {
      onPort: onPort.map(({ address, port, inode }) => {
        const pid = machine.ownerOf(inode);
        return { address, port, pid, name: nameOf(pid) };
      }),
      servers,
      ...(holder && { holder }),
    },
    startTick,
  );
  if (!isTied && onPort.some(({ inode, address }) => covers(address, addresses) && machine.ownerOf(inode) === null)) {
    context.skip(
      `the process behind ${endpoint.subject}`,
      "it belongs to another user; root, or the server's own user, can see it",
    );
  }
}
