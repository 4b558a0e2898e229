import { chmodSync, mkdirSync, renameSync, symlinkSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { settleDoubt } from '../../../common/command/doubt.ts';
import { storeBackup } from '../stored.fixture.ts';
import { openStore } from '../stores/index.ts';
import { conditionOf } from './condition.ts';
import { findLatestDoubt } from './doubts.ts';
import { findFullerBackup } from './emptied.ts';
import { shortIds } from './identity.ts';
import { findBackup, listBackups } from './index.ts';
import { skippedLines } from './skipped-lines.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const find = async (text: string) =>
  (await findBackup(await openStore(world.folder, {}), text, new AbortController().signal)).manifest.id;

it('finds a backup by the beginning of its ID, or of the random part', async () => {
  const [old, young] = [storeBackup(world.folder, 400), storeBackup(world.folder, 1)];
  for (const id of [old, young])
    for (const text of [id, id.slice(0, -1), id.slice(-6), id.slice(-6).toUpperCase()])
      expect(await find(text)).toBe(id);
  await expect(find('redis_backup_')).rejects.toMatchObject({
    code: 'backup/ambiguous',
    exit: 2,
    hint: expect.stringMatching(new RegExp(`: ${young.slice(-6)} \\(.* UTC\\), ${old.slice(-6)} \\(.* UTC\\)\\.$`)),
  });
  for (const text of ['', 'g', 'backup', `${old}0`])
    await expect(find(text), text).rejects.toMatchObject({ code: 'backup/unknown', exit: 2 });
});

it('reports a backup in a folder of another name as damaged', async () => {
  const id = storeBackup(world.folder, 1);
  const other = `${id.slice(0, -6)}000000`;
  renameSync(join(world.folder, id), join(world.folder, other));
  await expect(find('000000')).rejects.toMatchObject({ code: 'backup/unreadable' });
});

it('shows whole IDs where the random parts are the same', () => {
  const ids = ['redis_backup_20261101T000000Z_a1b2c3', 'redis_backup_20261102T000000Z_a1b2c3', 'redis_backup_x_d4e5f6'];
  expect([...shortIds(ids).values()]).toEqual([ids[0], ids[1], 'd4e5f6']);
});

it("says which damaged backups `latest` skips, and doesn't use another server's instead", async () => {
  const target = 'redis://cache:6379';
  const store = await openStore(world.folder, {});
  const latest = (origin: string | null) => findBackup(store, 'latest', new AbortController().signal, origin);
  const id = storeBackup(world.folder, 2, { target });
  unlinkSync(join(world.folder, id, 'shard-1.rdb.zst'));
  const refusal = { code: 'backup/unknown', message: expect.stringContaining(`${id.slice(-6)}, is damaged`) };
  await expect(latest(null)).rejects.toMatchObject(refusal);
  const other = storeBackup(world.folder, 1);
  await expect(latest(target)).rejects.toMatchObject(refusal);
  expect(await latest(null)).toMatchObject({ manifest: { id: other }, skipped: [] });
  expect(await latest('redis://new:6379')).toMatchObject({ otherServers: 1 });
  const older = storeBackup(world.folder, 3, { target });
  expect(await latest(target)).toMatchObject({ manifest: { id: older }, skipped: [{ id }] });
});

it('takes localhost for 127.0.0.1 in a store of several servers', async () => {
  const id = storeBackup(world.folder, 2, { target: 'redis://127.0.0.1:6379' });
  storeBackup(world.folder, 1, { target: 'redis://127.0.0.1:6380' });
  const store = await openStore(world.folder, {});
  const found = await findBackup(store, 'latest', new AbortController().signal, 'redis://localhost:6379');
  expect(found).toMatchObject({ manifest: { id }, otherServers: 0 });
});

async function toRestore(origin: string | null, hasPointInTime = false): Promise<string> {
  const found = await findBackup(await openStore(world.folder, {}), 'latest', new AbortController().signal, origin);
  const doubt = findLatestDoubt(found, hasPointInTime);
  if (doubt !== null) await settleDoubt(doubt, { commandOf: ({ backup }) => backup });
  return found.manifest.id;
}

it('restores the only server of a store to a new machine, and asks which if there are several', async () => {
  const replicationId = 'a'.repeat(40);
  storeBackup(world.folder, 5, { target: 'redis://localhost:7000' });
  storeBackup(world.folder, 4, { target: 'redis://node-2:7000', replicationId });
  const shop = storeBackup(world.folder, 3, { target: 'redis://127.0.0.1:7000', replicationId });
  storeBackup(world.folder, 2, { target: 'redis://new:6379', incident: true });
  for (const origin of ['redis://new:6379', null]) expect(await toRestore(origin)).toBe(shop);
  const queue = storeBackup(world.folder, 1, { target: 'redis://queue:6379' });
  for (const origin of ['redis://new:6379', null])
    await expect(toRestore(origin, true)).rejects.toMatchObject({
      code: 'backup/which-latest',
      exit: 2,
      message: expect.stringContaining('2 servers'),
      hint: expect.stringMatching(new RegExp(`queue:6379.*\\n +${queue}\\n.*:7000.*\\n +${shop}`)),
    });
  expect(await toRestore('redis://queue:6379')).toBe(queue);
  const store = await openStore(world.folder, {});
  const older = await findBackup(store, 'latest', new AbortController().signal, 'redis://node-2:7000');
  expect(skippedLines(older)).toEqual([expect.stringContaining(`name ${shop.slice(-6)} instead`)]);
  await expect(toRestore('redis://node-2:7000')).rejects.toMatchObject({ hint: expect.stringContaining(shop) });
});

it.each([
  ['is empty', [0, 0, 1000], 2],
  ['has been empty for long', [...Array<number>(10).fill(0), 1000], 10],
  ['has lost most keys', [310, 300, 1000], 2],
  ['has shrunk a little', [600, 1000], null],
  ['has been smaller for more than a week', [...Array<number>(9).fill(300), 1000], null],
  ['is full again', [1000, 0, 1000], null],
])('what `latest` may mean if the server %s', async (_, nights, fullerAge) => {
  const ids = nights.map((keys, age) =>
    storeBackup(world.folder, age, { parts: [keys], databases: [{ database: 0, keys, expiring: 0, types: {} }] }),
  );
  if (fullerAge === null) expect(await toRestore(null)).toBe(ids[0]);
  else
    await expect(toRestore(null)).rejects.toMatchObject({
      exit: 2,
      hint: expect.stringMatching(new RegExp(`${ids[fullerAge]}.*${ids[0]}`, 's')),
    });
});

it("doesn't take a backup that is dated in the future for the newest", async () => {
  storeBackup(world.folder, -299);
  const future = storeBackup(world.folder, -300);
  expect(await toRestore(null)).toBe(future);
  // A clock that is a minute ahead is no fault.
  const recent = storeBackup(world.folder, -1 / 1440);
  expect(await find('latest')).toBe(recent);
  expect(await toRestore(null, true)).toBe(recent);
  await expect(toRestore(null)).rejects.toMatchObject({
    code: 'backup/which-latest',
    hint: expect.stringContaining(future.slice(-6)),
  });
});

it("lists the other backups if one is out of reach, but doesn't take an older one for the latest", async () => {
  const [old = '', young = ''] = [2, 1].map((age) => storeBackup(world.folder, age));
  const store = await openStore(world.folder, {});
  const { signal } = new AbortController();
  const list = () => listBackups(store, signal);
  const { manifest } = await findBackup(store, young, signal);
  chmodSync(world.folder, 0o755);
  const without = async <T>(path: string, work: () => Promise<T>) => {
    const isRoot = process.getuid?.() === 0;
    chmodSync(join(world.folder, path), 0);
    if (isRoot) process.seteuid?.(65_534);
    return work().finally(() => {
      if (isRoot) process.seteuid?.(0);
      chmodSync(join(world.folder, path), 0o755);
    });
  };
  expect(await without(`${young}/verified.json`, () => find('latest'))).toBe(young);
  for (const file of ['', '/manifest.json']) {
    expect(await without(old + file, list)).toMatchObject({ backups: [{}], damaged: [{ id: old }] });
    expect(await without(old + file, () => findFullerBackup(store, manifest, signal))).toBeNull();
    expect(await without(old + file, () => conditionOf(store, signal))).toMatchObject({ newest: { id: young } });
    for (const text of ['latest', young.slice(-6)]) {
      expect(await without(old + file, () => find(text))).toBe(young);
      await expect(without(young + file, () => find(text))).rejects.toMatchObject({ code: 'store/failed' });
    }
  }
  await expect(without(young, () => conditionOf(store, signal))).rejects.toMatchObject({ code: 'store/failed' });
  mkdirSync(join(world.folder, 'private'));
  renameSync(join(world.folder, young), join(world.folder, 'private', young));
  symlinkSync(join('private', young), join(world.folder, young));
  expect(await without('private', list)).toMatchObject({ damaged: [{ id: young }] });
});

it("asks after a marked drop of keys, but not after a queue's backlog", async () => {
  const storeDays = (target: string, counts: number[]) =>
    counts.map((keys, day) => {
      const databases = [{ database: 0, keys, expiring: 0, types: {} }];
      return storeBackup(world.folder, counts.length - day, { target, parts: [keys], databases });
    });
  const queue = storeDays('redis://queue:6379', [300, 300, 700, 300, 300]);
  storeDays('redis://shop:6379', [700, 700, 700, 300, 300]);
  expect(await toRestore('redis://queue:6379')).toBe(queue.at(-1));
  await expect(toRestore('redis://shop:6379')).rejects.toMatchObject({ code: 'backup/which-latest' });
});
