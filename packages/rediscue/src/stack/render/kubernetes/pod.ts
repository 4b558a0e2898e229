import type { IPodSpec } from 'kubernetes-models/v1/PodSpec';
import type { IProbe } from 'kubernetes-models/v1/Probe';
import type { Deployment } from '../deployment.ts';
import { stopSeconds } from '../server/times.ts';
import { type Component, hostsOf, namesOf, ports, selectorLabels } from './names.ts';
import { quantity } from './quantity.ts';

/** The servers or the Sentinels: the pods of one StatefulSet. */
export interface Members {
  component: Component;
  /** Name of the StatefulSet and its Service. */
  name: string;
  count: number;
  port: number;
  script: 'start-node.sh' | 'start-sentinel.sh';
  memoryBytes: number;
  cpu: { request: string; limit: string };
  /** Null when no data has to stay. */
  storageBytes: number | null;
}

/** Folders in a container. Only the data folder is writable. */
export const folders = {
  configuration: '/etc/rediscue',
  secrets: '/run/secrets',
  certificate: '/run/certificate',
  data: '/data',
} as const;

/** The user `redis` of the official images. Their entry point would start as root to switch to it. */
export const redisUser = { user: 999, group: 1000 };

/** Only the rights that a program needs to run. */
export const lockedDown = {
  pod: (ids: { user: number; group: number }) => ({
    // It doesn't use the API of Kubernetes.
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    securityContext: {
      runAsNonRoot: true,
      runAsUser: ids.user,
      runAsGroup: ids.group,
      fsGroup: ids.group,
      fsGroupChangePolicy: 'OnRootMismatch',
      seccompProfile: { type: 'RuntimeDefault' },
    },
  }),
  container: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ['ALL'] } },
} satisfies {
  pod(ids: { user: number; group: number }): Partial<IPodSpec>;
  container: IPodSpec['containers'][number]['securityContext'];
};

export const podOf = (members: Members, deployment: Deployment): IPodSpec => ({
  ...lockedDown.pod(redisUser),
  terminationGracePeriodSeconds: stopSeconds,
  affinity: apart(selectorLabels(deployment.name, members.component)),
  containers: [containerOf(members, deployment)],
  volumes: volumesOf(members, deployment),
});

/** Prefer separate machines, so that a failing machine doesn't take a majority with it. */
export const apart = (matchLabels: Record<string, string>): NonNullable<IPodSpec['affinity']> => ({
  podAntiAffinity: {
    preferredDuringSchedulingIgnoredDuringExecution: [
      { weight: 100, podAffinityTerm: { labelSelector: { matchLabels }, topologyKey: 'kubernetes.io/hostname' } },
      { weight: 50, podAffinityTerm: { labelSelector: { matchLabels }, topologyKey: 'topology.kubernetes.io/zone' } },
    ],
  },
});

function containerOf(members: Members, deployment: Deployment): IPodSpec['containers'][number] {
  const { component, port, script } = members;
  const hasBus = deployment.topology === 'cluster' && component === 'server';
  return {
    name: component,
    image: deployment.image,
    command: ['sh', `${folders.configuration}/${script}`],
    env: [
      { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      { name: 'NAMESPACE', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } },
      ...Object.entries(environmentOf(members, deployment)).map(([name, value]) => ({ name, value })),
    ],
    ports: [{ name: component, containerPort: port }, ...(hasBus ? [{ name: 'bus', containerPort: ports.bus }] : [])],
    resources: resourcesOf(members),
    // It may have to wait for the others before it knows its role. Killing it meanwhile would only delay that.
    startupProbe: { ...probe('started'), periodSeconds: 2, failureThreshold: 1800 },
    livenessProbe: { ...probe('live'), initialDelaySeconds: 30, periodSeconds: 10, failureThreshold: 6 },
    readinessProbe: { ...probe('ready'), initialDelaySeconds: 5, periodSeconds: 10, failureThreshold: 2 },
    securityContext: lockedDown.container,
    volumeMounts: [
      { name: 'data', mountPath: folders.data },
      { name: 'configuration', mountPath: folders.configuration, readOnly: true },
      { name: 'passwords', mountPath: folders.secrets, readOnly: true },
      ...(deployment.tls ? [{ name: 'certificate', mountPath: folders.certificate, readOnly: true }] : []),
    ],
  };
}

export const resourcesOf = ({ cpu, memoryBytes }: Members) => ({
  requests: { cpu: cpu.request, memory: quantity(memoryBytes / 2) },
  limits: { cpu: cpu.limit, memory: quantity(memoryBytes) },
});

const probe = (question: 'started' | 'ready' | 'live'): IProbe => ({
  exec: { command: ['sh', `${folders.configuration}/probe.sh`, question] },
  timeoutSeconds: 5,
});

const environmentOf = ({ name, port }: Members, deployment: Deployment): Record<string, string> => ({
  REDISCUE_HOST: `$(POD).${name}.$(NAMESPACE).svc`,
  REDISCUE_PORT: String(port),
  ...stackVariables(deployment),
});

/** What every start script needs to know. */
export function stackVariables(deployment: Deployment): Record<string, string> {
  const { servers, sentinels } = namesOf(deployment);
  const { primaries, replicas, tls, quorum } = deployment;
  const withPort = (hosts: readonly string[], each: number) => hosts.map((host) => `${host}:${each}`).join(' ');
  return {
    REDISCUE_NODES: withPort(hostsOf(servers, primaries * (1 + replicas)), ports.server),
    REDISCUE_SENTINELS: withPort(hostsOf(sentinels, deployment.sentinels), ports.sentinel),
    REDISCUE_QUORUM: String(quorum),
    REDISCUE_CONFIG: folders.configuration,
    REDISCUE_SECRETS: folders.secrets,
    REDISCUE_TLS: tls ? folders.certificate : '',
    REDISCUE_DATA: folders.data,
  };
}

function volumesOf({ storageBytes }: Members, deployment: Deployment): NonNullable<IPodSpec['volumes']> {
  const { configuration, passwords, certificate } = namesOf(deployment);
  // Readable for the pod's group.
  const defaultMode = 0o440;
  return [
    { name: 'configuration', configMap: { name: configuration } },
    { name: 'passwords', secret: { secretName: passwords, defaultMode } },
    ...(deployment.tls ? [{ name: 'certificate', secret: { secretName: certificate, defaultMode } }] : []),
    ...(storageBytes === null ? [{ name: 'data', emptyDir: {} }] : []),
  ];
}
