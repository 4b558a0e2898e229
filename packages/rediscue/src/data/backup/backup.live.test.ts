import { readdirSync } from 'node:fs';
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { generateIdentity } from 'age-encryption';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  eventually,
  overwrite,
  type Server,
  serverBinary,
  startCluster,
  startServer,
  World,
} from '../../../../../testbed/index.ts';
import { parseTarget } from '../../redis/target/index.ts';
import { findServerProgram } from '../../stack/files/server-program.ts';
import { findBackup, listBackups } from './catalogue/index.ts';
import { createBackup } from './create/index.ts';
import { type ContentTransform, createDecryption, createEncryptionLike } from './encryption/index.ts';
import type { Manifest } from './format/manifest.ts';
import { backupOfSnapshot } from './format/of-snapshot.ts';
import type { ReadableStore } from './format/shard-content.ts';
import { defaultNames } from './restore/data-folder.ts';
import { restoreToFolder } from './restore/to-folder.ts';
import { restoreToServer } from './restore/to-server.ts';
import { type BackupStore, openStore } from './stores/index.ts';
import { verifyBackup } from './verify.ts';

const { signal } = new AbortController();
const onProgress = () => undefined;

let world: World;
let store: BackupStore;
let readable: ReadableStore;
let program: string;
beforeAll(async () => {
  world = new World();
  store = await openStore(join(world.folder, 'store'), {});
  readable = { store, decrypt: null };
  program = (await findServerProgram(serverBinary)).path;
});
afterAll(() => world.end());

const targetOf = (text: string) => parseTarget(text, { kind: 'argument', name: null, place: null }, {});
const urlOf = ({ port }: Server) => `redis://127.0.0.1:${port}`;
const save = (url: string, encrypt: ContentTransform | null = null) =>
  createBackup({ target: targetOf(url), store, encrypt, incident: false, onProgress, signal });
const verify = async ({ id }: Manifest, decrypt: ContentTransform | null = null) =>
  verifyBackup({
    readable: { store, decrypt },
    backup: await findBackup(store, id, signal),
    program,
    scratch: world.folder,
    onStep: onProgress,
    signal,
  });

/** Keys of every type, in two databases, with binary values, TTLs, and one key that expires before it is read. */
async function fill(server: Server): Promise<void> {
  const client = await server.client();
  const binary = Buffer.from([0, 255, 10, 13, 195, 40]);
  await client.call('SET', binary, binary);
  await client.call('SET', 'long', 'abcdefgh'.repeat(40_000));
  await client.call('SET', 'short-lived', 'x', 'PX', '1');
  await client.call('SET', 'session', 'x', 'EX', '100000');
  await client.call('RPUSH', 'list', ...Array.from({ length: 600 }, (_, n) => `element ${n}`));
  await client.call('SADD', 'set', 'a', binary);
  await client.call('ZADD', 'scores', '1.5', 'a', '-inf', 'b');
  await client.call('HSET', 'hash', ...Array.from({ length: 1400 }, (_, n) => `${n}`));
  await client.call('XADD', 'stream', '1-1', 'field', binary);
  await client.call('XGROUP', 'CREATE', 'stream', 'group', '0');
  await client.call('XREADGROUP', 'GROUP', 'group', 'reader', 'STREAMS', 'stream', '>');
  await client.quietly('FUNCTION', 'LOAD', "#!lua name=lib\nredis.register_function('one', function() return 1 end)");
  await client.call('SELECT', '9');
  await client.call('SET', 'in nine', '9');
  client.close();
}

