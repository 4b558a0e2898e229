import type { INetworkPolicy } from 'kubernetes-models/networking.k8s.io/v1/NetworkPolicy';
import { agentObjects } from '../agent/kubernetes.ts';
import type { Deployment } from '../deployment.ts';
import { certificates, rendersCertificate } from './certificates.ts';
import { objectsOf, sentinelsOf, serversOf } from './members.ts';
import { exporter, monitors } from './monitoring.ts';
import { type ClusterDeployment, clientLabel, namesOf, ports, selectorLabels } from './names.ts';
import { proxyObjects } from './proxy.ts';

export const hasPrometheusOperator = ({ operators }: Deployment): boolean => operators.includes('prometheus-operator');

/** Only the stack itself and pods with the client label can connect to it. It can only connect to itself and to DNS. */
function networkPolicy(deployment: Deployment): INetworkPolicy {
  const { name, topology, sentinels } = deployment;
  const open = [ports.server, ...(sentinels > 0 ? [ports.sentinel] : [])];
  const own = [...open, ...(topology === 'cluster' ? [ports.bus] : [])];
  const stack = { podSelector: { matchLabels: selectorLabels(name) } };
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: namesOf(deployment).servers },
    spec: {
      podSelector: stack.podSelector,
      policyTypes: ['Ingress', 'Egress'],
      ingress: [
        { from: [stack], ports: own.map(tcp) },
        { from: [{ namespaceSelector: {}, podSelector: { matchLabels: clientLabel(name) } }], ports: open.map(tcp) },
      ],
      egress: [{ to: [stack], ports: own.map(tcp) }, { ports: [{ protocol: 'UDP', port: 53 }, tcp(53)] }],
    },
  };
}

const tcp = (port: number) => ({ protocol: 'TCP' as const, port });

/** All objects except the configuration, the passwords and the namespace, by file name. */
export const partsOf = (deployment: ClusterDeployment): Readonly<Record<string, readonly object[]>> => ({
  servers: objectsOf(serversOf(deployment), deployment),
  ...(deployment.sentinels > 0 ? { sentinels: objectsOf(sentinelsOf(deployment), deployment) } : {}),
  ...(deployment.proxy ? { proxy: proxyObjects(deployment) } : {}),
  'network-policy': [networkPolicy(deployment)],
  ...(deployment.agent === null ? {} : { agent: agentObjects(deployment, deployment.agent) }),
  ...(deployment.monitoring
    ? { monitoring: [...exporter(deployment), ...(hasPrometheusOperator(deployment) ? monitors(deployment) : [])] }
    : {}),
  ...(deployment.tls && !rendersCertificate(deployment) ? { certificates: certificates(deployment) } : {}),
});
