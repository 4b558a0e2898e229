import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { expect, it } from 'vitest';
import {
  Client,
  eventually,
  serverBinary,
  startObjectStore,
  startReplicated,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import { conditionOf } from '../../src/data/backup/catalogue/condition.ts';
import { manifestOf } from '../../src/data/backup/catalogue/identity.ts';
import { findBackup } from '../../src/data/backup/catalogue/index.ts';
import { sealed } from '../../src/data/backup/format/manifest.ts';
import { jsonContent } from '../../src/data/backup/format/objects.ts';
import { storeBackup } from '../../src/data/backup/stored.fixture.ts';
import { openStore } from '../../src/data/backup/stores/index.ts';
import { runCommand } from '../run.ts';

/** All that a server is beside its keys. */
async function settingsOf(client: Client) {
  // Servers list several settings in any order.
  const settings = ['maxmemory', 'maxmemory-policy', 'save', 'client-output-buffer-limit'].map((name) => [
    'CONFIG',
    'GET',
    name,
  ]);
  return Promise.all(
    [['ACL', 'LIST'], ['FUNCTION', 'LIST'], ...settings].map(async (command) =>
      JSON.stringify(await client.quietly(...command)),
    ),
  );
}

it('a server comes back as it was from an encrypted backup in a bucket', async () => {
  await using world = new World();
  const { url: bucket, environment } = await startObjectStore(world);
  const password = world.secret();
  const identity = await generateIdentity();
  writeFileSync(join(world.folder, 'key.txt'), `${identity}\n`);
  const config = {
    requirepass: password,
    appendonly: 'yes',
    dbfilename: 'shop.rdb',
    save: ['900 1', '300 10'],
    'maxmemory-policy': 'allkeys-lru',
  };
  const server = await startServer(world, { config, login: { password } });
  const before = await server.client();
  await before.call('SET', 'a', '1');
  await before.call('ACL', 'SETUSER', 'reader', 'on', `>${world.secret()}`, '~cart:*', '+get');
  await before.quietly('FUNCTION', 'LOAD', "#!lua name=lib\nredis.register_function('one', function() return 1 end)");
  const settings = await settingsOf(before);

  const run = async (...args: string[]) => {
    const { stdout, stderr, status } = await runCommand(world, [...args, '--json'], {
      environment: { ...environment, REDIS_URL: `redis://:${password}@127.0.0.1:${server.port}` },
    });
    expect({ stderr, status }).toEqual({ stderr: '', status: 0 });
    for (const secret of [...world.secrets, identity]) expect(stdout).not.toContain(secret);
    return JSON.parse(stdout);
  };
  const { id } = await run(
    'backup',
    'create',
    '--store',
    bucket,
    '--recipient',
    await identityToRecipient(identity),
    '--max-rate',
    '50MiB',
  );
  expect(await run('backup', 'verify', id, '--store', bucket, '--identity', 'key.txt')).toMatchObject({ id, keys: 1 });
  expect(await run('drill', 'restore', '--store', bucket, '--identity', 'key.txt')).toMatchObject({
    backup: id,
    failure: null,
    keys: 1,
  });
  expect(await run('backup', 'list', '--store', bucket)).toMatchObject({
    backups: [{ id, verifiedAt: expect.any(String) }],
  });
  expect(await run('backup', 'show', id, '--store', bucket)).toMatchObject({
    encryption: 'age',
    extras: [{ what: 'acl' }, { what: 'configuration' }],
    notSaved: [],
  });

  before.close();
  await server.stop();
  const folder = join(world.folder, 'new');
  const restore = ['backup', 'restore', 'latest', '--store', bucket, '--identity', 'key.txt', '--dir', folder, '--yes'];
  const files = [join(folder, 'users.acl'), join(folder, 'redis.conf')];
  expect(await run(...restore)).toMatchObject({ folders: [{ usesLog: true, aside: null }], written: files, left: [] });
  expect(existsSync(join(folder, 'shop.rdb'))).toBe(true);
  expect(readFileSync(join(folder, 'redis.conf'), 'utf8')).not.toContain(password);
  // What is there stays.
  expect(await run(...restore)).toMatchObject({ written: [], left: [{ what: 'users' }, { what: 'configuration' }] });

  world.spawn(serverBinary, [join(folder, 'redis.conf')]);
  const after = await eventually('the restored server answers', () => Client.open({ port: server.port, password }));
  await eventually('it has loaded', async () => (await after.info('loading')) === '0');
  expect(String(await after.call('GET', 'a'))).toBe('1');
  expect(await settingsOf(after)).toEqual(settings);
  after.close();
});

it(
  'a restore that cannot be is refused before anything is touched, and what it would replace never takes the place ' +
    'of the latest backup',
  async () => {
    await using world = new World();
    const {
      primary,
      replicas: [replica],
    } = await startReplicated(world);
    const client = await primary.client();
    await client.call('MSET', 'a', '1', 'b', '2');
    await client.call('ACL', 'SETUSER', 'careful', 'on', 'nopass', '~*', '&*', '+@all', '-flushall');
    const run = (...args: string[]) => runCommand(world, ['backup', ...args]);
    const restore = (url: string, ...args: string[]) =>
      run('restore', 'latest', '--store', 'my store', '--to', url, '--yes', ...args);
    const url = `redis://127.0.0.1:${primary.port}`;

    const created = await run('create', `${url}/3`, '--store', 'my store');
    const [, id] = /: rediscue backup verify (\S+) --store 'my store'\n/.exec(created.stdout) ?? [];
    expect(id).toBeDefined();
    await client.call('ACL', 'SETUSER', 'replicator', 'on', 'nopass', '+ping', '+info', '+replconf', '+psync');
    const narrow = await run('create', `redis://replicator:any@127.0.0.1:${primary.port}`, '--store', 'narrow');
    expect(narrow).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/\n2 keys.*\nNot saved: users .*\nNot saved: configuration /),
    });
    // It is unknown whether its server has an append-only file.
    expect(await run('restore', 'latest', '--store', 'narrow', '--dir', 'new', '--yes')).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('with its append-only file'),
    });
    await client.call('FLUSHALL');
    await client.call('SET', 'c', '3');
    expect(await restore(`redis://127.0.0.1:${replica?.port}`)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('backup/replica-not-writable'),
    });
    expect((await run('list', '--store', 'my store')).stdout).toMatch(
      // A long name is shortened.
      new RegExp(`^1 backup of redis://\\S+ in .*/my store\\n\\n {2}ID +AGE .*\\n {2}${id?.slice(-6)} `),
    );
    expect(await restore(`redis://careful:any@127.0.0.1:${primary.port}`)).toMatchObject({
      status: 3,
      stderr: expect.stringMatching(/backup\/not-cleared.*\nNothing was changed/),
    });
    expect(String(await client.call('GET', 'c'))).toBe('3');
    const folder = ['--dir', join(primary.folder, 'data'), '--dry-run'];
    expect(await run('restore', 'latest', '--store', 'my store', ...folder)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('backup/folder-in-use'),
    });
    expect(await restore(url, '--keys', 'A')).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('backup/no-such-keys'),
    });
    expect(await restore(url, '--dry-run')).toMatchObject({
      status: 0,
      stdout: expect.stringContaining(`with 2 keys from ${url} on `),
    });
    expect(await restore(url)).toMatchObject({ status: 0, stdout: expect.stringContaining('Restored 2 keys') });
    for (const some of [[], ['--keys', '*']])
      expect(await restore(`${url}/3`, ...some)).toMatchObject({
        status: 2,
        stderr: expect.stringContaining('--db 3'),
      });
    expect(await restore(`${url}/0`)).toMatchObject({ status: 0, stdout: expect.stringContaining('Restored 2 keys') });
    // What it held is proven where there is room for it.
    const roomy = ['backup', 'restore', 'latest', '--store', 'my store', '--to', url, '--yes', '--scratch', '.'];
    expect(await runCommand(world, roomy, { environment: { TMPDIR: '/nonexistent' } })).toMatchObject({
      status: 0,
      stderr: '',
    });
    // Another server's backup in the same store is newer, and has a database that this one lacks.
    const other = await startServer(world, { config: { databases: '20' } });
    const theirs = await other.client();
    await theirs.call('SELECT', '18');
    await theirs.call('SET', 'far', '1');
    theirs.close();
    const [, foreign = ''] =
      /Saved backup (\S+)/.exec(
        (await run('create', `redis://127.0.0.1:${other.port}`, '--store', 'my store')).stdout,
      ) ?? [];
    for (const some of [[], ['--db', '18']])
      expect(await run('restore', foreign, '--store', 'my store', '--to', url, '--yes', ...some)).toMatchObject({
        status: 3,
        stderr: expect.stringContaining('no-such-database'),
      });
    expect(await client.call('EXISTS', 'a', 'far')).toBe(1);
    expect(await restore(url)).toMatchObject({ status: 0, stdout: expect.stringContaining('Restored 2 keys') });
    // Reads and deletions still work then, and nothing else.
    await client.call('CONFIG', 'SET', 'maxmemory', '1');
    const failed = await restore(url, '--accept-data-loss');
    const [, kept] = /backup\/not-restored.*\n.*The old data is in backup (\S+)\.\n/.exec(failed.stderr) ?? [];
    expect(failed.status).toBe(3);
    await client.call('CONFIG', 'SET', 'maxmemory', '0');
    expect(await run('restore', kept ?? '', '--store', 'my store', '--to', url, '--yes')).toMatchObject({ status: 0 });
    expect(String(await client.call('GET', 'a'))).toBe('1');
    client.close();
  },
);

