import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type Client, eventually, startServer, World } from '../../../../testbed/index.ts';
import type { RunDocument } from '../../src/run/contract/documents.ts';
import { callInGroup, rediscue, runCommand } from '../run.ts';
import { fillMemory } from './fill.ts';

let world: World;
let client: Client;
let folder: string;
const environment = { DOCKER_HOST: 'unix:///nonexistent' };
const mebibyte = 1024 ** 2;

/** An application whose writes fail: Redis has reached its limit. */
beforeEach(async () => {
  world = new World();
  const server = await startServer(world, { config: { maxmemory: '8mb' } });
  client = await server.client();
  folder = join(world.folder, 'project');
  mkdirSync(folder);
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://127.0.0.1:${server.port}/0\n`);
  await fillMemory(client, 'cart');
});
afterEach(() => world.end());

const run = (...args: string[]) => runCommand(world, callInGroup('run', args), { folder, environment });
const document = ({ stdout }: { stdout: string }): RunDocument => JSON.parse(stdout);
const save = async (...values: string[]): Promise<string> =>
  document(await run('raise-memory-limit', ...values, '--dry-run', '--save-plan', '--json')).plan ?? '';
const limit = async (): Promise<number> =>
  Number(((await client.call('CONFIG', 'GET', 'maxmemory')) as string[])[1]) / mebibyte;

test('a saved plan is done as it was read, and once', async () => {
  const plan = await save('--set', 'to=20MiB');
  expect(await limit()).toBe(8);
  const done = document(await run('--plan', plan, '--yes', '--json'));
  expect(done).toMatchObject({ outcome: 'done', plan, can: ['undo'], remaining: [] });
  expect(done.steps[0]?.ms).toBeGreaterThanOrEqual(0);
  expect([await limit(), await client.refusal('SET', 'cart:new', '1')]).toEqual([20, null]);
  expect(await run('--plan', plan, '--yes')).toMatchObject({
    status: 3,
    stderr: expect.stringContaining(done.id ?? ''),
  });
});

test('a plan of settings can be saved, too', async () => {
  const planned = document(await run('config', 'maxmemory=20mb', '--save-plan', '--json'));
  expect(document(await run('--plan', planned.plan ?? '', '--yes', '--json'))).toMatchObject({ outcome: 'done' });
  expect(await limit()).toBe(20);
});

