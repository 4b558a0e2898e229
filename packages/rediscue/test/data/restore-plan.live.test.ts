import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { snapshotWithModule } from '../../src/data/backup/scratch/with-module.fixture.ts';
import { runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const run = (...args: string[]) => runCommand(world, ['backup', ...args, '--store', 'store']);

/** A server with a backup of it, and another one to restore to. */
async function start(config: Record<string, string> = {}) {
  const [from, to] = [await startServer(world, { config }), await startServer(world)];
  const url = `redis://127.0.0.1:${to.port}`;
  return {
    client: await from.client(),
    create: (...more: string[]) => run('create', `redis://127.0.0.1:${from.port}`, ...more),
    plan: (...more: string[]) => run('restore', 'latest', '--to', url, '--dry-run', ...more),
    restore: (...more: string[]) => run('restore', 'latest', '--to', url, '--yes', ...more),
    to: await to.client(),
  };
}

it('the plan says that there is too little memory, and what then happens', async () => {
  const { client, create, plan, to } = await start();
  await client.call('DEBUG', 'POPULATE', '20000', 'order', '500');
  await create();
  expect((await plan()).stdout).not.toContain('Warning');
  await to.call('CONFIG', 'SET', 'maxmemory', '8mb');
  expect(await plan()).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/needs more memory than `maxmemory`.* will fail halfway/),
  });
  await to.call('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru');
  expect((await plan()).stdout).toContain('delete keys while they are restored (allkeys-lru)');
  expect(JSON.parse((await plan('--json')).stdout)).toMatchObject({
    restored: false,
    memoryShortage: { limit: 'maxmemory', policy: 'allkeys-lru' },
  });
  // Enough for the data, but not for all that the other server used.
  const used = Number(await client.info('used_memory'));
  await to.call('CONFIG', 'SET', 'maxmemory', String(used));
  expect(JSON.parse((await plan('--json')).stdout).memoryShortage).toBeNull();
  for (const each of [client, to]) each.close();
});

it('the plan says how many keys have expired, and that the server refuses writes', async () => {
  const { client, create, plan, to } = await start();
  await client.call('SET', 'user', '1');
  await client.call('SET', 'session', '1', 'EX', '1000');
  await create();
  expect((await plan()).stdout).not.toMatch(/expired|Warning/);
  // The snapshot then has a key that has expired.
  await client.call('DEBUG', 'SET-ACTIVE-EXPIRE', '0');
  await client.call('PEXPIRE', 'session', '1');
  await create();
  await to.call('CONFIG', 'SET', 'min-replicas-to-write', '1');
  expect((await plan()).stdout).toMatch(
    /1 key of the backup has expired since then, so you get 1 key.*refuses all writes/s,
  );
  for (const each of [client, to]) each.close();
});

it('a restore does not count keys that the server deletes again, because its memory is full', async () => {
  const { client, create, plan, restore, to } = await start();
  await client.call('DEBUG', 'POPULATE', '20000', 'order', '500');
  await create();
  const some = ['--keys', 'order:*'];
  expect((await plan(...some)).stdout).not.toContain('Warning');
  for (const [name, value] of [
    ['maxmemory', '8mb'],
    ['maxmemory-policy', 'allkeys-lru'],
  ] as const)
    await to.call('CONFIG', 'SET', name, value);
  for (const more of [some, []]) {
    expect((await plan(...more)).stdout).toContain('delete keys while they are restored');
    expect(await restore(...more, '--accept-data-loss')).toMatchObject({
      status: 3,
      stderr: expect.stringMatching(/Warning: .*it has deleted [\d,]+ keys again.*Raise `maxmemory`, and run/s),
    });
  }
  for (const each of [client, to]) each.close();
});

it('a restore into a folder says what the configuration of the server would do to the data', async () => {
  const { client, create } = await start({ databases: '20' });
  const restore = async (...lines: string[]) => {
    writeFileSync(join(world.folder, 'redis.conf'), `${lines.join('\n')}\n`);
    return run('restore', 'latest', '--dir', 'data', '--config', 'redis.conf', '--dry-run');
  };
  await client.call('DEBUG', 'POPULATE', '20000', 'order', '500');
  await create();
  expect((await restore('maxmemory 100mb')).stdout).not.toContain('Warning');
  expect((await restore('maxmemory 8mb')).stdout).toContain('Redis will refuse all writes');
  expect((await restore('maxmemory 8mb', 'maxmemory-policy allkeys-lru')).stdout).toContain(
    'delete keys after its start',
  );
  expect((await restore('cluster-enabled yes')).stdout).toContain('only the keys of its own slots');
  await client.call('SELECT', '18');
  await client.call('SET', 'far', '1');
  await create();
  expect(await restore()).toMatchObject({ status: 3, stderr: expect.stringContaining('has 16 databases') });
  expect(await restore('databases 20', 'cluster-enabled yes')).toMatchObject({
    status: 3,
    stderr: expect.stringMatching(/a cluster node with this file has 1 database(?!.*Raise).*--db\s+0/s),
  });
  expect(await restore('databases 20')).toMatchObject({ status: 0 });
  client.close();
});

