import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { KubernetesServer, World } from '../../../../../../../testbed/index.ts';

const run = promisify(execFile);

test.skipIf(!existsSync('/usr/bin/kubectl'))("kubectl takes the tests' API server for a real one", async () => {
  await using world = new World();
  const kube = await KubernetesServer.start(world);
  const env = { PATH: process.env.PATH, HOME: world.folder, KUBECONFIG: kube.kubeconfig };
  const options = ['--context', kube.context, `--cache-dir=${join(world.folder, 'cache')}`];
  const kubectl = async (...args: string[]) =>
    (await run('kubectl', [...options, ...args], { env, timeout: 60_000 })).stdout;
  kube.deployment('redis', { image: 'redis:7' });
  kube.deployment('web', { image: 'web:1' });
  kube.secret('login', { password: 'x' });
  kube.log('redis-7d9f8c6b5d-abcde', 'one\ntwo\n');
  kube.maxPage = 1;
  expect((await kubectl('get', 'pods', '-o', 'name')).split('\n').filter(Boolean).toSorted()).toEqual([
    'pod/redis-7d9f8c6b5d-abcde',
    'pod/web-7d9f8c6b5d-abcde',
  ]);
  expect(await kubectl('get', 'deployments.apps,services', '-o', 'name')).toContain('deployment.apps/redis');
  expect(await kubectl('get', 'secret', 'login', '-o', 'jsonpath={.data.password}')).toBe(
    Buffer.from('x').toString('base64'),
  );
  expect(await kubectl('logs', 'redis-7d9f8c6b5d-abcde', '--tail=1')).toBe('two\n');
  kube.forbidden.add('get secrets');
  await expect(kubectl('get', 'secret', 'login')).rejects.toThrow(/Forbidden.*cannot get resource "secrets"/);
  await expect(kubectl('get', 'secret', 'gone-for-good', '-n', 'else')).rejects.toThrow(/Forbidden/);
});
