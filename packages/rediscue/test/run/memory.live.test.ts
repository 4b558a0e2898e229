import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type Client, eventually, type Server, smallDisk, startServer, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';
import { Emergency } from './emergency.ts';
import { fillMemory } from './fill.ts';

let world: World;
let emergency: Emergency;
beforeEach(() => {
  world = new World();
  // Their ports answer: a diagnosis looks for no others.
  emergency = new Emergency(world);
});
afterEach(() => world.end());

/** A server that the project uses. */
async function start(config: Record<string, string> = {}): Promise<{ server: Server; client: Client }> {
  const server = await startServer(world, { config });
  writeFileSync(join(world.folder, 'project/.env'), `REDIS_URL=redis://127.0.0.1:${server.port}/0\n`);
  return { server, client: await server.client() };
}

/** Runs a runbook on the present problem, which is gone afterwards. */
async function fix(cause: string, ...run: string[]): Promise<void> {
  await eventually(`the diagnosis reports ${cause}`, async () => (await emergency.causes()).includes(cause));
  const { outcome, remaining } = await emergency.run(...run);
  expect({ outcome, remaining }).toEqual({ outcome: 'done', remaining: [] });
  expect(await emergency.causes()).not.toContain(cause);
}

test('a full server takes writes again once keys are deleted, and gets them back', async () => {
  const { client } = await start({ maxmemory: '4mb' });
  await fillMemory(client, 'cache');
  const digest = String(await client.call('DEBUG', 'DIGEST'));
  expect(await emergency.refusal('delete-keys')).toMatch(/needs pattern/);
  expect(await emergency.refusal('delete-keys', 'other:*')).toMatch(/no key like other:\*/);
  await fix('memory/full-noeviction', 'delete-keys', 'cache:*');
  expect(await client.call('DBSIZE')).toBe(0);
  await client.call('CONFIG', 'SET', 'maxmemory', '0');
  await emergency.run('undo');
  expect(String(await client.call('DEBUG', 'DIGEST'))).toBe(digest);
});

test('a run that can delete only some of its keys is no success', async () => {
  const { client } = await start();
  await client.call('SET', 'reply:1', 'x'.repeat(1_500_000));
  await client.call('SET', 'reply:2', 'x');
  await emergency.refusal('delete-keys', 'reply:*');
  expect(await client.call('DBSIZE')).toBe(1);
  await emergency.run('delete-keys', 'reply:*', '--set', 'save=no');
  expect(await client.call('DBSIZE')).toBe(0);
});

test('a run that is killed in the middle of its work is continued, and undone as a whole', async () => {
  const { client } = await start();
  await client.call('DEBUG', 'POPULATE', '20000', 'tmp', '50');
  const digest = String(await client.call('DEBUG', 'DIGEST'));
  const folder = join(world.folder, 'project');
  const during = async (pid: number) => {
    // It plans and deletes at a low priority. On a busy machine, each takes long.
    await eventually('the run has begun', () => existsSync(join(folder, '.rediscue/runs/delete-keys-1')), {
      withinMs: 180_000,
    });
    await eventually('some keys are deleted', async () => Number(await client.call('DBSIZE')) < 19_000);
    process.kill(pid, 'SIGKILL');
  };
  const environment = { DOCKER_HOST: 'unix:///nonexistent' };
  expect(
    await rediscue(world, ['run', 'delete-keys', 'tmp:*', '--yes'], { folder, environment, during }),
  ).toMatchObject({
    status: null,
  });
  expect(await client.call('DBSIZE')).toBeGreaterThan(0);
  expect(await emergency.refusal('delete-keys', 'tmp:*')).toMatch(/was interrupted/);
  await emergency.run('resume');
  expect(await client.call('DBSIZE')).toBe(0);
  await emergency.run('undo');
  expect(String(await client.call('DEBUG', 'DIGEST'))).toBe(digest);
});

test('a script that blocks a server is stopped', async () => {
  const { client } = await start({ 'busy-reply-threshold': '100' });
  const blocked = client.quietly('EVAL', 'while true do end', '0');
  await eventually('it is busy', async () => (await emergency.causes()).includes('process/busy-script'));
  expect(await emergency.refusal('restart-redis')).toContain('rediscue run kill-script');
  await fix('process/busy-script', 'kill-script');
  await blocked;
  expect(await emergency.refusal('kill-script')).toMatch(/no script blocks/);
});

test('writes stop and go on, and all settings are as before', async () => {
  const { client } = await start({ 'min-replicas-max-lag': '0' });
  const settings = async () => String(await client.call('CONFIG', 'GET', 'min-replicas-*'));
  const before = await settings();
  await emergency.run('stop-writes');
  await expect(client.call('SET', 'a', '1')).rejects.toThrow(/NOREPLICAS/);
  expect(await client.call('GET', 'a')).toBe(null);
  await fix('replication/not-enough-replicas', 'allow-writes');
  await client.call('SET', 'a', '1');
  await emergency.run('undo');
  await expect(client.call('SET', 'a', '2')).rejects.toThrow(/NOREPLICAS/);
  await emergency.run('undo', 'stop-writes-1');
  expect(await settings()).toBe(before);
});