it('keys of a module that the server lacks are left out, if the others are wanted', async () => {
  const server = await startServer(world);
  const file = join(world.folder, 'dump.rdb');
  writeFileSync(file, snapshotWithModule);
  const restore = (...more: string[]) => run('restore', file, '--to', `redis://127.0.0.1:${server.port}`, ...more);
  await server.call('SET', 'old', '1');
  for (const more of ['--dry-run', '--yes'])
    expect(await restore('--no-backup', more)).toMatchObject({
      status: 3,
      stderr: expect.stringMatching(/\(d1\): it lacks the module with the data type doctype00.*add --keys '\*'/s),
    });
  expect(await server.call('DEL', 'old')).toBe(1);
  const left = expect.stringMatching(/^(This restores|Restored) 1 key .*can't store 1 key, which is left out.*d1/s);
  expect(await restore('--keys', '*', '--dry-run')).toMatchObject({ status: 0, stdout: left });
  expect(await restore('--keys', '*', '--yes')).toMatchObject({ status: 1, stdout: left });
  expect(await restore('--yes')).toMatchObject({ status: 1, stdout: left });
  expect(await restore('--keys', 'd*', '--yes')).toMatchObject({ status: 3 });
  expect(String(await server.call('KEYS', '*'))).toBe('plain');
});

it('the plan fails where the restore would: a database that is missing, a wrong passphrase', async () => {
  for (const name of ['right', 'wrong']) writeFileSync(join(world.folder, name), `${world.secret()}\n`);
  const { client, create, plan, to } = await start({ databases: '20' });
  await client.call('SET', 'near', '1');
  await create('--passphrase-file', 'right');
  expect(await plan('--passphrase-file', 'right')).toMatchObject({ status: 0 });
  for (const more of [[], ['--keys', '*']])
    expect(await plan('--passphrase-file', 'wrong', ...more)).toMatchObject({
      status: 3,
      stderr: expect.stringMatching(/encryption\/wrong-key.*Use the key or passphrase/s),
    });
  await client.call('SELECT', '18');
  await client.call('SET', 'far', '1');
  await create();
  for (const more of [[], ['--keys', 'far']])
    expect(await plan(...more)).toMatchObject({
      status: 3,
      stderr: expect.stringMatching(/database 18.*\n.*Raise `databases`/),
    });
  expect(await plan('--db', '0')).toMatchObject({ status: 0 });
  for (const each of [client, to]) each.close();
});

it('a value that is too long for the server is refused before anything is deleted', async () => {
  const { client, create, restore, to } = await start();
  const mebibyte = 1024 ** 2;
  await client.call('SET', 'blob', randomBytes(mebibyte + 8));
  await create();
  await to.call('SET', 'old', '1');
  await to.call('CONFIG', 'SET', 'proto-max-bulk-len', String(mebibyte));
  expect(await restore('--no-backup')).toMatchObject({
    status: 3,
    stderr: expect.stringMatching(/`proto-max-bulk-len` allows 1048576 .*not-taken.*\n.*Raise `proto-max-bulk-len`/),
  });
  expect(await to.call('EXISTS', 'old')).toBe(1);
  await to.call('CONFIG', 'SET', 'proto-max-bulk-len', String(2 * mebibyte));
  // Nothing was saved that an undo could bring back.
  expect(await restore('--no-backup')).toMatchObject({
    status: 0,
    stdout: expect.not.stringContaining('rediscue undo'),
  });
  for (const each of [client, to]) each.close();
});

it('says that a file is damaged, and takes the folder of a backup for its ID', async () => {
  const { client, create, to } = await start();
  const { id } = JSON.parse((await create('--json')).stdout);
  const restore = (name: string) => run('restore', name, '--dir', 'data', '--dry-run');
  expect(await restore(`store/${id}/`)).toMatchObject({ status: 0, stdout: expect.stringContaining(id) });
  writeFileSync(join(world.folder, 'cut.rdb'), snapshotWithModule.subarray(0, -12));
  expect(await restore('cut.rdb')).toMatchObject({ status: 3, stderr: expect.stringContaining('another copy') });
  for (const each of [client, to]) each.close();
});

it('says how to unpack a file that was named instead of a backup', async () => {
  const file = join(world.folder, 'dump.rdb.gz');
  writeFileSync(file, gzipSync(snapshotWithModule));
  const hint = `gunzip --keep ${file}`;
  for (const args of [
    ['backup', 'restore', file, '--to', 'redis://127.0.0.1:1'],
    ['keys', file],
  ])
    expect(await runCommand(world, args)).toMatchObject({ status: 2, stderr: expect.stringContaining(hint) });
  mkdirSync(join(world.folder, 'dump.rdb'));
  expect(await run('restore', './dump.rdb', '--to', 'redis://127.0.0.1:1')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('has no data of a Redis server'),
  });
});
