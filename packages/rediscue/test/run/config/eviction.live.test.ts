import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  eventually,
  projectFolder,
  type Server,
  startReplicated,
  startServer,
  World,
} from '../../../../../testbed/index.ts';
import { guardFileOf, readRun, runsOf } from '../../../src/run/journal/records.ts';
import { runCommand } from '../../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

function commandsFor(server: Server) {
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  const environment = { DOCKER_HOST: 'unix:///nonexistent' };
  return Object.assign((...args: string[]) => runCommand(world, args, { folder, environment }), { folder });
}

const fill = (server: Server) => server.call('DEBUG', 'POPULATE', '20000', 'order', '1000');
const smallCache = { config: { maxmemory: '4mb', 'maxmemory-policy': 'allkeys-lru' } };
const roomy = ['config', 'apply', 'maxmemory=200mb', 'maxmemory-policy=noeviction', '--yes'];

test('a rollback to a limit and a policy that evict together needs --accept-data-loss', async () => {
  const server = await startServer(world, smallCache);
  const run = commandsFor(server);
  expect(await run(...roomy)).toMatchObject({ status: 0 });
  await fill(server);
  expect(await run('undo', '--yes')).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/Nothing was undone.*--accept-data-loss/s),
  });
  expect(await server.call('DBSIZE')).toBe(20_000);
  const { status, stdout } = await run('undo', '--yes', '--accept-data-loss');
  expect({ status, stdout }).toEqual({ status: 0, stdout: expect.stringMatching(/has evicted [\d,]+ keys/) });
  expect(stdout).not.toContain('as it was');
});

test('a change that nobody confirms stays if its rollback would evict keys', async () => {
  const server = await startServer(world, smallCache);
  const run = commandsFor(server);
  expect(await run(...roomy, '--confirm-within', '1h')).toMatchObject({ status: 0 });
  await fill(server);
  // Its guard undoes it at once when it is asked to stop.
  const { folder } = run;
  process.kill(JSON.parse(readFileSync(guardFileOf(runsOf(folder), 'config-1'), 'utf8')).pid, 'SIGTERM');
  await eventually('its guard has given up', () => readRun(runsOf(folder), 'config-1').isRefused);
  expect(await server.call('DBSIZE')).toBe(20_000);
});

test('a policy that evicts at once is refused, and a rollback does not claim that the keys are back', async () => {
  const server = await startServer(world, { config: { 'maxmemory-policy': 'noeviction' } });
  await fill(server);
  await server.call('CONFIG', 'SET', 'maxmemory', '10mb');
  const run = commandsFor(server);
  const apply = ['config', 'apply', 'maxmemory-policy=allkeys-lru', '--yes'];
  expect(await run(...apply)).toMatchObject({ status: 3, stderr: expect.stringContaining('--accept-data-loss') });
  expect(await server.call('DBSIZE')).toBe(20_000);
  expect(await run(...apply, '--accept-data-loss')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("An undo can't bring back evicted keys"),
  });
  expect((await run('undo', '--yes')).stdout).toMatch(/Undone, except for this:\s+Redis has evicted/);
});

test('a replica is not made to evict keys of its own', async () => {
  const { primary, replicas } = await startReplicated(world, { replicas: 1 });
  const [replica] = replicas as [Server];
  for (let key = 0; key < 10; key += 1) await primary.call('SETRANGE', `big:${key}`, '1000000', 'x');
  await eventually('the replica has all', async () => (await replica.call('DBSIZE')) === 10);
  await replica.call('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru');
  await replica.call('CONFIG', 'SET', 'maxmemory', '4mb');
  const refused = await commandsFor(primary)('config', 'apply', 'replica-ignore-maxmemory=no', '--yes');
  expect(refused).toMatchObject({ status: 3, stderr: expect.stringContaining(`${replica.port} deletes about`) });
  expect(await replica.call('DBSIZE')).toBe(10);
});

test('a change that could not be saved stays, and exits with 1', async () => {
  const server = await startServer(world);
  await server.call('ACL', 'SETUSER', 'default', '-config|rewrite');
  const run = commandsFor(server);
  const { status, stdout } = await run('config', 'apply', 'hz=20', '--yes');
  expect({ status, stdout }).toEqual({
    status: 1,
    stdout: expect.stringContaining(`same change in ${server.configFile}`),
  });
  expect(String(await server.call('CONFIG', 'GET', 'hz'))).toBe('hz,20');
  // The file never had it.
  expect(await run('undo', '--yes')).toMatchObject({ status: 0 });
});
