import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { can, type Engine, projectFolder, startEngine, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';
import { composeUp, onMachineOf, withPodmanCompose } from './docker-compose.ts';
import { Emergency } from './emergency.ts';

const world = new World();
const isPossible = can('containers') || process.env.CI !== undefined;
let engine: Engine;
let emergency: Emergency;
beforeAll(async () => {
  if (!isPossible) return;
  engine = await startEngine(world);
  emergency = new Emergency(world, onMachineOf(engine), engine.seen.env, world.folder);
});
afterAll(() => world.end());
beforeEach(async () => {
  if (isPossible) await engine.remove('--all');
});

const order = async () => String(await engine.cli('shop-redis', 'GET', 'order'));
const state = (name: string) => engine.podman('container', 'inspect', '--format', '{{.State.Status}}', name);
const run = (runbook: string) => emergency.run(runbook, '--target', engine.url);

test.skipIf(!isPossible)('a stopped container runs again, and a running one restarts with its data', async () => {
  await engine.serve('shop-redis', { config: { appendonly: 'no', save: '""' } });
  await engine.podman('stop', '--time', '5', 'shop-redis');
  const { cured, id } = await run('restart-container');
  expect(cured).toEqual(['container/exited']);
  await engine.cli('shop-redis', 'SET', 'order', 'paid');
  await run('restart-redis');
  expect(await order()).toBe('paid');
  await emergency.run('undo', id ?? '', '--target', engine.url);
  expect(await state('shop-redis')).toBe('exited');
});

test.skipIf(!isPossible)("a restart says that it can't check the snapshot in an image without stat", async () => {
  await engine.serve('unsaved');
  const plan = async () => {
    const words = ['run', 'restart-container', '--dry-run', '--target', engine.url];
    return (await runCommand(world, words, { environment: engine.seen.env, through: onMachineOf(engine) })).stdout;
  };
  expect(await plan()).not.toContain('Not checked');
  await engine.cli('unsaved', 'SAVE');
  expect(await plan()).toMatch(/Not checked: .*dump\.rdb/s);
});

test.skipIf(!isPossible)('the port of a running container is published', async () => {
  await engine.serve('shop-redis', { options: { publish: null } });
  await engine.cli('shop-redis', 'SET', 'order', 'paid');
  expect((await run('publish-port')).cured).toEqual(['network/port-not-published']);
  expect(await order()).toBe('paid');
});

test.skipIf(!isPossible)('a left-over container gives its port back, and is there again after the undo', async () => {
  await engine.serve('old-redis');
  await engine.serve('shop-redis', { ready: false }).catch(() => 'the engine refuses to start it');
  const { cured, id } = await run('remove-duplicate-container');
  expect(cured).toEqual(['container/duplicate']);
  expect(await state('shop-redis')).toBe('running');
  await emergency.run('undo', id ?? '', '--target', engine.url);
  expect(await state('old-redis')).toBe('running');
});

test.skipIf(!isPossible)('data inside a container moves to a volume', async () => {
  await engine.serve('shop-redis', { options: { volume: null, user: null, 'health-cmd': null } });
  await engine.cli('shop-redis', 'SET', 'order', 'paid');
  expect((await run('recreate-container')).cured).toEqual(['container/data-not-persisted']);
  expect(await order()).toBe('paid');
});

const file = (ports: string) => `version: '3'
services:
  cache:
    image: rediscue-test:1
    command: ['--dir', '/data', '--appendonly', 'yes', '--protected-mode', 'no']
    ${ports}
    volumes: ['data:/data']
volumes: { data: {} }
`;

test.skipIf(!isPossible || (!can('compose') && !process.env.CI))(
  'compose creates a container again from its changed file',
  async () => {
    const folder = projectFolder(world, {
      'docker-compose.yml': file(''),
      '.env': 'REDIS_URL=redis://127.0.0.1:6379\n',
    });
    await composeUp(world, engine, folder);
    writeFileSync(join(folder, 'docker-compose.yml'), file("ports: ['127.0.0.1:6379:6379']"));
    const compose = new Emergency(world, onMachineOf(engine), withPodmanCompose(world, engine), folder);
    const { cured, id } = await compose.run('recreate-container');
    expect(cured).toEqual(['network/port-not-published']);
    await compose.run('undo', id ?? '');
  },
);

test.skipIf(!isPossible || (!can('compose') && !process.env.CI))('another volume gets the keys', async () => {
  await using own = new World();
  const before = file("ports: ['127.0.0.1:6379:6379']\n    container_name: shop-redis");
  const folder = projectFolder(
    world,
    { 'docker-compose.yml': before, '.env': 'REDIS_URL=redis://127.0.0.1:6379\n' },
    'moved',
  );
  await composeUp(world, engine, folder);
  const cli = (...words: string[]) => engine.inside('shop-redis', ['redis-cli', ...words]);
  await cli('SET', 'order', 'paid');
  writeFileSync(join(folder, 'docker-compose.yml'), before.replaceAll('data:', 'other:'));
  const compose = new Emergency(world, onMachineOf(engine), withPodmanCompose(own, engine), folder);
  const { id } = await compose.run('recreate-container');
  expect(await cli('GET', 'order')).toBe('paid');
  expect(await engine.podman('ps', '--all', '--format', '{{.Names}}')).toBe('shop-redis');
  await compose.run('undo', id ?? '');
  expect(await cli('GET', 'order')).toBe('paid');
});

test.skipIf(!isPossible || (!can('compose') && !process.env.CI))(
  "if an undo can't start the old container, the new one runs on with its keys",
  async () => {
    await using own = new World();
    await engine.official('redis:7');
    const onVolume = (volume: string, morePorts = '') =>
      file(`ports: ['127.0.0.1:6379:6379'${morePorts}]\n    container_name: shop-redis`)
        .replaceAll('data:', `${volume}:`)
        .replace('rediscue-test:1', 'redis:7');
    const env = 'REDIS_URL=redis://127.0.0.1:6379\n';
    const folder = projectFolder(world, { 'docker-compose.yml': onVolume('other'), '.env': env }, 'blocked');
    const write = (text: string) => writeFileSync(join(folder, 'docker-compose.yml'), text);
    const cli = (...words: string[]) => engine.inside('shop-redis', ['redis-cli', ...words]);
    // The new volume has files of its own, which the undo puts back.
    await composeUp(world, engine, folder);
    await cli('SET', 'order', 'of the volume');
    await engine.podman('stop', 'shop-redis');
    await engine.remove('--all');
    write(onVolume('data', ", '127.0.0.1:6390:6379'"));
    await composeUp(world, engine, folder);
    await cli('SET', 'order', 'paid');
    write(onVolume('other'));
    const compose = new Emergency(world, onMachineOf(engine), withPodmanCompose(own, engine), folder);
    const { id } = await compose.run('recreate-container', '--set', 'use=server');
    await cli('SET', 'order', 'shipped');

    await engine.application('holder', ['--publish=127.0.0.1:6390:80']);
    await compose.refusal('undo', id ?? '');
    await engine.answers('shop-redis');
    expect(await cli('GET', 'order')).toBe('shipped');

    await engine.remove('holder');
    await expect(compose.run('undo', id ?? '')).rejects.toThrow(/ended with 1: .*has its older keys again/s);
    expect(await cli('GET', 'order')).toBe('paid');
    expect(await engine.podman('ps', '--all', '--format', '{{.Names}}')).toBe('shop-redis');
  },
);

test.skipIf(!isPossible || (!can('compose') && !process.env.CI))(
  'a typed URL gets no change that the compose file would undo',
  async () => {
    const unsaved = file("ports: ['6379:6379']").replace("volumes: ['data:/data']", '');
    const folder = projectFolder(world, { 'docker-compose.yml': unsaved }, 'typed');
    await composeUp(world, engine, folder);
    const url = 'redis://127.0.0.1:6379';
    const typed = (...words: string[]) =>
      runCommand(world, words, { environment: engine.seen.env, through: onMachineOf(engine) });
    for (const runbook of ['publish-port', 'recreate-container'])
      expect((await typed('run', runbook, '--target', url, '--yes')).stderr).toMatch(/would\s+undo\s+this/);
    // The open port is the second error, so only -v has its step.
    const { stdout } = await typed('diagnose', url, '--budget', '60s', '-v');
    expect(stdout).toContain(`-f ${join(folder, 'docker-compose.yml')} up -d`);
    expect(stdout).not.toContain('publish-port');
  },
);
