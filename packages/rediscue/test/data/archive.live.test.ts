import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { type Client, eventually, type Server, seeded, startServer, World } from '../../../../testbed/index.ts';
import { contentsOf, restored, startArchive } from '../../src/data/archive/archive.fixture.ts';
import { listBackups } from '../../src/data/backup/catalogue/index.ts';
import { openStore } from '../../src/data/backup/stores/index.ts';
import { rediscue, runCommand } from '../run.ts';

/** `ARCHIVE_KILLS=100 ARCHIVE_SEED=7` kills it more often, at other points. */
const kills = Number(process.env.ARCHIVE_KILLS ?? 3);
const random = seeded(Number(process.env.ARCHIVE_SEED ?? 1));

/**
 * Writes, and waits until that is in the archive, as a client does that waits for replicas. Returns the offset behind
 * it.
 */
async function writeAndWait(client: Client): Promise<number> {
  await eventually('the archive follows', async () => (await client.info('slave0'))?.includes('state=online'));
  await client.call('INCR', 'writes');
  const offset = Number(await client.info('master_repl_offset'));
  expect(await client.call('WAIT', '1', '25000')).toBe(1);
  return offset;
}

/** Waits until the folder `store` has a backup. */
async function firstBackup(world: World): Promise<void> {
  const store = await openStore(join(world.folder, 'store'), {});
  const { signal } = new AbortController();
  await eventually('there is a backup', async () => (await listBackups(store, signal)).backups.length > 0);
}

it('loses nothing that a client waited for, whenever it is killed, and takes an accident back', {
  timeout: 120_000 + kills * 60_000,
}, async () => {
  await using world = new World();
  // The stream has only writes, and no requests for acknowledgement.
  const server: Server = await startServer(world, { config: { 'repl-ping-replica-period': '3600' } });
  const url = `redis://127.0.0.1:${server.port}`;
  const client = await server.client();
  const folder = join(world.folder, 'store');
  const archive = (during: (pid: number) => Promise<void>) =>
    rediscue(world, ['archive', url, '--store', folder, '--every', '100ms', '--json'], { during });
  for (let kill = 0; kill < kills; kill += 1) {
    let safe = 0;
    await archive(async (pid) => {
      // Every restore starts from the first backup.
      if (kill === 0) await firstBackup(world);
      safe = await writeAndWait(client);
      for (let left = random(300); left > 0; left -= 1) await client.call('INCR', 'writes');
      process.kill(pid, 'SIGKILL');
    });
    const store = await openStore(folder, {});
    expect(await restored(world, store, { beforeOffset: safe })).toMatchObject({ databases: { 0: { keys: 1 } } });
  }

  const ended = await archive(async (pid) => {
    await client.call('MSET', 'cart:1', 'apples', 'cart:2', 'pears');
    await client.call('FLUSHALL');
    await client.call('SET', 'cart:2', 'plums');
    await writeAndWait(client);
    process.kill(pid, 'SIGINT');
  });
  expect({ status: ended.status, stderr: ended.stderr }).toEqual({ status: 0, stderr: '' });
  expect(JSON.parse(ended.stdout.split('\n')[0] as string)).toMatchObject({ event: 'following', isContinued: true });
  const listed = await runCommand(world, ['backup', 'list', '--store', folder, '--json']);
  const { archived, backups } = JSON.parse(listed.stdout);
  expect(archived).toEqual([{ target: url, from: expect.any(String), until: expect.any(String) }]);
  expect(Date.parse(archived[0].from)).toBeGreaterThanOrEqual(Date.parse(backups.at(-1).createdAt));
  expect(Date.parse(archived[0].until)).toBeGreaterThan(Date.parse(backups[0].createdAt));

  const restore = async (...args: string[]) => {
    const run = await runCommand(world, [
      'backup',
      'restore',
      'latest',
      '--store',
      folder,
      '--before-command',
      'flushall',
      '--to',
      url,
      '--yes',
      '--json',
      ...args,
    ]);
    expect(run.stderr).toBe('');
    return JSON.parse(run.stdout);
  };
  expect(await restore('--keys', 'cart:*')).toMatchObject({ selected: 2, keys: 1, left: 1 });
  expect(String(await client.call('GET', 'cart:2'))).toBe('plums');
  expect(await restore('--keys', 'cart:*', '--to-prefix', 'old:')).toMatchObject({ keys: 2, left: 0 });
  expect(String(await client.call('GET', 'old:2'))).toBe('pears');
  expect(await restore('--no-backup')).toMatchObject({ restored: true, keys: 3 });
  expect(String(await client.call('GET', 'cart:2'))).toBe('pears');
  client.close();
});

