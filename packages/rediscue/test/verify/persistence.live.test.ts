import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import {
  can,
  eventually,
  projectFolder,
  serverBinary,
  startEngine,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import persistence from '../../src/verify/checks/persistence.ts';
import { composeUp, onMachineOf, withPodmanCompose } from '../run/docker-compose.ts';
import { type RunOptions, rediscue, runCommand } from '../run.ts';
import { subjectAt } from './subject.ts';

const world = new World();
afterAll(() => world.end());

/** The one check of a run, as a program reads it. */
async function verify(url: string | null, options: Pick<RunOptions, 'through' | 'environment' | 'folder'> = {}) {
  const words = ['verify', ...(url === null ? [] : [url]), '--category', 'persistence', '--yes', '--json'];
  // No container engine of this machine belongs to the test.
  const environment = { DOCKER_HOST: 'unix:///nonexistent', ...options.environment };
  const { stdout, stderr } = await runCommand(world, words, { ...options, environment });
  const { checks } = JSON.parse(stdout) as { checks: { status: string; summary: string; hint: string | null }[] };
  expect(stderr).toBe('');
  return checks[0];
}

test('a server without a container is started again from its files, if it has any', async () => {
  const server = await startServer(world, { config: { appendonly: 'yes' } });
  // The second one is not ours.
  world.defer(() => server.call('SHUTDOWN', 'NOSAVE').catch(() => undefined));
  const url = `redis://127.0.0.1:${server.port}`;
  expect(await verify(url)).toMatchObject({
    status: 'passed',
    summary: expect.stringMatching(
      /was stopped, and started again from its files\. .*, and none of [\d,]+ was lost\.$/,
    ),
  });
  expect(existsSync(join(world.folder, '.rediscue'))).toBe(false);
  await server.call('SET', 'order', 'paid');
  const { status } = await rediscue(world, ['verify', url, '--category', 'persistence', '--yes'], {
    environment: { DOCKER_HOST: 'unix:///nonexistent' },
    during: async (pid) => {
      await eventually('the restart begins', () => existsSync(join(world.folder, '.rediscue/runs/restart-redis-1')));
      process.kill(pid, 'SIGINT');
    },
  });
  expect([status, String(await server.call('GET', 'order'))]).toEqual([130, 'paid']);
  expect(existsSync(join(world.folder, '.rediscue'))).toBe(false);
  await server.call('CONFIG', 'SET', 'appendonly', 'no');
  expect(await verify(url)).toMatchObject({
    status: 'failed',
    summary: expect.stringMatching(/^A restart of .* replaces all [\d,]+ keys with other data/),
  });
});

test("the project's own command has to replace the server, and to keep its data", async () => {
  const server = await startServer(world);
  const by = (recreateCommand: string) =>
    persistence.run(subjectAt(`redis://127.0.0.1:${server.port}`, { settings: { recreateCommand } }));
  world.defer(() => server.call('SHUTDOWN', 'NOSAVE').catch(() => undefined));
  const forgetting = `redis-cli -p ${server.port} SHUTDOWN; ${serverBinary} ${server.configFile} --daemonize yes`;
  await expect(by(forgetting)).rejects.toThrow(/ acknowledged writes? of [\d,]+ were lost\.$/);
  await expect(by('true')).rejects.toThrow('is still the same server.');
});

const isPossible = can('containers') || process.env.CI !== undefined;

test.skipIf(!isPossible)('a container is created again, unless its data would be lost', async () => {
  const engine = await startEngine(world);
  const seen = { environment: engine.seen.env, through: onMachineOf(engine) };
  const id = () => engine.podman('inspect', '--format', '{{.Id}}', 'cache');
  await engine.serve('cache', { options: { 'health-cmd': null } });
  const [before, images] = [await id(), await engine.podman('images', '--quiet')];
  expect(await verify(engine.url, seen)).toMatchObject({
    status: 'passed',
    summary: expect.stringMatching(/^The container cache was created again\. .*, and none of [\d,]+ was lost\.$/),
  });
  expect(await id()).not.toBe(before);
  expect(await engine.podman('images', '--quiet')).toBe(images);
  expect(await engine.cli('cache', 'DBSIZE')).toBe('0');

  await engine.remove('cache');
  await engine.serve('cache', { options: { 'health-cmd': null, volume: '/data' } });
  const unnamed = await id();
  expect((await verify(engine.url, seen))?.summary).toContain('on an anonymous volume');
  expect(await id()).toBe(unnamed);

  if (!can('compose') && !process.env.CI) return;
  await engine.remove('cache');
  const folder = projectFolder(world, {
    'docker-compose.yml': `version: '3'
services:
  redis:
    image: rediscue-test:1
    command: ['--dir', '/data', '--appendonly', 'yes', '--protected-mode', 'no']
    ports: ['127.0.0.1:6379:6379']
    volumes: ['data:/data']
volumes: { data: {} }
`,
    '.env': 'REDIS_URL=redis://127.0.0.1:6379\n',
  });
  await composeUp(world, engine, folder);
  expect(await verify(null, { ...seen, environment: withPodmanCompose(world, engine), folder })).toMatchObject({
    status: 'passed',
    summary: expect.stringMatching(/^The container \w+ was created again\. .*, and none of [\d,]+ was lost\.$/),
  });
});