describe('one server', () => {
  let server: Server;
  let manifest: Manifest;
  beforeAll(async () => {
    server = await startServer(world);
    await fill(server);
    manifest = await save(urlOf(server));
  });

  it('is saved, proven, and listed', async () => {
    expect(manifest).toMatchObject({
      server: { version: expect.stringMatching(/^\d/) },
      shards: [{ source: { role: 'primary' }, slots: null }],
    });
    expect(manifest.shards[0]?.databases.map(({ database }) => database)).toEqual([0, 9]);
    expect((await findBackup(store, 'latest', signal)).verified).toBeNull();
    await verify(manifest);
    expect(
      (await listBackups(store, signal)).backups.find((each) => each.manifest.id === manifest.id)?.verified,
    ).toMatchObject({ keys: manifest.shards[0]?.keys });
    // Neither a scratch server nor its folder stays.
    expect(readdirSync(world.folder).filter((name) => name.startsWith('rediscue-'))).toEqual([]);
  });

  it.each(['no', 'yes'])('starts again from its folder (appendonly %s)', async (appendonly) => {
    const other = await startServer(world, { config: { appendonly } });
    await other.call('SET', 'earlier', 'kept aside');
    const folder = join(other.folder, 'data');
    await expect(restoreToFolder(readable, manifest, folder, defaultNames, signal)).rejects.toMatchObject({
      code: 'backup/folder-in-use',
    });
    await other.stop();
    if (appendonly === 'no') await writeFile(join(folder, 'dump.rdb'), 'earlier');
    const [restored] = await restoreToFolder(readable, manifest, folder, defaultNames, signal);
    expect(restored).toMatchObject({ aside: expect.stringContaining('before-restore') });
    expect(await readdir(restored?.aside ?? '')).not.toEqual([]);
    await other.start();
    const client = await other.client();
    await eventually('it has loaded', async () => (await client.info('loading')) === '0');
    expect(await client.call('HLEN', 'hash')).toBe(700);
    expect(await client.call('EXISTS', 'earlier', 'short-lived')).toBe(0);
    await client.call('SELECT', '9');
    expect(String(await client.call('GET', 'in nine'))).toBe('9');
    client.close();
    await other.stop();
  });

  it.each([9, 99])(
    'is loaded by a server with an append-only file, even if its configuration is unknown (RDB version %i)',
    async (rdbVersion) => {
      const other = await startServer(world);
      await other.stop();
      const shards = manifest.shards.map((shard) => ({ ...shard, rdbVersion }));
      await restoreToFolder(readable, { ...manifest, shards }, join(other.folder, 'data'), defaultNames, signal);
      const after = await other.rewritten({ appendonly: 'yes' });
      const client = await after.client();
      await eventually('it has loaded', async () => (await client.info('loading')) === '0');
      expect(await client.call('HLEN', 'hash')).toBe(700);
      client.close();
      await after.stop();
    },
  );

  it('replaces nothing under a server that was started again meanwhile', async () => {
    const other = await startServer(world);
    const folder = join(other.folder, 'data');
    await other.stop();
    async function* get(...what: Parameters<BackupStore['get']>) {
      await other.start();
      yield* store.get(...what);
    }
    const slow: ReadableStore = { store: Object.assign(Object.create(store), { get }), decrypt: null };
    await expect(restoreToFolder(slow, manifest, folder, defaultNames, signal)).rejects.toMatchObject({
      code: 'backup/folder-in-use',
    });
    expect(await readdir(folder)).toEqual([]);
    await other.stop();
  });

  it('takes the place of what a running server holds', async () => {
    const other = await startServer(world);
    await other.call('SET', 'earlier', 'x');
    await restoreToServer({
      readable,
      manifest,
      target: targetOf(`${urlOf(other)}/3`),
      keptAs: null,
      onProgress,
      signal,
    });
    expect(await other.call('EXISTS', 'earlier')).toBe(0);
    // Not in its only thread: Sentinels take a primary for dead that frees millions of keys there.
    expect(String(await other.call('INFO', 'memory'))).toMatch(/lazyfreed_objects:[1-9]/);
    expect(Number(await other.call('TTL', 'session'))).toBeGreaterThan(90_000);
    await other.stop();
  });

  it('empties no server that does not take it', async () => {
    const other = await startServer(world, { config: { 'proto-max-bulk-len': '1mb' } });
    await other.call('SET', 'earlier', 'x');
    const restore = (its: Manifest) =>
      restoreToServer({ readable, manifest: its, target: targetOf(urlOf(other)), keptAs: null, onProgress, signal });
    // Valkey 9.2: hash `p`, with the field `f` under the path `a`.
    const newer = Buffer.from([23, 1, 0x70, 1, 1, 0x61, 1, 1, 0x66, 1, 0x76, 255, 0, 0, 0, 0, 0, 0, 0, 0]);
    const file = join(world.folder, 'newer.rdb');
    await writeFile(file, Buffer.concat([Buffer.from('VALKEY081'), newer]));
    await expect(restore(await backupOfSnapshot(file, 'newer', store, signal))).rejects.toMatchObject({
      code: 'backup/not-taken',
      message: expect.stringContaining('need a newer Valkey'),
    });
    await server.call('SETRANGE', 'large', '2000000', 'x');
    await server.call('CONFIG', 'SET', 'rdbcompression', 'no');
    await expect(restore(await save(urlOf(server)))).rejects.toMatchObject({
      code: 'backup/not-taken',
      message: expect.stringContaining('proto-max-bulk-len'),
    });
    await server.call('DEL', 'large');
    expect(await other.call('DBSIZE')).toBe(1);
    await other.stop();
  });

  it('can only be read with the key', async () => {
    const keyFile = join(world.folder, 'key.txt');
    await writeFile(keyFile, `# a comment\n${await generateIdentity()}\n`);
    const keys = { identityFiles: [keyFile] };
    const encrypted = await save(urlOf(server), await createEncryptionLike(keys));
    await expect(verify(encrypted)).rejects.toMatchObject({ code: 'encryption/no-key' });
    await verify(encrypted, await createDecryption(keys));
  });

  it('is not restored where a bit has changed', async () => {
    const damaged = await save(urlOf(server));
    const [shard] = damaged.shards;
    overwrite(
      join(world.folder, 'store', shard?.file ?? ''),
      Math.floor((shard?.bytes ?? 0) / 2),
      Buffer.from([0x55, 0xaa]),
    );
    const folder = join(world.folder, 'untouched');
    await mkdir(folder);
    await expect(verify(damaged)).rejects.toMatchObject({ code: 'backup/unreadable' });
    await expect(restoreToFolder(readable, damaged, folder, defaultNames, signal)).rejects.toMatchObject({
      code: 'backup/unreadable',
    });
    expect(await readdir(folder)).toEqual([]);
    const other = await startServer(world);
    await other.call('SET', 'earlier', 'x');
    await expect(
      restoreToServer({
        readable,
        manifest: damaged,
        target: targetOf(urlOf(other)),
        keptAs: null,
        onProgress,
        signal,
      }),
    ).rejects.toMatchObject({
      code: 'backup/unreadable',
    });
    expect(await other.call('EXISTS', 'earlier')).toBe(1);
    await other.stop();
    await rm(join(world.folder, 'store', damaged.id), { recursive: true });
  });
});

it('a cluster is saved whole, and restored to one of another shape', async () => {
  const { nodes, target } = await startCluster(world, { primaries: 3 });
  const clients = await Promise.all(nodes.map((node) => node.client()));
  for (let n = 0; n < 300; n += 1) for (const client of clients) await client.quietly('SET', `key:${n}`, String(n));
  const manifest = await save(target);
  expect(manifest.shards.map(({ slots }) => slots?.length)).toEqual([1, 1, 1]);
  expect(manifest.shards.reduce((keys, shard) => keys + shard.keys, 0)).toBe(300);
  await verify(manifest);
  const single = await startServer(world);
  await restoreToServer({ readable, manifest, target: targetOf(urlOf(single)), keptAs: null, onProgress, signal });
  expect(await single.call('DBSIZE')).toBe(300);
  const back = await save(urlOf(single));
  await restoreToServer({ readable, manifest: back, target: targetOf(target), keptAs: null, onProgress, signal });
  const sizes = await Promise.all(clients.map((client) => client.call('DBSIZE')));
  expect(sizes.toSorted()).toEqual(manifest.shards.map(({ keys }) => keys).toSorted());
  for (const client of clients) client.close();
});
