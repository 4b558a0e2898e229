import { describe, expect, test } from 'vitest';
import type { ObjectKind } from '../../../../facts/index.ts';
import { ofKind } from '../of-kind.fixture.ts';
import { kubernetesReader } from './index.ts';
import { deployment, effective, readProject, redisSet } from './kubernetes.fixture.ts';

const data = (reading: ReturnType<typeof readProject>, kind: ObjectKind) =>
  ofKind(reading.objects, kind).map((object) => object.data);

describe('a workload', () => {
  const reading = readProject({ 'k8s/redis.yaml': redisSet });
  const [main, exporter, init] = reading.programs;

  test('is a program for each container', () => {
    expect(reading.programs.map(({ name }) => name)).toEqual(['redis/redis', 'redis/exporter', 'redis/config']);
    expect(reading.problems).toEqual([]);
    expect(reading.dangling).toEqual([]);
    expect(main).toMatchObject({
      format: 'kubernetes',
      runs: 'pod',
      group: 'shop@k8s',
      variant: null,
      place: { file: 'k8s/redis.yaml', line: 18, column: 15 },
      image: { value: 'redis:7.2', place: { line: 19, column: 16 } },
      command: { value: ['redis-server', '/data/redis.conf', '--port', '6379'] },
      healthCheck: { value: ['redis-cli', 'ping'], place: { line: 24 } },
      restart: { value: 'Always' },
      memoryLimitBytes: { value: 1.5 * 2 ** 30, place: { line: 27 } },
      user: { value: '999' },
      replicas: 3,
      hostNetwork: false,
    });
    expect(init?.healthCheck).toBeNull();
  });

  test('has its volumes', () => {
    expect(main?.mounts.map(({ kind, source, target }) => `${kind} ${source} ${target}`)).toEqual([
      'volume data /data',
      'config redis-config /etc/redis.conf',
      'tmpfs null /tmp',
    ]);
  });

  test('is reached through Services, its pods through the headless one', () => {
    expect(main?.reachedAs).toEqual(
      expect.arrayContaining([
        'redis',
        'redis.shop.svc.cluster.local',
        'redis-out',
        'redis-0.redis',
        'redis-2.redis.shop.svc.cluster.local',
      ]),
    );
    expect(main?.reachedAs).not.toContain('redis-3.redis');
    expect(main?.ports).toMatchObject([{ inside: 6379, outside: 30079, address: null }]);
    expect(exporter?.reachedAs).toEqual([]);
    expect(init?.reachedAs).toEqual([]);
    expect(data(reading, 'kubernetes-service')).toMatchObject([
      { type: 'ClusterIP', programs: ['redis/redis'] },
      { type: 'NodePort', programs: ['redis/redis'] },
    ]);
  });

  test('shows its probes and its configuration', () => {
    expect(data(reading, 'kubernetes-probe')).toEqual([
      { program: 'redis/redis', probe: 'liveness', type: 'tcp' },
      { program: 'redis/redis', probe: 'readiness', type: 'exec' },
    ]);
    const [config] = reading.configMaps;
    expect(config?.texts).toEqual([
      {
        key: 'redis.conf',
        text: 'maxmemory 2gb\nappendonly yes\n',
        place: { file: 'k8s/redis.yaml', line: 57 },
        isLineByLine: true,
      },
    ]);
  });

  test.each([
    [
      'CronJob',
      'batch/v1',
      'jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: i}]}}}}',
      'Never',
    ],
    ['Job', 'batch/v1', 'template: {spec: {containers: [{name: a, image: i}]}}', undefined],
    ['Pod', 'v1', 'containers: [{name: a, image: i}]', 'Always'],
    ['DaemonSet', 'apps/v1', 'template: {spec: {containers: [{name: a, image: i}]}}', 'Always'],
    ['Rollout', 'argoproj.io/v1alpha1', 'template: {spec: {containers: [{name: a, image: i}]}}', 'Always'],
    ['ReplicaSet', 'apps/v1', 'template: {spec: {containers: [{name: a, image: i}]}}', 'Always'],
    ['Service', 'serving.knative.dev/v1', 'template: {spec: {containers: [{name: a, image: i}]}}', 'Always'],
  ])('may be a %s', (kind, apiVersion, spec, restart) => {
    const { programs } = readProject({
      'a.yaml': `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: x}\nspec: {${spec}}\n`,
    });
    expect(programs.map((program) => [program.name, program.restart?.value])).toEqual([['x', restart]]);
  });

  test('may be in a List, in JSON, in several documents with CRLF and a byte order mark', () => {
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'p' },
      spec: { containers: [{ name: 'c', image: 'i' }] },
    };
    expect(
      readProject({
        'a.json': JSON.stringify(pod, null, 2),
        'b.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [{ ...pod, metadata: { name: 'q' } }] }),
      }).programs.map(({ name }) => name),
    ).toEqual(['p', 'q']);
    expect(
      readProject({
        'a.yaml': `\uFEFF# first\n---\n# none\n---\n${deployment('one')}---\n${deployment('two')}...\n`.replaceAll(
          '\n',
          '\r\n',
        ),
      }).programs.map(({ name, place }) => [name, place.line]),
    ).toEqual([
      ['one', 14],
      ['two', 26],
    ]);
  });
});

