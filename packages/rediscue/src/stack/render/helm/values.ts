import type { Deployment } from '../deployment.ts';
import { proxyImage } from '../images.ts';
import { sentinelsOf, serversOf } from '../kubernetes/members.ts';
import { lockedDown, redisUser, resourcesOf } from '../kubernetes/pod.ts';
import { proxyResources } from '../kubernetes/proxy.ts';
import { quantity } from '../kubernetes/quantity.ts';
import { yamlText } from '../yaml.ts';

/**
 * Settings that can change without rendering again. All others depend on each other, so they belong in rediscue.yaml.
 */
export const valuesText = (deployment: Deployment, useReleaseName: boolean): string =>
  [
    '# Set here what differs between clusters. For all else change `stack` in rediscue.yaml and render again.',
    '',
    '# Objects have the name of the release. As a dependency they have RELEASE-CHART, unless useReleaseName is true.',
    '# Never change the name of a running stack: its servers would get new, empty volumes.',
    yamlText({ fullnameOverride: '', useReleaseName }),
    '# Of servers and Sentinels.',
    yamlText({ image: deployment.image, imagePullSecrets: [] }),
    '# Of each server. Without a class, the default one of the cluster is taken.',
    yamlText({ storage: { size: quantity(deployment.storageBytes), class: null } }),
    "# Of each server, and of each Sentinel. `maxmemory` doesn't follow the limit: it comes from stack.deploy.memory.",
    yamlText({
      resources: resourcesOf(serversOf(deployment)),
      sentinelResources: resourcesOf(sentinelsOf(deployment)),
    }),
    ...(deployment.proxy ? ['# Of each proxy.', yamlText({ proxyImage, proxyResources })] : []),
    '# On OpenShift, set the three IDs to null.',
    yamlText({ podSecurityContext: lockedDown.pod(redisUser).securityContext }),
    yamlText({ podAnnotations: {}, priorityClassName: null }),
    '# Where pods may run. `affinity` is added to the rule that prefers separate machines and zones.',
    yamlText({ nodeSelector: {}, tolerations: [], affinity: {}, topologySpreadConstraints: [] }),
  ].join('\n');

/** An older chart named its objects after the release, also as a dependency. Its successors keep that. */
export const usesReleaseName = (earlierValues: string | null): boolean =>
  earlierValues !== null && !/^useReleaseName: false$/m.test(earlierValues);

const texts = { type: 'object', additionalProperties: { type: 'string' } };
const objects = { type: 'array', items: { type: 'object' } };
const id = { type: ['integer', 'null'], minimum: 1 };
const image = {
  type: 'string',
  pattern: '^[a-z0-9][\\w./:-]*(:[\\w.-]+|@sha256:[0-9a-f]{64})$',
  description: 'With its version.',
};
const resources = {
  type: 'object',
  additionalProperties: false,
  properties: {
    requests: { type: 'object' },
    limits: { type: 'object', properties: { memory: { type: 'string', pattern: '^[1-9][0-9]*(Mi|Gi)$' } } },
  },
};

export const valuesSchema = {
  $schema: 'https://json-schema.org/draft-07/schema#',
  type: 'object',
  additionalProperties: false,
  required: ['image', 'storage'],
  properties: {
    // Helm itself adds it.
    global: { type: 'object' },
    // For the `condition` of a chart that depends on this one.
    enabled: { type: 'boolean' },
    fullnameOverride: { type: 'string', pattern: '^([a-z]([a-z0-9-]{0,41}[a-z0-9])?)?$' },
    useReleaseName: { type: 'boolean' },
    image,
    imagePullSecrets: { type: 'array', items: { type: 'object', required: ['name'] } },
    storage: {
      type: 'object',
      additionalProperties: false,
      required: ['size'],
      properties: {
        size: { type: 'string', pattern: '^[1-9][0-9]*(Mi|Gi|Ti)$' },
        class: { type: ['string', 'null'], minLength: 1 },
      },
    },
    resources,
    sentinelResources: resources,
    proxyImage: image,
    proxyResources: resources,
    podSecurityContext: { type: 'object', properties: { runAsUser: id, runAsGroup: id, fsGroup: id } },
    podAnnotations: texts,
    priorityClassName: { type: ['string', 'null'] },
    nodeSelector: texts,
    tolerations: objects,
    affinity: { type: 'object' },
    topologySpreadConstraints: objects,
  },
};
