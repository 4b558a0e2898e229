import { isOwnMachine } from '../../../common/network/own-machine.ts';
import { printable } from '../../../common/text/printable.ts';
import { countHelloListeners } from '../../../diagnose/sources/probes/hellos.ts';
import { openAny } from '../../../diagnose/sources/probes/open-server.ts';
import { infoNumber, isAbove } from '../../../facts/servers/info.ts';
import { listFromSlots } from '../../../redis/cluster-members.ts';
import {
  type Command,
  type Connection,
  maxClusterNodes,
  namedFields,
  parseInfo,
  parseInfoReplicas,
  parseKeyspace,
  parseSentinelAddress,
  parseSentinelReplicas,
  text,
} from '../../../redis/index.ts';
import { announcedAt, type Endpoint, type Target } from '../../../redis/target/index.ts';
import { tlsOptions } from '../../../redis/target/tls-options.ts';
import { createErrors } from '../create/errors.ts';
import { backupErrors } from '../errors.ts';
import { clusterGroups } from './cluster-groups.ts';
import type { Candidate, LostSlots, SourceGroup } from './source-group.ts';

export type { Candidate, SourceGroup } from './source-group.ts';

const answerMs = 5000;

/**
 * Finds the groups of servers to back up so that all of a target's data is covered. Throws `server/unusable` and
 * `backup/no-primary`. `onLost` accepts that slots of a cluster are left out, as long as others are there.
 */
export async function findSources(
  target: Target,
  signal: AbortSignal,
  onLost?: (lost: LostSlots) => void,
): Promise<SourceGroup[]> {
  const { connection, endpoint, speaks } = await openAny(target, signal);
  try {
    if (speaks === 'sentinel') return [await ofSentinel(connection, endpoint, target, signal)];
    const info = parseInfo(await connection.call(['INFO'], { timeoutMs: answerMs, signal }));
    const isCluster = info ? info.get('cluster_enabled') === '1' : await greetsAsCluster(connection, target, signal);
    if (isCluster) return await ofCluster(connection, endpoint, target, signal, onLost);
    // An account without INFO sees nothing else: what was named is saved.
    if (info === undefined)
      return [{ candidates: [{ endpoint, role: 'primary' }], slots: null, isWatched: false, replicationId: null }];
    const holdsKeys = parseKeyspace(info).length > 0;
    if (info.get('role') === 'slave')
      return [
        {
          candidates: [{ endpoint, role: 'replica' }],
          slots: null,
          isWatched: await isWatched(connection, signal),
          replicationId: null,
          holdsKeys,
          follows: printable(`${info.get('master_host')}:${info.get('master_port')}`),
        },
      ];
    const replicas = parseInfoReplicas(info)
      .filter(({ host, state }) => state === 'online' && (!isOwnMachine(host) || isOwnMachine(endpoint.host)))
      .map(({ host, port }): Candidate => ({ endpoint: announcedAt(host, port, endpoint), role: 'replica' }));
    return [
      {
        candidates: [...replicas, { endpoint, role: 'primary' }],
        slots: null,
        isWatched: await isWatched(connection, signal),
        replicationId: info.get('master_replid') ?? null,
        holdsKeys,
      },
    ];
  } finally {
    connection.close();
  }
}

/** Every user may send HELLO, also one that may not run INFO. */
async function greetsAsCluster(connection: Connection, target: Target, signal: AbortSignal): Promise<boolean> {
  const mode = text(namedFields(await connection.call(['HELLO'], { timeoutMs: answerMs, signal }))?.get('mode'));
  return (mode ?? target.fact.kind) === 'cluster';
}

async function ofSentinel(
  connection: Connection,
  entry: Endpoint,
  target: Target,
  signal: AbortSignal,
): Promise<SourceGroup> {
  const name = target.fact.primaryName ?? 'mymaster';
  const call = (command: string[]) => connection.call(['SENTINEL', ...command], { timeoutMs: answerMs, signal });
  const address = parseSentinelAddress(await call(['GET-MASTER-ADDR-BY-NAME', name]));
  if (!address)
    throw backupErrors.noPrimary({
      target: target.fact.name,
      why: `the Sentinel doesn't know a primary named ${name}`,
    });
  const replicas = (parseSentinelReplicas(await call(['SLAVES', name])) ?? [])
    .filter(({ linkOk, downForMs }) => linkOk && downForMs === null)
    .map(({ host, port }): Candidate => ({ endpoint: announcedAt(host, port, entry), role: 'replica' }));
  return {
    candidates: [...replicas, { endpoint: announcedAt(address.host, address.port, entry), role: 'primary' }],
    slots: null,
    isWatched: true,
    replicationId: null,
  };
}

async function ofCluster(
  connection: Connection,
  entry: Endpoint,
  target: Target,
  signal: AbortSignal,
  onLost: ((lost: LostSlots) => void) | undefined,
): Promise<SourceGroup[]> {
  const reply = await connection.call(['CLUSTER', 'SLOTS'], { timeoutMs: answerMs, signal });
  const { state, members, leftOut } = listFromSlots(reply, entry);
  if (state === 'refused') throw createErrors.shardsHidden({ server: entry.subject });
  if (!members || leftOut === 'over-limit')
    throw backupErrors.noPrimary({
      target: target.fact.name,
      why: members
        ? `the cluster has more than ${maxClusterNodes} nodes`
        : `${entry.subject} doesn't list the slots of its cluster`,
    });
  const { groups, lost } = clusterGroups(members);
  if (lost !== null && (onLost === undefined || groups.length === 0))
    throw backupErrors.noPrimary({
      target: target.fact.name,
      why: `${lost.what} of the cluster ${lost.why}`,
      others: groups
        .flatMap(({ candidates }) => candidates.at(-1)?.endpoint ?? [])
        .map(({ host, port }) => ({ host, port, tls: tlsOptions(target, { host }) })),
    });
  if (lost !== null) onLost?.(lost);
  return groups;
}

/** Sentinels greet each other through a channel of the primary. In doubt, a server with any channel may have some. */
export async function isWatched(connection: Connection, signal: AbortSignal): Promise<boolean> {
  const call = (...command: Command) => connection.call(command, { timeoutMs: answerMs, signal });
  const listeners = await countHelloListeners(call);
  return isAbove(listeners ?? infoNumber(parseInfo(await call('INFO', 'stats')), 'pubsub_channels'), 0);
}
