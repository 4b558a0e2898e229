import type { AsyncLocalStorage } from 'node:async_hooks';
import type { Endpoint } from '../../redis/target/index.ts';
import type { Cluster, ClusterRequest } from './kubernetes/cluster.ts';

/** The Kubernetes cluster of `--context`, through which a command reaches its servers. */
export interface Tunnel {
  request: ClusterRequest;
  cluster: Cluster;
  /** The command also uses the cluster for something else, so its target may be on this machine. */
  allowsLocal: boolean;
}

/** Each part of the built program has its own copy of this module. */
const registry = Symbol.for('rediscue.tunnel');
const shared = globalThis as { [registry]?: AsyncLocalStorage<Tunnel> };

/** Null unless the running command has `--context`. */
export const activeTunnel = (): Tunnel | null => shared[registry]?.getStore() ?? null;

/** Only `work` uses the tunnel: one process may run several commands at once. */
export async function inTunnel<T>(tunnel: Tunnel, work: () => Promise<T>): Promise<T> {
  const hooks = await import('node:async_hooks');
  shared[registry] ??= new hooks.AsyncLocalStorage();
  return shared[registry].run(tunnel, work);
}

/** With a forwarded port, if the endpoint is in the command's cluster. Throws `server/unusable`. */
export async function throughTunnel(endpoint: Endpoint): Promise<Endpoint> {
  if (endpoint.via !== undefined || endpoint.path !== null) return endpoint;
  const via = await activeTunnel()?.cluster.forwardTo(endpoint);
  return via == null ? endpoint : { ...endpoint, via };
}
