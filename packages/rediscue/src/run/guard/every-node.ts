import { addressText } from '../../common/address.ts';
import { isUnknownCommand } from '../../redis/errors/reply.ts';
import { maxClusterNodes, parseClusterNodes, RedisError, text } from '../../redis/index.ts';
import { runErrors } from '../errors.ts';
import type { RunServer } from '../server.ts';

interface MissingNode {
  name: string;
  isDown: boolean;
  hasSlots: boolean;
}

const shownNodes = 5;

const listOf = (names: readonly string[]): string =>
  names.slice(0, shownNodes).join(', ') + (names.length > shownNodes ? ` and ${names.length - shownNodes} more` : '');

/**
 * Throws `run/not-possible` if these servers are a part of a cluster only. `mayBeDown`: an emergency doesn't wait for
 * nodes that the cluster itself has given up. The result is a note that names them.
 */
export async function requireEveryNode(servers: readonly RunServer[], { mayBeDown = false } = {}): Promise<string[]> {
  const missing = await missingNodes(servers);
  refuseMissing(missing.filter(({ isDown }) => !(mayBeDown && isDown)));
  return missing.length === 0 ? [] : [`Down, and not changed: ${listOf(missing.map(({ name }) => name))}.`];
}

/** The same, except for failed nodes without slots, such as dead replicas. Returns their names. */
export async function requireServingNodes(servers: readonly RunServer[]): Promise<string[]> {
  const missing = await missingNodes(servers);
  refuseMissing(missing.filter(({ isDown, hasSlots }) => !isDown || hasSlots));
  return missing.map(({ name }) => name);
}

function refuseMissing(nodes: readonly MissingNode[]): void {
  const names = nodes.map(({ name }) => name);
  if (names.length > 0)
    throw runErrors.notPossible({
      why: `the change wouldn't reach every node of the cluster: there was no answer from ${listOf(names)}`,
      instead:
        'Start what is down. A node that has no slots and is gone for good needs CLUSTER FORGET. For a large ' +
        "cluster, add --budget 60s.\nRunbooks for emergencies don't wait for a node that is down: rediscue run",
    });
}

async function missingNodes(servers: readonly RunServer[]): Promise<MissingNode[]> {
  const [first] = servers;
  if (first === undefined || (await first.info()).get('cluster_enabled') !== '1') return [];
  const [table = null] = await first.all([['CLUSTER', 'NODES']]);
  // A proxy that hides the nodes passes changes on itself.
  if (isUnknownCommand(table)) return [];
  if (table instanceof RedisError)
    throw runErrors.notPossible({
      why: `${first.name} doesn't list the other nodes of its cluster`,
      instead: 'Set REDIS_ADMIN_URL to a user that may run CLUSTER NODES.',
    });
  if ((text(table) ?? '').trim().split('\n').length > maxClusterNodes)
    throw runErrors.notPossible({ why: `the cluster has more than ${maxClusterNodes} nodes`, instead: null });
  const reached = new Set(servers.map(({ name }) => name));
  for (const server of servers) reached.add(text((await server.all([['CLUSTER', 'MYID']]))[0] ?? null) ?? '');
  return (parseClusterNodes(table) ?? [])
    .filter(({ myself, flags }) => !myself && !flags.includes('handshake'))
    .filter(({ flags, slots }) => slots > 0 || !flags.includes('noaddr'))
    .filter((node) => !reached.has(node.id) && !reached.has(addressText(node)))
    .map((node) => ({
      name: node.flags.includes('noaddr') ? `the node ${node.id}` : addressText(node),
      hasSlots: node.slots > 0,
      isDown: node.flags.some((flag) => flag.startsWith('fail') || flag === 'noaddr'),
    }));
}
