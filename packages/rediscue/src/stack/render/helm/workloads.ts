import type { IStatefulSet } from 'kubernetes-models/apps/v1/StatefulSet';
import type { IContainer } from 'kubernetes-models/v1/Container';
import { chartValue, chartValueOr, withChartValue } from './template.ts';

/** The value with a container's resources, by its name. These containers run the chart's start scripts. */
const resourceValues: Readonly<Record<string, string>> = {
  server: 'resources',
  sentinel: 'sentinelResources',
  proxy: 'proxyResources',
};

/**
 * Takes the settings of a workload's pods and volumes from the chart's values. A change of the configuration restarts
 * servers, Sentinels and proxies one by one.
 */
export function withValues(object: object): object {
  const { spec } = object as IStatefulSet;
  if (spec?.template?.spec === undefined) return object;
  const { metadata, spec: pod } = spec.template;
  const component = pod.containers[0]?.name ?? '';
  const isMember = Object.hasOwn(resourceValues, component);
  const annotations = isMember ? { 'checksum/configuration': 'CONFIGURATION_CHECKSUM_' } : metadata?.annotations;
  return {
    ...object,
    spec: {
      ...spec,
      template: {
        metadata: { ...metadata, annotations: withChartValue('podAnnotations', annotations ?? {}) },
        spec: {
          ...pod,
          // The exporter's image has another user, but it runs as any.
          securityContext: chartValueOr('podSecurityContext', pod.securityContext),
          containers: pod.containers.map(containerWithValues),
          imagePullSecrets: chartValue('imagePullSecrets'),
          priorityClassName: chartValue('priorityClassName'),
          nodeSelector: chartValue('nodeSelector'),
          tolerations: chartValue('tolerations'),
          affinity: withChartValue('affinity', pod.affinity ?? {}),
          topologySpreadConstraints: chartValue('topologySpreadConstraints'),
        },
      },
      volumeClaimTemplates: spec.volumeClaimTemplates?.map((claim) => ({
        ...claim,
        spec: {
          ...claim.spec,
          storageClassName: chartValue('storage.class'),
          ...(component === 'server' && { resources: { requests: { storage: chartValue('storage.size') } } }),
        },
      })),
    },
  };
}

function containerWithValues(container: IContainer): object {
  const value = resourceValues[container.name];
  if (value === undefined) return container;
  const image = container.name === 'proxy' ? chartValueOr('proxyImage', container.image) : chartValue('image');
  return { ...container, image, resources: chartValueOr(value, container.resources) };
}
