import { describe, expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel, readersFor } from './index.ts';

async function targetsOf(files: Record<string, string>) {
  const project = filesOf(files);
  return projectModel(project, await readersFor(project.paths)).targets.map(({ target: { fact } }) => fact);
}
const compose = (command: string, environment = '{}') => ({
  'compose.yaml': `services:\n  app:\n    image: shop:1\n    environment: ${environment}\n    command: ${command}\n`,
});

describe('an option of the command names the Redis', () => {
  test.each([
    ['celery --broker=redis://queue:6379/1 worker', 'redis://queue:6379/1', '--broker'],
    ['celery -A app -b redis://queue worker', 'redis://queue:6379', '-b'],
    ['app --redis-addr=cache:6380', 'redis://cache:6380', '--redis-addr'],
    ['app --redis.address cache:6380', 'redis://cache:6380', '--redis.address'],
    ['app -redis-url redis://cache', 'redis://cache:6379', '-redis-url'],
    ['app --redis-host cache --redis-port 6380 --redis-use-tls', 'rediss://cache:6380', '--redis-host'],
    ['argocd-server --redis cache:6379', 'redis://cache:6379', '--redis'],
    ['rq worker --url redis://cache', 'redis://cache:6379', '--url'],
    ['sh -c "redis-cli -h other ping && exec app --cache redis://$$HOST:6380"', 'redis://cache:6380', '--cache'],
    ['["bash", "-lc", "app redis://$${HOST}"]', 'redis://cache:6379', 'the command'],
  ])('%s', async (command, name, shown) => {
    const [target, ...others] = await targetsOf(compose(command, '{ HOST: cache }'));
    expect(others).toEqual([]);
    expect(target?.name).toBe(name);
    expect(target?.sources[0]).toMatchObject({ name: shown, place: { file: 'compose.yaml', line: 5 } });
  });

  test.each([
    ['celery -b redis://right worker', '{ CELERY_BROKER_URL: "redis://wrong" }'],
    ['app --redis-addr right:6379', '{ REDIS_URL: "redis://wrong", REDIS_ADDR: "wrong:6379" }'],
    ['app --redis-host right', '{ REDIS_HOST: wrong }'],
  ])('which beats variables: %s', async (command, environment) => {
    expect((await targetsOf(compose(command, environment))).map(({ name }) => name)).toEqual(['redis://right:6379']);
  });

  test('which beats what the code falls back to', async () => {
    const targets = await targetsOf({
      'compose.yaml': 'services:\n  worker:\n    build: .\n    command: celery -A tasks -b redis://right worker\n',
      'tasks.py':
        'import os\nfrom celery import Celery\napp = Celery("a", broker=os.getenv("BROKER", "redis://wrong"))\n',
      'requirements.txt': 'celery[redis]\n',
    });
    expect(targets.map(({ name }) => name)).toEqual(['redis://right:6379']);
  });
});

test.each([
  'app --port 6379 --redis-timeout 5 --verbose',
  'redis-cli -u redis://other ping',
  'sh -c "wait-for redis:6379 -- app"',
  'npm run build --redis',
  'app --db postgres://h --metrics redis',
])('no Redis of the application: %s', async (command) => {
  expect(await targetsOf(compose(command))).toEqual([]);
});

test('a password in an option is not shown', async () => {
  const targets = await targetsOf(compose('app --redis-addr=cache:6379 --redis-password=u8Zr2Kq0pLw5'));
  expect(targets).toMatchObject([{ name: 'redis://:***@cache:6379', password: { set: true } }]);
  expect(JSON.stringify(targets)).not.toContain('u8Zr2Kq0pLw5');
});

test('manifests, Dockerfiles and units have commands, too', async () => {
  const names = async (files: Record<string, string>) => (await targetsOf(files)).map(({ name }) => name);
  const pod =
    'apiVersion: v1\nkind: Pod\nmetadata: { name: web }\nspec:\n  containers:\n    - name: web\n      image: shop:1\n' +
    '      env: [{ name: HOST, value: cache }]\n      args: ["--redis-addr=$(HOST):6379"]\n';
  expect(await names({ 'pod.yaml': pod })).toEqual(['redis://cache:6379']);
  expect(
    await names({
      'compose.yaml': 'services:\n  app:\n    build: .\n',
      Dockerfile: 'FROM node:22\nCMD ["app", "--redis-url", "redis://cache"]\n',
    }),
  ).toEqual(['redis://cache:6379']);
  const unit = '[Service]\nExecStart=/usr/bin/app --redis-addr 127.0.0.1:6380\n';
  expect(await names({ 'app.service': unit })).toEqual(['redis://127.0.0.1:6380']);
});
