import { describe, expect, test } from 'vitest';
import { deployment, readProject, redisSet, service } from './kubernetes.fixture.ts';

describe('Services', () => {
  test('that select nothing of a set with workloads are dangling', () => {
    const wrong = service('cache').replace('app: cache', 'app: redis-server');
    expect(readProject({ 'k8s/a.yaml': wrong }).dangling).toEqual([]);
    expect(readProject({ 'k8s/a.yaml': `${deployment('redis')}---\n${wrong}` }).dangling).toMatchObject([
      { kind: 'service', name: 'app=redis-server', by: 'Service cache', place: { line: 17 } },
    ]);
    expect(
      readProject({ 'k8s/a.yaml': `${deployment('redis')}---\n${wrong}`, 'other/b.yaml': deployment('redis-server') })
        .dangling,
    ).toEqual([]);
    expect(
      readProject({
        'k8s/a.yaml': `${deployment('redis')}---\n${service('redis').replace('app: redis', 'app: redis, role: master')}`,
      }).dangling,
    ).toEqual([]);
  });

  test('give a server the name for clients first', () => {
    const named = (name: string, more = '') =>
      service('redis', undefined, more).replace('name: redis', `name: ${name}`);
    const manifests = [deployment('redis'), named('peers', '  clusterIP: None\n'), named('db-metrics'), named('db')];
    expect(readProject({ 'k8s/a.yaml': manifests.join('---\n') }).programs[0]?.reachedAs[0]).toBe('db');
  });

  test('inject links into the pods around them, unless these refuse', () => {
    const links = (pod: string[]) =>
      readProject({ 'k8s/a.yaml': `${deployment('api', [], pod)}---\n${service('my-redis')}` }).serviceLinks;
    const [link] = links([]);
    expect(link).toMatchObject({ service: 'my-redis', group: 'default@k8s', without: [] });
    expect(Object.fromEntries(link?.variables.map(({ name, value }) => [name, value]) ?? [])).toMatchObject({
      MY_REDIS_PORT: 'tcp://10.0.0.1:6379',
      MY_REDIS_SERVICE_PORT: '6379',
      MY_REDIS_PORT_6379_TCP_ADDR: '10.0.0.1',
    });
    expect(links(['enableServiceLinks: false'])[0]?.without).toEqual(['api']);
  });

  test('of another namespace or variant do not count', () => {
    const { programs } = readProject({
      'k8s/staging/redis.yaml': `${deployment('redis')}---\n${service('redis')}`,
      'k8s/production/redis.yaml': `${deployment('redis')}---\n${service('redis', '[{port: 6380, targetPort: 6379}]')}`,
    });
    expect(programs.map(({ variant, reachedAs }) => [variant, reachedAs.length])).toEqual([
      ['production', 4],
      ['staging', 4],
    ]);
  });

  test('pods behind per-pod Services', () => {
    const announce = service('redis-announce-1').replace(
      'selector: {app: redis-announce-1}',
      'selector: {app: redis, statefulset.kubernetes.io/pod-name: redis-1}',
    );
    const { programs, dangling } = readProject({ 'k8s/redis.yaml': `${redisSet}---\n${announce}` });
    expect(dangling).toEqual([]);
    expect(programs[0]?.reachedAs).toContain('redis-announce-1');
  });
});

describe('a server that no Service leads to', () => {
  const server =
    'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: redis}\nspec:\n  template:\n' +
    '    metadata: {labels: {app: redis}}\n    spec: {containers: [{name: redis, image: "redis:7"}]}\n';
  const service = 'apiVersion: v1\nkind: Service\nmetadata: {name: redis}\nspec: {selector: {app: redis}}\n';
  const alone = (files: Record<string, string>) =>
    readProject(files).objects.filter(({ kind }) => kind === 'kubernetes-server-alone');

  test('is reported with its place', () => {
    expect(alone({ 'k8s/redis.yaml': server })).toMatchObject([
      { name: 'redis', place: { file: 'k8s/redis.yaml', line: 3 } },
    ]);
  });

  test.each([
    ['a Service in another folder', { 'services/redis.yaml': service }],
    [
      'a Service that selects a role, too',
      { 'k8s/s.yaml': service.replace('app: redis}', 'app: redis, role: master}') },
    ],
    ['a script that makes one', { 'deploy.sh': 'kubectl expose deployment redis --port 6379\n' }],
  ])('is none with %s', (_, files) => expect(alone({ 'k8s/redis.yaml': server, ...files })).toEqual([]));
});