test('writes go on without a missing replica, and the file still asks for it', async () => {
  const { client } = await start({ 'min-replicas-to-write': '1' });
  await emergency.run('stop-writes');
  await emergency.run('allow-writes');
  await client.call('SET', 'a', '1');
  expect(readFileSync(String(await client.info('config_file')), 'utf8')).toMatch(/^min-replicas-to-write 1$/m);
});

test('clients of a disabled user are disconnected, and others are not', async () => {
  const { server, client } = await start();
  const password = world.secret();
  await client.call('ACL', 'SETUSER', 'contractor', 'on', `>${password}`, '~*', '+@all');
  const contractor = await server.client({ username: 'contractor', password });
  await contractor.call('PING');
  expect(await emergency.refusal('kill-clients')).toMatch(/which ones you mean/);
  await client.call('ACL', 'SETUSER', 'contractor', 'off');
  await fix('auth/connections-outlive-change', 'kill-clients');
  await expect(contractor.call('PING')).rejects.toThrow();
  const job = await server.client();
  await job.call('CLIENT', 'SETNAME', 'report-job');
  await emergency.run('kill-clients', 'name:report-job');
  await expect(job.call('PING')).rejects.toThrow();
  expect(String(await client.call('PING'))).toBe('PONG');
});

test('a queue is saved to disk from now on, also after a restart', async () => {
  const { server, client } = await start();
  await client.call('RPUSH', 'bull:mail:wait', '1', '2');
  await client.call('SET', 'bull:mail:id', '2');
  await fix('persistence/off', 'enable-persistence');
  await server.stop('SIGKILL');
  await server.start();
  const later = await server.client();
  await eventually('its data is loaded', async () => (await later.refusal('PING')) === null);
  expect(await later.call('LLEN', 'bull:mail:wait')).toBe(2);
  await emergency.run('undo');
  expect(String(await server.call('CONFIG', 'GET', 'appendonly'))).toBe('appendonly,no');
});

test('a disk that a cut-off save has filled has room again, and Redis saves', async () => {
  const disk = join(world.folder, 'disk');
  smallDisk(world, disk, 16 * 1024 ** 2);
  const { server, client } = await start({ dir: disk, save: '3600 1', 'rdb-key-save-delay': '500' });
  const fill = async (at: Client) => {
    for (let id = 0; id < 5; id++) await at.call('MSET', ...randomKeys(id, 400, 5000));
  };
  await fill(client);
  await client.call('BGSAVE');
  const leftover = () => readdirSync(disk).filter((name) => name.startsWith('temp-'));
  const size = () => leftover().reduce((sum, name) => sum + statSync(join(disk, name)).size, 0);
  await eventually('most of the snapshot is written', () => size() > 8e6);
  // As after a power cut: neither can clean up.
  server.freeze();
  world.run('pkill', ['-KILL', '-P', String(server.pid)]);
  await server.stop('SIGKILL');
  const [name = ''] = leftover();

  await server.start();
  const again = await server.client();
  await again.call('CONFIG', 'SET', 'rdb-key-save-delay', '0');
  await fill(again);
  await again.call('BGSAVE');
  await eventually('the disk is full', async () => (await again.info('rdb_last_bgsave_status')) === 'err');
  await fix('persistence/disk-full', 'free-disk-space');
  expect(readdirSync(disk)).toEqual(['dump.rdb']);
  await again.call('SET', 'a', '1');
  symlinkSync(disk, join(world.folder, 'link'));
  expect(await emergency.refusal('free-disk-space', join(world.folder, 'link/dump.rdb'))).toMatch(
    /belongs to the data/,
  );
  expect(await emergency.refusal('free-disk-space')).toMatch(/has no temporary files of interrupted saves/);
  expect(existsSync(join(world.folder, 'project/.rediscue/runs/free-disk-space-1/moved/1', name))).toBe(true);
});

test('an append-only file that has filled its disk is rewritten, and a restart finds all keys', async () => {
  const disk = join(world.folder, 'disk');
  smallDisk(world, disk, 24 * 1024 ** 2);
  const { server, client } = await start({ dir: disk, appendonly: 'yes' });
  await client.call('MSET', ...randomKeys(0, 400, 5000));
  while ((await client.refusal('SET', 'page', 'x'.repeat(50_000))) === null);
  const url = `redis://127.0.0.1:${server.port}`;
  const onSameDisk = new Emergency(world, [], { REDIS_URL: url }, disk);
  expect(await onSameDisk.refusal('free-disk-space')).toContain(`rediscue run free-disk-space --target ${url}`);
  const { notes, cured } = await emergency.run('free-disk-space');
  expect(cured).toEqual(['persistence/disk-full']);
  expect(notes.join()).toContain('config apply auto-aof-rewrite-min-size=6mb');
  expect(readdirSync(join(world.folder, 'project/.rediscue/runs/free-disk-space-1/old-log'))).not.toEqual([]);
  await client.call('SET', 'a', '1');
  await server.stop('SIGKILL');
  await server.start();
  await eventually('all keys are loaded', async () => (await server.call('DBSIZE').catch(() => 0)) === 402);
});

const randomKeys = (from: number, count: number, bytes: number): (string | Buffer)[] =>
  Array.from({ length: count }, (_, id) => [`key:${from}:${id}`, randomBytes(bytes)]).flat();