test('a plan is refused with what has changed since, and nothing is done', async () => {
  const plan = await save('--set', 'to=20MiB');
  await client.call('CONFIG', 'SET', 'maxmemory', '9mb');
  await fillMemory(client, 'order');
  expect(await run('--plan', plan, '--yes')).toMatchObject({
    status: 3,
    stderr: expect.stringMatching(/maxmemory of \S+ is 9(\.0)? MiB now, neither the old value \(8(\.0)? MiB/),
  });
  await client.call('FLUSHALL');
  expect((await run('--plan', plan, '--yes')).stderr).toMatch(/this problem is gone/);
  await client.call('CONFIG', 'SET', 'maxmemory', '0');
  expect((await run('--plan', plan, '--yes')).stderr).toMatch(/has no memory limit/);
  expect(document(await run('history', '--json'))).toMatchObject({ runs: [] });
  expect((await run('--plan', '../plan', '--yes')).stderr).toMatch(/no such plan/);
});

test('with --dry-run a saved plan is only shown, and it has its own values', async () => {
  const plan = await save('--set', 'to=20MiB');
  const shown = await run('--plan', plan, '--dry-run', '--yes');
  expect(shown).toMatchObject({ status: 0, stdout: expect.stringContaining('8.0 MiB → 20 MiB') });
  expect(await run('--plan', plan, '--set', 'to=30MiB', '--yes')).toMatchObject({ status: 2 });
  expect(await run('--plan', plan, 'allow-writes', '--yes')).toMatchObject({ status: 2 });
  expect(await run('raise-memory-limit', '--save-plan', '--yes')).toMatchObject({ status: 0 });
  expect(await limit()).toBe(8);
});

test('what is no plan is refused, whatever the file holds', async () => {
  const plan = await save();
  const file = join(folder, '.rediscue/runs/plans', `${plan}.json`);
  const saved = JSON.parse(readFileSync(file, 'utf8'));
  const step = { kind: 'of-a-later-release', input: {} };
  for (const [content, why] of [
    [null, 'no such plan'],
    [{}, 'no such plan'],
    [{ ...saved, schema: 2 }, 'no such plan'],
    [{ ...saved, operations: [] }, 'no such plan'],
    [{ ...saved, id: 'another' }, 'no such plan'],
    [{ ...saved, operations: [step] }, "can't read a step of the kind of-a-later-release"],
  ]) {
    writeFileSync(file, JSON.stringify(content));
    expect((await run('--plan', plan, '--yes')).stderr).toContain(why);
  }
  expect(await limit()).toBe(8);
});

test('a plan is refused after a change of its command in rediscue.yaml', async () => {
  const define = (line: string) =>
    writeFileSync(
      join(folder, 'rediscue.yaml'),
      'runbooks:\n  deploy:\n    what: Deploy\n    owner: us\n    reviewed: "2026-12-21"\n    steps:\n' +
        `      - { title: Deploy it, run: ${line}, check: test -e ${line.split(' ')[1]} }\n`,
    );
  define('touch wrong');
  const { plan } = document(await run('deploy', '--save-plan', '--json'));
  define('touch right');
  expect(await run('--plan', plan ?? '', '--yes')).toMatchObject({
    status: 3,
    stderr: expect.stringContaining('no longer has this step: Deploy it'),
  });
  expect(existsSync(join(folder, 'wrong'))).toBe(false);
});

test('of two people who start at once, one does it', async () => {
  const plan = await save();
  const both = await Promise.all(
    [1, 2].map(() => rediscue(world, ['run', '--plan', plan, '--yes', '--json'], { folder, environment })),
  );
  const [won, lost] = both.toSorted((one, other) => (one.status ?? 9) - (other.status ?? 9));
  expect(won?.status).toBe(0);
  expect(JSON.parse(lost?.stdout ?? '')).toMatchObject({
    error: { code: expect.stringMatching(/^run\/(busy|plan-used|plan-outdated)$/) },
  });
  expect(await limit()).toBe(12);
});

test('a run stops after its present step when somebody asks for it, and goes on later', async () => {
  const steps = [
    'run: "until test -e go; do sleep 0.1; done; touch one", check: test -e one, undo: rm one',
    'run: touch two, check: test -e two, undo: rm two',
  ].map((step) => `      - { ${step} }\n`);
  const head = 'runbooks:\n  deploy:\n    what: Deploy\n    owner: us\n    reviewed: "2026-12-21"\n    steps:\n';
  writeFileSync(join(folder, 'rediscue.yaml'), `${head}${steps.join('')}`);
  const running = rediscue(world, ['run', 'deploy', '--yes', '--json'], { folder, environment });
  const present = async () => document(await run('history', 'deploy-1', '--json'));
  await eventually('the run has begun', () => existsSync(join(folder, '.rediscue/runs/deploy-1')));
  await eventually('the first step runs', async () => (await present()).steps?.[0]?.state === 'begun');
  expect(await present()).toMatchObject({ outcome: 'running', can: ['stop'], lead: 'Step 1 of 2.' });
  expect(await run('stop')).toMatchObject({ status: 0 });
  writeFileSync(join(folder, 'go'), '');
  expect(document(await running)).toMatchObject({ outcome: 'stopped', can: ['resume', 'undo'] });
  expect(existsSync(join(folder, 'two'))).toBe(false);
  expect(await run('stop')).toMatchObject({ status: 2, stderr: expect.stringContaining('is not running') });
  expect(document(await run('resume', '--yes', '--json'))).toMatchObject({ outcome: 'done' });
  expect(existsSync(join(folder, 'two'))).toBe(true);
});
