import type { IStatefulSet } from 'kubernetes-models/apps/v1/StatefulSet';
import type { IPodDisruptionBudget } from 'kubernetes-models/policy/v1/PodDisruptionBudget';
import type { IService } from 'kubernetes-models/v1/Service';
import type { Deployment } from '../deployment.ts';
import { namesOf, ports, selectorLabels } from './names.ts';
import { type Members, podOf } from './pod.ts';
import { quantity } from './quantity.ts';

const mebibyte = 1024 ** 2;

export const serversOf = (deployment: Deployment): Members => ({
  component: 'server',
  name: namesOf(deployment).servers,
  count: deployment.primaries * (1 + deployment.replicas),
  port: ports.server,
  script: 'start-node.sh',
  memoryBytes: deployment.memoryBytes,
  cpu: { request: '500m', limit: '1000m' },
  storageBytes: deployment.cache ? null : deployment.storageBytes,
});

export const sentinelsOf = (deployment: Deployment): Members => ({
  component: 'sentinel',
  name: namesOf(deployment).sentinels,
  count: deployment.sentinels,
  port: ports.sentinel,
  script: 'start-sentinel.sh',
  memoryBytes: 128 * mebibyte,
  cpu: { request: '50m', limit: '250m' },
  // Sentinels must remember the primary and its epoch after all of them were stopped.
  storageBytes: 1024 * mebibyte,
});

/** All objects of servers or Sentinels. */
export const objectsOf = (
  members: Members,
  deployment: Deployment,
): [IService, IStatefulSet, ...IPodDisruptionBudget[]] => [
  governingService(members, deployment),
  statefulSet(members, deployment),
  // A budget for a single pod would block every move to another machine.
  ...(members.count === 1 ? [] : [disruptionBudget(members, deployment)]),
];

/** Gives each pod a name, which must resolve before the pod is ready: members need each other to become ready. */
const governingService = ({ name, component, port }: Members, deployment: Deployment): IService => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: {
    clusterIP: 'None',
    publishNotReadyAddresses: true,
    selector: selectorLabels(deployment.name, component),
    ports: [{ name: component, port, targetPort: component }],
  },
});

function statefulSet(members: Members, deployment: Deployment): IStatefulSet {
  const { name, component, count, storageBytes } = members;
  const labels = selectorLabels(deployment.name, component);
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name },
    spec: {
      serviceName: name,
      replicas: count,
      // All pods start at once: after an outage the first one may have to wait for the primary. Updates still go one by
      // one.
      podManagementPolicy: 'Parallel',
      updateStrategy: { type: 'RollingUpdate' },
      // The next pod is updated only after this one has been ready for a while.
      minReadySeconds: 10,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: podOf(members, deployment) },
      ...(storageBytes === null ? {} : { volumeClaimTemplates: [claim(storageBytes)] }),
    },
  };
}

const claim = (
  storageBytes: number,
): NonNullable<NonNullable<IStatefulSet['spec']>['volumeClaimTemplates']>[number] => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: quantity(storageBytes) } } },
});

export const disruptionBudget = (
  { name, component }: Pick<Members, 'name' | 'component'>,
  deployment: Deployment,
): IPodDisruptionBudget => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name },
  spec: { maxUnavailable: 1, selector: { matchLabels: selectorLabels(deployment.name, component) } },
});