it('a store that is named like a server is refused, with the option that was meant', async () => {
  await using world = new World();
  const id = storeBackup(join(world.folder, 'saved'), 1);
  mkdirSync(join(world.folder, 'data'));
  const restore = (...args: string[]) => runCommand(world, ['backup', 'restore', 'latest', ...args]);
  for (const [args, hint] of [
    [['--to', './saved'], 'Name them with --store'],
    [['--to', 'saved', '--store', 'saved'], 'Name them with --store'],
    [['--to', 's3://backups/shop'], 'Name them with --store'],
    [['--dir', 'saved'], 'Name it with --store'],
    [['--to', './data'], 'Did you mean --dir?'],
    [['--store', 'redis://127.0.0.1:1', '--dir', 'data'], 'Use a folder, or s3://bucket/prefix'],
  ] as const)
    expect(await restore(...args), args.join(' ')).toMatchObject({ status: 2, stderr: expect.stringContaining(hint) });
  const show = (option: string) => runCommand(world, ['backup', 'show', id.slice(-6, -1), option, 'saved']);
  expect((await show('--store')).stdout).toContain(id);
  expect(await show('--to')).toMatchObject({ status: 2, stderr: expect.stringContaining('with --store') });
});

it('a store that does not exist is no empty one', async () => {
  await using world = new World();
  const { environment } = await startObjectStore(world);
  for (const [store, shown] of [
    ['/nonexistent/backups', '/nonexistent/backups'],
    ['s3://elsewhere/shop', 's3://elsewhere'],
  ] as const)
    for (const command of ['backup list', 'backup prune', 'drill restore']) {
      const run = await runCommand(world, [...command.split(' '), '--store', store], { environment });
      expect(run, command).toMatchObject({
        status: 2,
        stdout: '',
        stderr: expect.stringContaining(`the backup folder or bucket ${shown} doesn't exist (store/missing)`),
      });
    }
});