describe('what is no manifest', () => {
  test.each([
    ['compose.yaml', 'services: {redis: {image: redis}}'],
    ['values.yaml', 'kind: Deployment\nredis: {host: x}\n'],
    ['chart/templates/api.yaml', `{{- if .Values.on }}\n${deployment('{{ .Release.Name }}')}{{- end }}\n`],
    ['a.yaml', '# apiVersion: v1\n# kind: Pod\nname: x\n'],
    ['examples/api.yaml', deployment('api')],
    ['k8s/api.example.yaml', deployment('api')],
    ['k8s/crd.yaml', 'apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: x}\n'],
    [
      'pod.yaml',
      'apiVersion: v1\nkind: Pod\nmetadata: {name: p, ownerReferences: [{kind: ReplicaSet}]}\nspec: {containers: ' +
        '[{name: a}]}\n',
    ],
    ['ci.yml', 'jobs:\n  a:\n    run: |\n      apiVersion: v1\n      kind: Pod\n'],
  ])('is passed over: %s', (file, text) => {
    expect(readProject({ [file]: text })).toMatchObject({ programs: [], dangling: [], problems: [] });
  });

  test('but broken ones are reported with their place, and the rest counts', () => {
    const { programs, problems } = readProject({
      'a.yaml':
        `${deployment('one')}---\napiVersion: v1\nkind: Secret\nmetadata: {name: x}\nstringData:\n  a: "hunter2\n` +
        `---\n${deployment('two')}`,
    });
    expect(programs.map(({ name }) => name)).toEqual(['one', 'two']);
    expect(problems.map(({ refusal }) => refusal?.by)).toEqual([undefined, 'kubectl']);
    expect(problems[0]?.place.line).toBe(17);
    expect(JSON.stringify(problems)).not.toContain('hunter2');
  });

  test('by its name alone', () => {
    expect(['k8s/a.yaml', 'a.yml', 'a.json', 'x/Kustomization'].every((path) => kubernetesReader.detect(path))).toBe(
      true,
    );
    expect(
      ['package.json', 'a/package-lock.json', 'Chart.yaml', 'a.ts', 'a.tpl'].some((path) =>
        kubernetesReader.detect(path),
      ),
    ).toBe(false);
  });
});

test('network policies are reported', () => {
  const policy =
    'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: redis}\nspec:\n  podSelector: ' +
    '{matchLabels: {app: redis}}\n  ingress:\n  - from: [{podSelector: {matchExpressions: [{key: app, operator: ' +
    'In, values: [api]}]}, namespaceSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}]\n    ' +
    'ports: [{port: 6379}]\n';
  const { objects } = readProject({ 'k8s/a.yaml': `${deployment('redis')}---\n${policy}` });
  expect(objects).toContainEqual(expect.objectContaining({ kind: 'kubernetes-network-policy', name: 'redis' }));
});

describe('pitfalls', () => {
  test('12: a configuration that is copied again at each start', () => {
    const { programs } = readProject({ 'k8s/redis.yaml': redisSet });
    expect(programs.find(({ name }) => name === 'redis/config')?.command?.value.at(-1)).toBe(
      'cp /config/redis.conf /data/redis.conf',
    );
  });

  test('13: maxmemory, the memory limit and the user are reported', () => {
    const reading = readProject({
      'k8s/redis.yaml': redisSet.replace('      securityContext: {runAsNonRoot: true, runAsUser: 999}\n', ''),
    });
    expect(reading.programs[0]).toMatchObject({ user: null, memoryLimitBytes: { value: 1610612736 } });
    expect(reading.configMaps[0]?.texts[0]?.text).toContain('maxmemory 2gb');
  });

  test('37: a template beside the live manifest says nothing', () => {
    const files = {
      'k8s/secret.yaml':
        'apiVersion: v1\nkind: Secret\nmetadata: {name: app}\nstringData: {REDIS_URL: "redis://redis:6379"}\n',
      'k8s/secret.example.yaml':
        'apiVersion: v1\nkind: Secret\nmetadata: {name: app}\nstringData: {REDIS_URL: ' +
        '"redis://your-redis-host:6379"}\n',
      'k8s/api.yaml': deployment('api', ['envFrom: [{secretRef: {name: app}}]']),
    };
    const { programs, objects } = readProject(files);
    expect(effective(programs[0])).toEqual({ REDIS_URL: 'redis://redis:6379' });
    expect(objects.filter(({ kind }) => kind === 'kubernetes-secret')).toHaveLength(1);
  });
});
