import type { EndpointView } from '../define.ts';

/**
 * For how many more seconds the votes of a replica's last election may count. If CLUSTER FAILOVER FORCE wins with
 * those, the replica takes writes, while the other nodes go on refusing its slots. It got them before it lost its link.
 */
export function oldVotesSeconds(replica: EndpointView): number {
  const timeoutMs = Math.max(1000, Number(replica.config('cluster-node-timeout') ?? 15_000));
  const countSeconds = Math.ceil((2 * timeoutMs) / 1000);
  const downSeconds = replica.infoNumber('master_link_down_since_seconds');
  // It is -1 if the link has never been up.
  return downSeconds === undefined || downSeconds < 0 ? countSeconds : Math.max(0, countSeconds - downSeconds);
}
