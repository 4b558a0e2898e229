import type { Context } from '../../common/command/context.ts';
import { errors } from '../../common/errors/errors.ts';
import type { ClusterRequest } from '../../diagnose/sources/probes/kubernetes/cluster.ts';
import { joinCluster } from '../../diagnose/sources/probes/kubernetes/join.ts';
import { inTunnel } from '../../diagnose/sources/probes/tunnel.ts';

/** A diagnosis spends at most 8 s of it on reading the cluster. */
const readingBudgetMs = 20_000;

/**
 * Runs `work` so that its connections lead into a Kubernetes cluster. `allowsLocal`: it may also connect to this
 * machine. Throws `kubernetes/…`.
 */
export async function inCluster<Result>(
  { request, allowsLocal }: { request: ClusterRequest; allowsLocal: boolean },
  { signal }: Context,
  work: () => Promise<Result>,
): Promise<Result> {
  const { cluster, notChecked } = await joinCluster(request, readingBudgetMs, true, signal);
  if (cluster === null) throw errors.clusterUnreadable({ context: request.context, why: notChecked[0]?.why ?? '' });
  try {
    return await inTunnel({ request, cluster, allowsLocal }, work);
  } finally {
    await cluster.close();
  }
}
