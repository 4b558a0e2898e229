import type { IDeployment } from 'kubernetes-models/apps/v1/Deployment';
import type { IPodDisruptionBudget } from 'kubernetes-models/policy/v1/PodDisruptionBudget';
import type { IPodSpec } from 'kubernetes-models/v1/PodSpec';
import type { IService } from 'kubernetes-models/v1/Service';
import type { Deployment } from '../deployment.ts';
import { proxyImage } from '../images.ts';
import { secretFilesOf } from '../passwords.ts';
import { proxyMemory, proxyPorts } from '../server/proxy.ts';
import { disruptionBudget } from './members.ts';
import { namesOf, ports, selectorLabels } from './names.ts';
import { apart, folders, lockedDown, redisUser, stackVariables } from './pod.ts';
import { quantity } from './quantity.ts';

/** No limit of processor time: a throttled proxy would delay every command. */
export const proxyResources = {
  requests: { cpu: '50m', memory: '64Mi' },
  limits: { memory: quantity(proxyMemory) },
};

/** Two proxies behind one address. */
export function proxyObjects(deployment: Deployment): [IService, IDeployment, IPodDisruptionBudget] {
  const { proxy: name } = namesOf(deployment);
  const labels = selectorLabels(deployment.name, 'proxy');
  return [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { selector: labels, ports: [{ name: 'proxy', port: ports.server, targetPort: 'proxy' }] },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: {
        replicas: 2,
        // An old proxy stays until a new one has found the primary.
        strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } },
        minReadySeconds: 5,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: podOf(deployment) },
      },
    },
    disruptionBudget({ name, component: 'proxy' }, deployment),
  ];
}

function podOf(deployment: Deployment): IPodSpec {
  const { configuration, passwords, certificate } = namesOf(deployment);
  const only = (secretName: string, keys: readonly string[]) => ({
    secretName,
    defaultMode: 0o440,
    items: keys.map((key) => ({ key, path: key })),
  });
  const variables = {
    REDISCUE_PORT: String(ports.server),
    REDISCUE_STATUS: `:${proxyPorts.status}`,
    ...stackVariables(deployment),
  };
  return {
    // HAProxy runs as any user, and the chart has one for all pods.
    ...lockedDown.pod(redisUser),
    affinity: apart(selectorLabels(deployment.name, 'proxy')),
    containers: [
      {
        name: 'proxy',
        image: proxyImage,
        command: ['sh', `${folders.configuration}/start-proxy.sh`],
        env: [
          { name: 'NAMESPACE', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } },
          ...Object.entries(variables).map(([name, value]) => ({ name, value })),
        ],
        ports: [
          { name: 'proxy', containerPort: ports.server },
          { name: 'status', containerPort: proxyPorts.status },
        ],
        resources: proxyResources,
        livenessProbe: { httpGet: { path: '/live', port: 'status' }, periodSeconds: 5, timeoutSeconds: 3 },
        readinessProbe: { httpGet: { path: '/', port: 'status' }, periodSeconds: 1, timeoutSeconds: 2 },
        // The Service sends new clients here for a moment after the pod is deleted.
        lifecycle: { preStop: { exec: { command: ['sleep', '5'] } } },
        securityContext: lockedDown.container,
        volumeMounts: [
          { name: 'data', mountPath: folders.data },
          { name: 'configuration', mountPath: folders.configuration, readOnly: true },
          { name: 'passwords', mountPath: folders.secrets, readOnly: true },
          ...(deployment.tls ? [{ name: 'certificate', mountPath: folders.certificate, readOnly: true }] : []),
        ],
      },
    ],
    volumes: [
      { name: 'configuration', configMap: { name: configuration } },
      { name: 'passwords', secret: only(passwords, secretFilesOf(deployment, 'proxy')) },
      ...(deployment.tls ? [{ name: 'certificate', secret: only(certificate, ['ca.crt']) }] : []),
      // Its configuration contains its password.
      { name: 'data', emptyDir: { medium: 'Memory' } },
    ],
  };
}
