import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Client, type Server, serverBinary, startServer, World } from '../../../../../testbed/index.ts';
import { startArchive } from '../../data/archive/archive.fixture.ts';
import { listBackups } from '../../data/backup/catalogue/index.ts';
import { createBackup } from '../../data/backup/create/index.ts';
import { defaultNames } from '../../data/backup/restore/data-folder.ts';
import { openStore } from '../../data/backup/stores/index.ts';
import { checkRdb } from '../../redis/rdb/index.ts';
import { crashEverywhere, doAndUndo, targetAt } from '../engine/crashes.fixture.ts';
import type { BackupSource } from '../keys/backup-source.ts';
import type { Operation } from '../plan/operation.ts';
import { describe } from './bind.ts';
import { readSnapshotStep } from './read-snapshot.ts';
import { restoreFolder } from './restore-folder.ts';
import { restoreKeysStep } from './restore-keys.ts';
import { restoreServer } from './restore-server.ts';

let world: World;
let server: Server;
let client: Client;
let source: BackupSource;
const saved = { 'cart:1': 'then', 'cart:2': 'then', other: 'then' };
const present = { 'cart:1': 'now', 'cart:3': 'now', other: 'now' };
/** One step has two lines in the journal. */
const kills = 8;

beforeAll(async () => {
  world = new World();
  server = await startServer(world);
  client = await server.client();
  await client.call('MSET', ...Object.entries(saved).flat());
  const store = join(world.folder, 'backups');
  const { id } = await createBackup({
    target: target(),
    store: await openStore(store, {}),
    encrypt: null,
    incident: false,
    onProgress: () => undefined,
    signal: new AbortController().signal,
  });
  source = { store, id, identityFiles: [], passphraseFile: null, isEncrypted: false, isRebuilt: false, point: null };
});
afterAll(async () => {
  client.close();
  await world.end();
});

const target = () => targetAt(`redis://127.0.0.1:${server.port}`);
const safety = () => ({ program: serverBinary, scratch: world.folder });

async function data(): Promise<Record<string, string>> {
  const keys = ((await client.call('KEYS', '*')) as Buffer[]).map(String).toSorted();
  return Object.fromEntries(await Promise.all(keys.map(async (key) => [key, String(await client.call('GET', key))])));
}

/** Kills a restore to the running server everywhere. */
const restored = (operation: () => Operation, before: Record<string, string>, after: Record<string, string>) =>
  crashEverywhere(
    async () => {
      await client.call('FLUSHALL');
      if (Object.keys(before).length > 0) await client.call('MSET', ...Object.entries(before).flat());
      return { target: target(), operations: [operation()] };
    },
    async () => expect(await data()).toEqual(after),
    async () => expect(await data()).toEqual(before),
  );

test('a server has the backup or its old data again, after any kill', async () => {
  const operation = (isEmpty: boolean) => () =>
    restoreServer({
      acceptsLosses: false,
      source,
      name: target().fact.name,
      keys: 3,
      present: 3,
      isEmpty,
      safety: isEmpty ? null : safety(),
    });
  expect(await restored(operation(false), present, saved)).toBe(kills);
  expect(await restored(operation(true), {}, saved)).toBe(kills);
});

test('data that came after the plan for an empty server is not replaced', async () => {
  await client.call('FLUSHALL');
  const plan = restoreServer({
    acceptsLosses: false,
    source,
    name: target().fact.name,
    keys: 3,
    present: 0,
    isEmpty: true,
    safety: null,
  });
  await client.call('SET', 'order:1', 'new');
  const attempt = doAndUndo(
    { target: target(), operations: [plan] },
    async () => undefined,
    async () => undefined,
  );
  await expect(attempt).rejects.toThrow('was empty, and has data now');
  expect(await data()).toEqual({ 'order:1': 'new' });
});

