import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateIdentity } from 'age-encryption';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  can,
  type Server,
  seeded,
  serverBinary,
  smallDisk,
  startObjectStore,
  startProxy,
  startServer,
  World,
} from '../../../../../testbed/index.ts';
import { parseTarget } from '../../redis/target/index.ts';
import { findServerProgram } from '../../stack/files/server-program.ts';
import { manifestOf } from './catalogue/identity.ts';
import { findBackup, listBackups } from './catalogue/index.ts';
import { createBackup } from './create/index.ts';
import { type ContentTransform, createDecryption, createEncryptionLike } from './encryption/index.ts';
import { defaultNames } from './restore/data-folder.ts';
import { restoreToFolder } from './restore/to-folder.ts';
import { type BackupStore, openStore } from './stores/index.ts';
import { verifyBackup } from './verify.ts';

const { signal } = new AbortController();
const mebibyte = 1024 * 1024;

let world: World;
/** More than all buffers together can hold. */
let server: Server;
beforeAll(async () => {
  world = new World();
  server = await startServer(world);
  const client = await server.client();
  // What is random cannot be compressed.
  for (let key = 0; key < 40; key += 1) await client.call('SET', `key:${key}`, randomBytes(mebibyte));
  client.close();
});
afterAll(() => world.end());

const save = (
  store: BackupStore,
  { port = server.port, encrypt = null as ContentTransform | null, onProgress = () => undefined as unknown } = {},
) =>
  createBackup({
    target: parseTarget(`redis://127.0.0.1:${port}`, { kind: 'argument', name: null, place: null }, {}),
    store,
    encrypt,
    incident: false,
    onProgress,
    signal,
  });
const empty = { backups: [], damaged: [] };

it('a connection that is cut leaves no backup', async () => {
  const store = await openStore(join(world.folder, 'cut'), {});
  const proxy = await startProxy(world, server.port);
  await expect(save(store, { port: proxy.port, onProgress: () => proxy.lead(null) })).rejects.toMatchObject({
    code: 'replication/cut',
  });
  expect(readdirSync(store.address)).toEqual([]);
});

it('an account that may not delete can verify a backup', async () => {
  const folder = await openStore(join(world.folder, 'no-delete'), {});
  const store = { ...folder, remove: () => Promise.reject(new Error('not allowed')) };
  const backup = { manifest: await save(store), verified: null };
  const { path: program } = await findServerProgram(serverBinary, signal);
  const request = { backup, program, scratch: world.folder, onStep: () => undefined, signal };
  expect(await verifyBackup({ ...request, readable: { store, decrypt: null } })).toMatchObject({ keys: 40 });
});

it('a bucket that fails in the middle holds no backup, and takes the next one', async () => {
  const { url, environment, disturb, requests } = await startObjectStore(world);
  const store = await openStore(url, environment);
  let parts = 0;
  disturb(({ method, url: path }, response) => {
    if (method !== 'PUT' || !path?.includes('partNumber')) return false;
    parts += 1;
    if (parts > 2)
      response.writeHead(403, { 'content-type': 'application/xml' }).end('<Error><Code>QuotaExceeded</Code></Error>');
    return parts > 2;
  });
  await expect(save(store)).rejects.toMatchObject({
    code: 'store/failed',
    message: expect.stringContaining('its quota is used up'),
  });
  expect(parts).toBeGreaterThan(2);
  disturb(null);
  expect(await listBackups(store, signal)).toEqual(empty);
  expect(await store.removeUnfinished('', new Date(Date.now() + 60_000), { signal })).toBe(0);
  expect(requests.some((request) => request.startsWith('DELETE'))).toBe(true);
  const { id } = await save(store);
  expect(await listBackups(store, signal)).toMatchObject({ backups: [{ manifest: { id } }], damaged: [] });
});

describe.runIf(can('mounts'))('a full disk', () => {
  it('holds no backup, and nothing of one', async () => {
    const disk = join(world.folder, 'small-store');
    smallDisk(world, disk, 10 * mebibyte);
    await expect(save(await openStore(disk, {}))).rejects.toMatchObject({
      code: 'store/failed',
      message: expect.stringContaining('the disk is full'),
    });
    expect(readdirSync(disk)).toEqual([]);
  });

  it('keeps the data that a restore would have replaced', async () => {
    const store = await openStore(join(world.folder, 'store'), {});
    const manifest = await save(store);
    const disk = join(world.folder, 'small-data');
    smallDisk(world, disk, 10 * mebibyte);
    writeFileSync(join(disk, 'dump.rdb'), 'earlier');
    // Of a restore that was killed: no process has that number.
    writeFileSync(join(disk, '.4194305.00000000-0000-0000-0000-000000000000.unfinished'), Buffer.alloc(mebibyte));
    const restored = restoreToFolder({ store, decrypt: null }, manifest, disk, defaultNames, signal);
    await expect(restored).rejects.toMatchObject({
      code: 'backup/not-written',
      message: expect.stringContaining('the disk is full'),
    });
    expect(readdirSync(disk)).toEqual(['dump.rdb']);
    expect(String(readFileSync(join(disk, 'dump.rdb')))).toBe('earlier');
  });
});

describe.each(['clear', 'encrypted'])('one bit that changes in a backup (%s)', (kind) => {
  it('is always found', async () => {
    const small = await startServer(world);
    await small.call('DEBUG', 'POPULATE', '50');
    const folder = join(world.folder, kind);
    const store = await openStore(folder, {});
    const keyFile = join(world.folder, `${kind}.txt`);
    writeFileSync(keyFile, `${await generateIdentity()}\n`);
    const keys = { identityFiles: [keyFile] };
    const isEncrypted = kind === 'encrypted';
    const { id, shards, extras } = await save(store, {
      port: small.port,
      encrypt: isEncrypted ? await createEncryptionLike(keys) : null,
    });
    const readable = { store, decrypt: isEncrypted ? await createDecryption(keys) : null };
    const { path: program } = await findServerProgram(serverBinary);
    const verify = async () =>
      verifyBackup({
        readable,
        backup: await findBackup(store, id, signal),
        program,
        scratch: world.folder,
        onStep: () => undefined,
        signal,
      });
    await verify();

    const random = seeded(Number(process.env.FLIP_SEED ?? 1));
    for (const name of [manifestOf(id), ...[...shards, ...extras].map(({ file }) => file)]) {
      const file = join(folder, name);
      const whole = readFileSync(file);
      for (let flip = 0; flip < Number(process.env.FLIPS ?? 8); flip += 1) {
        const changed = Buffer.from(whole);
        const at = random(whole.length);
        changed[at] = (changed[at] as number) ^ (1 << random(8));
        writeFileSync(file, changed);
        await expect(verify(), `${name}, byte ${at}`).rejects.toMatchObject({ exit: 3 });
        expect(await listBackups(store, signal), `${name}, byte ${at}`).toMatchObject({
          backups: [],
          damaged: [{ id }],
        });
        writeFileSync(file, whole);
      }
    }
    await verify();
    expect((await listBackups(store, signal)).backups).toHaveLength(1);
    await small.stop();
  });
});
