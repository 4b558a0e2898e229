import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { Stack } from '../../../config/schema/stack.ts';
import { deploymentOf } from '../deployment-of.ts';
import { stackFromValues } from './index.ts';

const bitnami = `global: { redis: { password: hunter2 } }
architecture: replication
image: { registry: docker.io, repository: bitnamilegacy/redis, tag: 7.2.5-debian-12-r0 }
auth: { enabled: true, existingSecret: redis-secret }
tls: { enabled: true, existingSecret: redis-tls }
commonConfiguration: |-
  maxmemory 1500mb
  requirepass hunter2
master:
  persistence: { size: 20Gi }
  resources: { limits: { memory: 2Gi, cpu: 2 } }
  nodeSelector: {}
replica: { replicaCount: 3, persistence: { size: 8Gi }, podAnnotations: { a: b, c: d } }
sentinel: { enabled: true, masterSet: mymaster, quorum: 2 }
metrics: { enabled: true, serviceMonitor: { enabled: true } }
`;

test('values of Bitnami: what they describe is taken over', () => {
  expect(stackFromValues('values.yaml', bitnami).settings).toEqual({
    topology: 'replicated',
    replicas: 2,
    sentinels: 3,
    quorum: 2,
    tls: true,
    directives: { maxmemory: '1500mb' },
    deploy: { memory: '2gb', storage: '20gb', monitoring: true, operators: ['prometheus-operator'] },
  });
});

test('every other value is named, with its line, and no password is', () => {
  const { leftOut } = stackFromValues('values.yaml', bitnami);
  expect(leftOut.map(({ path, where }) => `${where} ${path}`)).toEqual([
    'values.yaml:1 global.redis.password',
    'values.yaml:3 image',
    'values.yaml:4 auth.existingSecret',
    'values.yaml:5 tls.existingSecret',
    'values.yaml:11 master.resources.limits.cpu',
    'values.yaml:13 replica.podAnnotations',
    'values.yaml:14 sentinel.masterSet',
    'values.yaml requirepass',
  ]);
  expect(JSON.stringify(stackFromValues('values.yaml', bitnami))).not.toContain('hunter2');
});

test.each([
  [
    'Bitnami without Sentinel: the primary comes on top',
    'replica: { replicaCount: 2 }',
    { topology: 'replicated', replicas: 2 },
  ],
  [
    'Bitnami, alone',
    'architecture: standalone\nmaster: { persistence: { size: 500M } }',
    { topology: 'standalone', deploy: { storage: '476mb' } },
  ],
  ['Bitnami, a cluster', 'cluster: { nodes: 9, replicas: 2 }', { topology: 'cluster', primaries: 3, replicas: 2 }],
  [
    'CloudPirates',
    'architecture: replication\nreplicaCount: 5\nsentinel: { enabled: true }\nimage: { repository: redis, tag: ' +
      '"8.2.2@sha256:f095" }',
    { topology: 'replicated', replicas: 4, sentinels: 5, deploy: { image: 'redis:8.2.2' } },
  ],
  [
    'the Valkey project, below the chart of an application',
    'replicaCount: 9\nvalkey: { replica: { enabled: true, replicas: 2, minReplicasToWrite: 1 } }',
    { topology: 'replicated', replicas: 2, directives: { 'min-replicas-to-write': '1' } },
  ],
])('%s', (_, text, settings) => {
  const taken = stackFromValues('values.yaml', text).settings;
  expect(taken).toEqual(settings);
  // The result is valid for rediscue.yaml, and can be rendered.
  expect(Stack.parse(parse(JSON.stringify(taken)))).toEqual(settings);
  expect(deploymentOf(taken).topology).toBe(settings.topology);
});

test.each([
  ['a: [', /line 1/],
  ['hello: 1', /supported Redis or Valkey chart/],
  ['', /no values/],
])('what is no such file is refused: %s', (text, why) => {
  expect(() => stackFromValues('values.yaml', text)).toThrow(why);
});

test("the modules of the chart's image are left out", () => {
  const text = bitnami.replace('maxmemory 1500mb', 'loadmodule /opt/bitnami/redis/lib/redis/modules/rejson.so');
  const { settings, leftOut } = stackFromValues('values.yaml', text);
  expect(settings.directives).toBeUndefined();
  expect(leftOut.map(({ path }) => path)).toContain('loadmodule');
});