it('a slip in the name of a target is no failed backup; a server that is gone is one', async () => {
  await using world = new World();
  const server = await startServer(world);
  const store = await openStore(join(world.folder, 'redis-backups'), {});
  const { signal } = new AbortController();
  const create = (target: string) => runCommand(world, ['backup', 'create', target]);
  const failure = async () => (await conditionOf(store, signal)).failure;

  expect(await create('shopp.invalid')).toMatchObject({
    status: 3,
    stderr: expect.stringContaining('its name leads to no address'),
  });
  expect(await failure()).toBeNull();

  expect(await create(`redis://127.0.0.1:${server.port}`)).toMatchObject({ status: 0 });
  // As if it had been there when it was saved.
  const { manifest } = await findBackup(store, 'latest', signal);
  await store.put(manifestOf(manifest.id), jsonContent(sealed({ ...manifest, target: 'redis://gone.invalid:6379' })), {
    signal,
  });
  // All data is in there: git doesn't offer it for a commit.
  expect(readFileSync(join(world.folder, 'redis-backups/.gitignore'), 'utf8')).toBe('*\n');
  await create('shopp.invalid');
  expect(await failure()).toBeNull();
  await create('gone.invalid');
  expect(await failure()).toMatchObject({ code: 'server/unusable', why: expect.stringContaining('gone.invalid') });

  writeFileSync(join(world.folder, 'rediscue.yaml'), 'targets: { shop: redis://declared.invalid }\n');
  await create('shop');
  expect(await failure()).toMatchObject({ why: expect.stringContaining('declared.invalid') });
  expect(await create('shpo')).toMatchObject({ status: 2, stderr: expect.stringContaining('Did you mean shop?') });
});
