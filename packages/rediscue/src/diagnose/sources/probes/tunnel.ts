import type { AsyncLocalStorage } from 'node:async_hooks';
import type { Endpoint } from '../../../redis/target/index.ts';
import type { Cluster, ClusterRequest } from './kubernetes/cluster.ts';

/** The Kubernetes cluster of `--context`, through which a command reaches its servers. */
export interface Tunnel {
  request: ClusterRequest;
  cluster: Cluster;
  /** The command also uses the cluster for something else, so its target may be on this machine. */
  allowsLocal: boolean;
}

let tunnels: AsyncLocalStorage<Tunnel> | undefined;

/** Null unless the running command has `--context`. */
export const activeTunnel = (): Tunnel | null => tunnels?.getStore() ?? null;

/** Only `work` uses the tunnel: one process may run several commands at once. */
export async function inTunnel<T>(tunnel: Tunnel, work: () => Promise<T>): Promise<T> {
  const hooks = await import('node:async_hooks');
  tunnels ??= new hooks.AsyncLocalStorage();
  return tunnels.run(tunnel, work);
}

/** With a forwarded port, if the endpoint is in the command's cluster. Throws `server/unusable`. */
export async function throughTunnel(endpoint: Endpoint): Promise<Endpoint> {
  if (endpoint.via !== undefined || endpoint.path !== null) return endpoint;
  const via = await activeTunnel()?.cluster.forwardTo(endpoint);
  return via == null ? endpoint : { ...endpoint, via };
}
