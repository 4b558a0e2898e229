import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { chownSync, lstatSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, type Server, smallDisk, startServer, World } from '../../../../testbed/index.ts';
import { program, rediscue } from '../run.ts';
import { Emergency } from './emergency.ts';

const environment = { DOCKER_HOST: 'unix:///nonexistent' };
let world: World;
let emergency: Emergency;
let server: Server;
let disk: string;
let part: string;

beforeEach(async () => {
  world = new World();
  emergency = new Emergency(world);
  disk = join(world.folder, 'disk');
  part = join(disk, 'appendonlydir/appendonly.aof.1.incr.aof');
  smallDisk(world, disk, 24 * 1024 ** 2);
  const password = world.secret();
  server = await startServer(world, {
    config: { dir: disk, appendonly: 'yes', requirepass: password },
    login: { password },
  });
  for (const folder of [disk, join(world.folder, 'project')])
    writeFileSync(join(folder, '.env'), `REDIS_URL=redis://:${password}@127.0.0.1:${server.port}\n`);
  const client = await server.client();
  for (let id = 0; id < 400; id++) await client.call('SET', `key:${id}`, randomBytes(5000));
  await client.call('SET', 'count', '0');
  while ((await client.refusal('SET', 'page', 'x'.repeat(50_000))) === null);
});
afterEach(() => world.end());

/** Counts up until it loses its connection. */
async function startApp(): Promise<{ acknowledged: number }> {
  const client = await server.client();
  const app = { acknowledged: 0 };
  const write = async () => {
    for (; ; await sleep(2)) if ((await client.refusal('INCR', 'count')) === null) app.acknowledged += 1;
  };
  write().catch(() => undefined);
  return app;
}

const children = (): number[] =>
  (readFileSync(`/proc/${server.pid}/task/${server.pid}/children`, 'utf8').match(/\d+/g) ?? []).map(Number);

async function crash(): Promise<void> {
  server.freeze();
  for (const pid of children()) process.kill(pid, 'SIGKILL');
  await server.stop('SIGKILL');
}

async function runUntilMoved(then: (pid: number) => unknown): Promise<string> {
  await server.call('CONFIG', 'SET', 'rdb-key-save-delay', '3000');
  const { stdout, stderr } = await rediscue(world, ['run', 'free-disk-space', '--yes'], {
    folder: join(world.folder, 'project'),
    environment,
    during: async (pid) => {
      await expect
        .poll(() => lstatSync(part).isSymbolicLink() && children().length > 0, { interval: 5, timeout: 60_000 })
        .toBe(true);
      await then(pid);
    },
  });
  return (stdout + stderr).replace(/\s+/g, ' ');
}

const diagnosis = async (): Promise<string> =>
  (await rediscue(world, ['diagnose'], { folder: join(world.folder, 'project'), environment })).stdout;

async function startWithAllData(app: { acknowledged: number }): Promise<void> {
  await server.start();
  await eventually('all keys are loaded', async () => (await server.call('DBSIZE').catch(() => 0)) === 402);
  expect(Number(String(await server.call('GET', 'count')))).toBeGreaterThanOrEqual(app.acknowledged);
}

test.each(['resume', 'undo'])('after kill -9 of the run, writes wait for %s', async (command) => {
  const app = await startApp();
  await runUntilMoved((pid) => {
    for (const each of [pid, ...children()]) process.kill(each, 'SIGKILL');
  });
  const before = app.acknowledged;
  await sleep(1200);
  expect(app.acknowledged).toBe(before);
  expect(await diagnosis()).toContain('rediscue run resume free-disk-space-1');
  await emergency.run(command);
  await server.call('SET', 'page', 'new');
  await crash();
  await startWithAllData(app);
});

test('the pause of a killed run is found after Redis has finished alone', async () => {
  await runUntilMoved((pid) => process.kill(pid, 'SIGKILL'));
  await eventually('it is rewritten', () => lstatSync(part, { throwIfNoEntry: false }) === undefined);
  expect(await diagnosis()).toContain('rediscue run resume free-disk-space-1');
  await emergency.run('resume');
  await server.call('SET', 'page', 'new');
});

test.each(['linked', 'missing'])('after kill -9 of Redis, undo copies a %s part back', async (state) => {
  const app = await startApp();
  chownSync(part, 999, 999);
  const { uid, mode } = lstatSync(part);
  expect(await runUntilMoved(() => sleep(300).then(crash))).toContain('Copy it back before you start Redis');
  if (state === 'missing') rmSync(part);
  expect(await diagnosis()).toContain('rediscue undo free-disk-space-1');
  writeFileSync(join(disk, 'other'), randomBytes(1024 ** 2));
  await emergency.refusal('undo');
  rmSync(join(disk, 'other'));
  await emergency.run('undo');
  expect(lstatSync(part)).toMatchObject({ uid, mode });
  rmSync(join(world.folder, 'project/.rediscue'), { recursive: true });
  await startWithAllData(app);
});

test('a run continues with a server that has restarted through the links', async () => {
  const app = await startApp();
  await runUntilMoved(crash);
  await startWithAllData(app);
  await emergency.run('resume');
  await crash();
  rmSync(join(world.folder, 'project/.rediscue'), { recursive: true });
  await startWithAllData(app);
});

test('nothing moves without a pause, or if a rewrite fails on a disk with room', async () => {
  await server.call('ACL', 'SETUSER', 'default', '-client|pause');
  const journal = () =>
    readFileSync(join(world.folder, 'project/.rediscue/runs/free-disk-space-1/journal.jsonl'), 'utf8');
  await emergency.refusal('free-disk-space');
  expect(journal()).toContain('refuses CLIENT PAUSE');
  expect(await diagnosis()).not.toContain('Finish the run');
  world.run('mount', ['-o', 'remount,size=64m', disk]);
  // Redis can't write its next manifest.
  const manifest = join(disk, 'appendonlydir/temp-appendonly.aof.manifest');
  rmSync(manifest, { force: true });
  world.run('mkdir', [manifest]);
  await emergency.refusal('resume');
  expect(journal()).toContain('although its disk has');
  expect(lstatSync(part).isFile()).toBe(true);
});

test('the command for a project on the full disk keeps the password of its .env', async () => {
  const refusal = await new Emergency(world, [], {}, disk).refusal('free-disk-space');
  const command = /dir=.*/.exec(refusal)?.[0].replace('/mnt', world.folder);
  execFileSync('sh', ['-c', `rediscue() { ${program.join(' ')} "$@" --yes; }; ${command}`], {
    cwd: disk,
    env: { ...environment, PATH: process.env.PATH, HOME: world.folder },
  });
  await server.call('SET', 'page', 'new');
});
