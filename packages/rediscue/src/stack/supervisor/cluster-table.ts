import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, parseClusterInfo, parseClusterNodes, type Reply } from '../../redis/index.ts';
import type { ClusterEntry, ClusterTable } from '../decide/cluster.ts';

/**
 * Cluster nodes talk to each other on their port plus this. Over a unix socket, a node that only uses TLS reports port
 * 0.
 */
const busAbove = 10_000;

/** The commands sent to cluster nodes, in addition to those about replication. */
export const tableQuestions: readonly Command[] = [
  ['CLUSTER', 'NODES'],
  ['CLUSTER', 'INFO'],
];

/** A node's cluster table; null when it is in no cluster. Leaves out nodes that are still being introduced. */
export function readTable([list = null, info = null]: readonly Reply[]): ClusterTable | null {
  const nodes = parseClusterNodes(list) ?? [];
  const self = nodes.find(({ myself }) => myself);
  if (self === undefined) return null;
  return {
    self: entryOf(self),
    others: nodes.filter(({ myself, flags }) => !myself && !flags.includes('handshake')).map(entryOf),
    isServing: parseClusterInfo(info)?.state === 'ok',
  };
}

const entryOf = ({
  id,
  port,
  busPort,
  role,
  primaryId,
  slots,
}: NonNullable<ReturnType<typeof parseClusterNodes>>[number]): ClusterEntry => ({
  id,
  port: busPort ? busPort - busAbove : port,
  role,
  primaryId,
  slots,
});

/** The table that a stopped node has saved, in the same form. */
export function savedTable(data: string): ClusterTable | null {
  try {
    return readTable([readFileSync(join(data, 'nodes.conf'))]);
  } catch {
    // There is no file yet, or it was removed with the node's data.
    return null;
  }
}
