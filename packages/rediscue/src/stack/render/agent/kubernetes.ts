import type { IStatefulSet } from 'kubernetes-models/apps/v1/StatefulSet';
import type { INetworkPolicy } from 'kubernetes-models/networking.k8s.io/v1/NetworkPolicy';
import type { IConfigMap } from 'kubernetes-models/v1/ConfigMap';
import type { IContainer } from 'kubernetes-models/v1/Container';
import type { IService } from 'kubernetes-models/v1/Service';
import type { AgentDeployment, Deployment } from '../deployment.ts';
import { type ClusterDeployment, clientLabel, hostsOf, namesOf, ports, selectorLabels } from '../kubernetes/names.ts';
import { lockedDown, redisUser } from '../kubernetes/pod.ts';
import { quantity } from '../kubernetes/quantity.ts';
import { digest } from '../write/plan.ts';
import {
  agentByHand,
  agentFolder,
  agentImage,
  agentMemory,
  agentSettings,
  archiveCommand,
  healthCommand,
  stackVariables,
  watchCommand,
} from './settings.ts';

const files = { password: '/run/stack/admin', authority: '/run/authority/ca.crt' };

export const agentInClusterByHand = (deployment: Deployment): string[] => {
  const { agent } = namesOf(deployment);
  const run = `kubectl exec ${agent}-0 --namespace ${deployment.name} --container watch --`;
  return agentByHand(deployment, run, `the Secret ${agent}, as AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY`);
};

/**
 * A StatefulSet, because nothing that deletes or prunes it deletes its volume. It has an `instance` label of its own:
 * deleting the servers' volumes by label leaves the backups, and their network policy would keep it from a bucket.
 */
export function agentObjects(
  deployment: ClusterDeployment,
  agent: AgentDeployment,
): [IConfigMap, IService, IStatefulSet, INetworkPolicy] {
  const { agent: name, passwords, certificate } = namesOf(deployment);
  const labels = selectorLabels(name, 'agent');
  const settings = agentSettings(deployment, agent, files);
  const secret = (secretName: string, key: string) => ({ secretName, defaultMode: 0o440, items: [{ key, path: key }] });
  const watch = {
    ...container('watch', watchCommand, deployment, agent),
    readinessProbe: { exec: { command: [...healthCommand] }, timeoutSeconds: 5, periodSeconds: 10 },
  };
  return [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: `${name}-settings` },
      data: { 'rediscue.yaml': settings },
    },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { clusterIP: 'None', selector: labels } },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name },
      spec: {
        serviceName: name,
        replicas: 1,
        // Otherwise a pod that can't start, as with a wrong image, would block the update that fixes it.
        podManagementPolicy: 'Parallel',
        selector: { matchLabels: labels },
        template: {
          metadata: {
            labels: { ...labels, ...clientLabel(deployment.name) },
            annotations: { 'checksum/settings': digest(settings), 'kubectl.kubernetes.io/default-container': 'watch' },
          },
          spec: {
            ...lockedDown.pod(redisUser),
            containers: [watch, ...(agent.archive ? [container('archive', archiveCommand, deployment, agent)] : [])],
            volumes: [
              { name: 'settings', configMap: { name: `${name}-settings` } },
              { name: 'scratch', emptyDir: {} },
              { name: 'password', secret: secret(passwords, 'admin') },
              ...(deployment.tls ? [{ name: 'authority', secret: secret(certificate, 'ca.crt') }] : []),
            ],
          },
        },
        volumeClaimTemplates: [
          {
            apiVersion: 'v1',
            kind: 'PersistentVolumeClaim',
            metadata: { name: 'backups' },
            spec: {
              accessModes: ['ReadWriteOnce'],
              resources: { requests: { storage: quantity(agent.storageBytes) } },
            },
          },
        ],
      },
    },
    // Nothing connects to it: `kubectl exec` and `port-forward` don't use the network.
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name },
      spec: { podSelector: { matchLabels: labels }, policyTypes: ['Ingress'] },
    },
  ];
}

const container = (
  name: string,
  command: readonly string[],
  deployment: ClusterDeployment,
  agent: AgentDeployment,
): IContainer => ({
  name,
  image: agentImage(agent),
  command: [...command],
  workingDir: agentFolder,
  // The user's own Secret, with the credentials of the bucket and the addresses of channels.
  envFrom: [{ secretRef: { name: namesOf(deployment).agent, optional: true } }],
  env: [
    { name: 'NAMESPACE', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } },
    ...Object.entries(stackVariables(deployment, entryPoints(deployment), [proxyOf(deployment)])).map(
      ([name, value]) => ({ name, value }),
    ),
  ],
  resources: {
    requests: { cpu: '50m', memory: '256Mi' },
    limits: { cpu: '1000m', memory: quantity(agentMemory(deployment)) },
  },
  securityContext: lockedDown.container,
  volumeMounts: [
    { name: 'backups', mountPath: agentFolder },
    { name: 'settings', mountPath: `${agentFolder}/rediscue.yaml`, subPath: 'rediscue.yaml', readOnly: true },
    { name: 'scratch', mountPath: '/tmp' },
    { name: 'password', mountPath: '/run/stack', readOnly: true },
    ...(deployment.tls ? [{ name: 'authority', mountPath: '/run/authority', readOnly: true }] : []),
  ],
});

/** The name that the certificate has. */
const proxyOf = (deployment: Deployment): string => `${namesOf(deployment).proxy}.$(NAMESPACE).svc:${ports.server}`;

function entryPoints(deployment: Deployment): string[] {
  const { servers, sentinels } = namesOf(deployment);
  return deployment.sentinels > 0
    ? hostsOf(sentinels, deployment.sentinels).map((host) => `${host}:${ports.sentinel}`)
    : hostsOf(servers, deployment.primaries * (1 + deployment.replicas)).map((host) => `${host}:${ports.server}`);
}
