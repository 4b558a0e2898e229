import { agentObjects } from '../agent/kubernetes.ts';
import type { Deployment } from '../deployment.ts';
import { certificates, rendersCertificate } from './certificates.ts';
import { objectsOf, sentinelsOf, serversOf } from './members.ts';
import { exporter, monitors } from './monitoring.ts';
import type { ClusterDeployment } from './names.ts';
import { networkPolicy } from './network-policy.ts';

export const hasPrometheusOperator = ({ operators }: Deployment): boolean => operators.includes('prometheus-operator');

/** All objects except the configuration, the passwords and the namespace, by file name. */
export const partsOf = (deployment: ClusterDeployment): Readonly<Record<string, readonly object[]>> => ({
  servers: objectsOf(serversOf(deployment), deployment),
  ...(deployment.sentinels > 0 ? { sentinels: objectsOf(sentinelsOf(deployment), deployment) } : {}),
  'network-policy': [networkPolicy(deployment)],
  ...(deployment.agent === null ? {} : { agent: agentObjects(deployment, deployment.agent) }),
  ...(deployment.monitoring
    ? { monitoring: [...exporter(deployment), ...(hasPrometheusOperator(deployment) ? monitors(deployment) : [])] }
    : {}),
  ...(deployment.tls && !rendersCertificate(deployment) ? { certificates: certificates(deployment) } : {}),
});