test('some keys come back, and go again', async () => {
  const operation = (overwrite: boolean) => () =>
    restoreKeysStep({
      source,
      name: target().fact.name,
      patterns: ['cart:*'],
      databases: [],
      prefix: null,
      into: null,
      overwrite,
      keys: 2,
      found: [0],
      safety: overwrite ? safety() : null,
    });
  expect(await restored(operation(false), present, { ...present, 'cart:2': 'then' })).toBe(kills);
  expect(await restored(operation(true), present, { ...present, 'cart:1': 'then', 'cart:2': 'then' })).toBe(kills);
});

test('keys of a snapshot file come back, and go again', async () => {
  await client.call('FLUSHALL');
  await client.call('MSET', ...Object.entries(saved).flat());
  await client.call('SAVE');
  const file = join(world.folder, 'ignored.rdb');
  copyFileSync(join(server.folder, 'data/dump.rdb'), file);
  const copy = { ...source, isRebuilt: true };
  const begin = async () => {
    await client.call('FLUSHALL');
    await client.call('MSET', ...Object.entries(present).flat());
    const steps = [
      readSnapshotStep({ file, server: `127.0.0.1:${server.port}`, keys: 3 }),
      restoreKeysStep({
        source: copy,
        name: target().fact.name,
        patterns: [],
        databases: [],
        prefix: null,
        into: null,
        overwrite: false,
        keys: 3,
        found: [0],
        safety: null,
      }),
    ];
    return { target: target(), operations: steps };
  };
  const crashes = await crashEverywhere(
    begin,
    async () => expect(await data()).toEqual({ ...present, 'cart:2': 'then' }),
    async () => expect(await data()).toEqual(present),
  );
  expect(crashes).toBe(2 * kills);
});

test('a data folder has the backup or its old files, after any kill', async () => {
  const folder = join(world.folder, 'data');
  const old = { 'dump.rdb': 'old', 'appendonlydir/appendonly.aof.manifest': 'old' };
  const files = () =>
    Object.fromEntries(
      readdirSync(folder, { recursive: true, withFileTypes: true })
        .filter((each) => each.isFile())
        .map(({ parentPath, name }) => [
          join(parentPath, name).slice(folder.length + 1),
          createHash('sha256')
            .update(readFileSync(join(parentPath, name)))
            .digest('hex'),
        ]),
    );
  let before = {};
  const begin = async () => {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(join(folder, 'appendonlydir'), { recursive: true });
    for (const [name, text] of Object.entries(old)) writeFileSync(join(folder, name), text);
    before = files();
    return {
      target: target(),
      operations: [restoreFolder({ source, folder, names: defaultNames, own: null, keys: 3 })],
    };
  };
  const isRestored = async () => {
    expect(await checkRdb(join(folder, 'dump.rdb'))).toMatchObject({ state: 'ok', keys: 3 });
    expect(Object.keys(files())).toContain('users.acl');
  };
  expect(await crashEverywhere(begin, isRestored, async () => expect(files()).toEqual(before))).toBe(kills);
});

test('a server goes back to a point in time, and forth again', async () => {
  await client.call('FLUSHALL');
  const archive = await startArchive(world, server.port);
  await client.call('MSET', ...Object.entries(saved).flat());
  await archive.holds(Number(await client.info('master_repl_offset')));
  // What was written a moment before counts as before.
  await sleep(200);
  const at = new Date().toISOString();
  await sleep(200);
  await client.call('FLUSHALL');
  await client.call('MSET', ...Object.entries(present).flat());
  await archive.holds(Number(await client.info('master_repl_offset')));
  await archive.end();
  const { backups } = await listBackups(archive.store, new AbortController().signal);
  const point = { at, program: serverBinary, scratch: world.folder };
  const past = { ...source, store: archive.store.address, id: backups[0]?.manifest.id ?? '', point };
  const operation = restoreServer({
    acceptsLosses: false,
    source: past,
    name: target().fact.name,
    keys: 0,
    present: 3,
    isEmpty: false,
    safety: safety(),
  });
  const commands = describe(operation).commands.join();
  expect(commands).toContain(`--at ${at}`);
  await doAndUndo(
    { target: target(), operations: [operation] },
    async () => expect(await data()).toEqual(saved),
    async () => expect(await data()).toEqual(present),
  );
});
