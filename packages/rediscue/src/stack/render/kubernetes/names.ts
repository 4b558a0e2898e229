import type { Deployment } from '../deployment.ts';
import { proxyName } from '../server/proxy.ts';

/** A deployment in a cluster. */
export interface ClusterDeployment extends Deployment {
  namespace: string;
}

/** Names of the objects in a cluster, derived from the stack's name. */
export const namesOf = ({ name, passwords }: Pick<Deployment, 'name' | 'passwords'>) => ({
  /** The servers, and the Service that gives each of them a name. */
  servers: name,
  sentinels: `${name}-sentinel`,
  proxy: proxyName({ name }),
  configuration: `${name}-configuration`,
  /** A kubelet keeps its copy of an immutable Secret while any pod uses that name, so other passwords get a new one. */
  passwords: `${name}-passwords${passwords.version > 1 ? `-${passwords.version}` : ''}`,
  certificate: `${name}-certificate`,
  exporter: `${name}-exporter`,
  agent: `${name}-agent`,
  authority: `${name}-authority`,
});

export type Component = 'server' | 'sentinel' | 'proxy' | 'exporter' | 'agent';

/** Selects the pods of a part, or of the whole stack. These labels can't be changed in a running cluster. */
export const selectorLabels = (name: string, component?: Component): Record<string, string> => ({
  'app.kubernetes.io/instance': name,
  ...(component === undefined ? {} : { 'app.kubernetes.io/component': component }),
});

/** With this label, pods in any namespace may connect. */
export const clientLabel = (name: string): Record<string, string> => ({ [`${name}-client`]: 'true' });

export const ports = { server: 6379, sentinel: 26_379, bus: 16_379 } as const;

/** Names of pods that resolve in every namespace of any cluster. `NAMESPACE` is a variable of their containers. */
export const hostsOf = (set: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${set}-${index}.${set}.$(NAMESPACE).svc`);