it('undoes an accident as often as it is asked to, with any credentials', async () => {
  await using world = new World();
  const password = world.secret();
  const server = await startServer(world, {
    config: { requirepass: password, 'repl-ping-replica-period': '3600' },
    login: { password },
  });
  const client = await server.client();
  await client.call('ACL', 'SETUSER', 'operator', 'on', `>${password}`, '~*', '&*', '+@all');
  await client.call('SET', 'cart:1', 'apples');
  const [old, now] = ['', 'operator'].map((user) => `redis://${user}:${password}@127.0.0.1:${server.port}`) as [
    string,
    string,
  ];
  const archive = (url: string, during: (pid: number) => Promise<void>) =>
    rediscue(world, ['archive', url, '--store', 'store', '--every', '100ms', '--json'], { during });
  const restore = [
    'backup',
    'restore',
    'latest',
    '--store',
    'store',
    '--before-command',
    'FLUSHALL',
    '--to',
    now,
    '--yes',
    '--json',
  ];
  await archive(old, async (pid) => {
    await firstBackup(world);
    const flushedAfter = Date.now();
    await client.call('FLUSHALL');
    await writeAndWait(client);
    const restoredAfter = Date.now();
    for (const _ of ['at first', 'again']) {
      await writeAndWait(client);
      const run = await runCommand(world, restore);
      expect({ status: run.status, stderr: run.stderr, ...JSON.parse(run.stdout) }).toMatchObject({
        status: 0,
        stderr: '',
        keys: 1,
      });
    }
    expect(String(await client.call('GET', 'cart:1'))).toBe('apples');
    const plan = await runCommand(world, [...restore, '--dry-run']);
    const came = Date.parse(JSON.parse(plan.stdout).leftOutAt);
    expect(came).toBeGreaterThanOrEqual(flushedAfter);
    expect(came).toBeLessThan(restoredAfter);
    process.kill(pid, 'SIGINT');
  });
  const { stdout } = await archive(now, async (pid) => {
    await writeAndWait(client);
    process.kill(pid, 'SIGINT');
  });
  expect(JSON.parse(stdout.split('\n')[0] as string)).toMatchObject({ event: 'following', isContinued: true });
  client.close();
});

it('a drill counts the loss from the end of the archive, if that continues from the backup', async () => {
  await using world = new World();
  const server = await startServer(world);
  const drill = (...args: string[]) => runCommand(world, ['drill', 'restore', ...args, '--store', 'store']);
  const { stdout } = await runCommand(world, [
    'backup',
    'create',
    `redis://127.0.0.1:${server.port}`,
    '--store',
    'store',
    '--json',
  ]);
  await server.call('SET', 'between', 'the backup and the archive');
  const archive = await startArchive(world, server.port);
  await archive.seen('backup');
  await server.call('SET', 'in', 'the archive');
  await archive.holds((await contentsOf(server)).offset);
  await archive.end();

  const measured = JSON.parse((await drill('--json')).stdout);
  expect(measured).toMatchObject({
    failure: null,
    archivedUntil: expect.any(String),
    keys: 1,
    archive: { keys: 2, notTested: null },
  });
  expect(measured.lossMs).toBe(Date.parse(measured.drilledAt) - Date.parse(measured.archivedUntil));
  expect((await drill()).stdout).toMatch(/^Data loss: the writes of the last .*, since the end of the archive$/m);
  expect((await drill(JSON.parse(stdout).id)).stdout).toMatch(
    /^Data loss: the writes of the last .*, since the backup$/m,
  );

  const restore = ['backup', 'restore', 'latest', '--store', 'store', '--dir', 'restored', '--dry-run'];
  expect((await runCommand(world, restore)).stdout).toContain('add --at latest');
  expect((await runCommand(world, [...restore, '--at', 'now'])).stdout).toMatch(/at the end of the archive \(\d{4}-/);
});

it('the timeline prints a command that undoes the accident, with the password of rediscue.yaml', async () => {
  await using world = new World();
  const password = world.secret();
  const server = await startServer(world, { config: { requirepass: password }, login: { password } });
  const url = `redis://:${password}@127.0.0.1:${server.port}`;
  writeFileSync(join(world.folder, 'rediscue.yaml'), `targets: { cache: "${url}" }\n`);
  await server.call('SET', 'cart:1', 'apples');
  await rediscue(world, ['archive', 'cache', '--store', 'store', '--every', '100ms', '--json'], {
    during: async (pid) => {
      await firstBackup(world);
      const client = await server.client();
      await client.call('FLUSHALL');
      await writeAndWait(client);
      client.close();
      process.kill(pid, 'SIGINT');
    },
  });
  const timeline = await runCommand(world, ['backup', 'timeline', 'cache', '--store', 'store', '--json']);
  expect(timeline.stdout).not.toContain(password);
  const [{ kind, restore }] = JSON.parse(timeline.stdout).events;
  expect(kind).toBe('flushall');
  const [, ...words] = restore.split(' ');
  expect(await runCommand(world, [...words, '--yes'])).toMatchObject({ status: 0, stderr: '' });
  expect(String(await server.call('GET', 'cart:1'))).toBe('apples');
});

it('an archive that is stopped before its first backup says that it is worth nothing', async () => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('MSET', ...Array.from({ length: 100 }, (_, index) => [`key:${index}`, '1']).flat());
  const stopped = async (store: string) => {
    let printed = '';
    return await rediscue(world, ['archive', `redis://127.0.0.1:${server.port}`, '--store', store, '--json'], {
      onStdout: (text) => {
        printed += text;
      },
      during: async (pid) => {
        await eventually('it records', () => printed.includes('"following"'));
        process.kill(pid, 'SIGINT');
      },
    });
  };
  await stopped('first');
  // Now the server has a history, which can be followed at once. A backup takes a minute.
  await server.call('CONFIG', 'SET', 'rdb-key-save-delay', '600000');
  const { status, stdout } = await stopped('second');
  expect(status).toBe(1);
  expect(JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? '')).toMatchObject({
    at: expect.any(String),
    event: 'trouble',
    with: 'backup',
    error: { code: null, message: expect.stringMatching(/^Nothing can be restored: /) },
  });
});
