import { afterEach, beforeEach, expect, test } from 'vitest';
import { KubernetesServer, startServer, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';

const url = 'redis://redis.shop.svc';
let world: World;
let kube: KubernetesServer;
let port: number;

beforeEach(async () => {
  world = new World();
  kube = await KubernetesServer.start(world);
  ({ port } = await startServer(world));
  kube.service('redis', { app: 'redis' });
  kube.forward(kube.deployment('redis', { image: 'redis:7' }), 6379, port);
});
afterEach(() => world.end());

const ask = (...command: string[]) => world.run('redis-cli', ['-p', String(port), ...command]).trim();
const run = (...args: string[]) =>
  rediscue(world, [...args, '--context', kube.context], { environment: { KUBECONFIG: kube.kubeconfig } });

test('keys, a backup and its restore reach a server in the cluster, and the next step keeps the context', async () => {
  ask('SET', 'order:1', 'paid');
  expect((await run('keys', url)).stdout).toContain('1 key');
  expect(await run('backup', 'create', url)).toMatchObject({ status: 0 });
  ask('SET', 'order:1', 'lost');
  const restored = await run('backup', 'restore', 'latest', '--to', url, '--yes', '--budget', '60s');
  expect(restored).toMatchObject({ status: 0, stdout: expect.stringMatching(/rediscue undo .*--context /) });
  expect(ask('GET', 'order:1')).toBe('paid');
  expect(await run('undo', '--yes', '--budget', '60s')).toMatchObject({ status: 0 });
  expect(ask('GET', 'order:1')).toBe('lost');
});

test('cli, logs, config, acl and run reach it, too, and an undo needs the same context', async () => {
  const environment = { KUBECONFIG: kube.kubeconfig };
  const cli = await rediscue(world, ['cli', '--target', url, '--context', kube.context, 'PING'], { environment });
  expect(cli.stdout).toContain('PONG');
  expect((await run('logs', '--target', url)).stdout).toContain('kubectl logs');
  const change = (...args: string[]) => run(...args, '--target', url, '--yes', '--budget', '60s');
  expect(await change('config', 'apply', 'maxmemory=50mb')).toMatchObject({ status: 0 });
  expect(await change('acl', 'apply', 'reader', '+get', '--observe', '0s')).toMatchObject({ status: 0 });
  expect(await change('run', 'raise-memory-limit', '--set', 'to=80MiB')).toMatchObject({ status: 0 });
  expect((await rediscue(world, ['undo', '--yes'])).stderr).toContain(`--context ${kube.context}`);
  expect(ask('CONFIG', 'GET', 'maxmemory')).toContain('83886080');
});

test('with a context, nothing on this machine is used', async () => {
  ask('SET', 'order:1', 'paid');
  const local = await run('keys', 'delete', 'order:*', `redis://127.0.0.1:${port}`, '--yes');
  expect(local).toMatchObject({ status: 2, stderr: expect.stringMatching(/is\s+on\s+this\s+machine/) });
  expect(ask('DBSIZE')).toBe('1');
  expect(await run('drill', 'failover', '--yes')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('--target'),
  });
});

test('a missing Service and a missing right are named', async () => {
  expect((await run('keys', 'redis://cache.shop.svc')).stderr).toMatch(/no\s+Service\s+cache/);
  kube.forbidden.add('create pods/portforward');
  expect((await run('keys', url)).stderr).toContain('pods/portforward');
});
