import { readdirSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { backupErrors } from '../errors.ts';
import { jsonContent } from '../format/objects.ts';
import { daysAgo, storeBackup } from '../stored.fixture.ts';
import { openStore } from '../stores/index.ts';
import { conditionOf, recordFailure } from './condition.ts';
import { noteDamage, notedStores } from './damage-notes.ts';
import { damageOf, manifestOf, newId } from './identity.ts';

const { signal } = new AbortController();

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

it('a failure is the last word until a backup is made, however soon that is', async () => {
  const store = await openStore(world.folder, {});
  await recordFailure(store, backupErrors.noPrimary({ target: 'redis://127.0.0.1', why: 'nobody leads' }), signal);
  expect(await conditionOf(store, signal)).toMatchObject({ newest: null, failure: { code: 'backup/no-primary' } });
  // Ids have whole seconds: this backup seems to have begun before the failure.
  const id = newId(new Date(), false);
  await store.put(manifestOf(id), jsonContent({}), { signal });
  expect(await conditionOf(store, signal)).toMatchObject({ newest: { id }, failure: null });
});

it("a backup that is dated in the future doesn't hide the age of the others", async () => {
  const store = await openStore(world.folder, {});
  const [old, future] = [newId(daysAgo(3), false), newId(daysAgo(-300), false)];
  for (const id of [old, future]) await store.put(manifestOf(id), jsonContent({}), { signal });
  expect(await conditionOf(store, signal)).toMatchObject({ newest: { id: old } });
});

it('a new folder in the project is kept out of git, also if the first backup fails', async () => {
  const store = await openStore(join(world.folder, 'backups'), {}, world.folder);
  await recordFailure(store, backupErrors.noPrimary({ target: 'redis://127.0.0.1', why: 'none is known' }), signal);
  expect(readdirSync(store.address)).toEqual(['.gitignore', 'last-failure.json']);
});

it('a bucket with a damaged backup is noted with its endpoint', async () => {
  const address = 's3://backups/shop?endpoint=http://127.0.0.1:9000';
  const { put, list } = await openStore(world.folder, {});
  await put(damageOf(newId(new Date(), false)), jsonContent({}), { signal });
  await noteDamage({ ...(await openStore(address, {})), list }, world.folder, signal);
  expect(notedStores(world.folder)).toEqual([address]);
});

it.each([
  ['shop', 'queue', true],
  ['shop', 'shop', false],
  ['shop', 'new-address', false],
  ['typo', 'queue', false],
])('after a failure of %s and a backup of %s, the failure is reported: %s', async (failed, saved, isReported) => {
  const store = await openStore(world.folder, {});
  for (const target of ['shop', 'queue']) storeBackup(world.folder, 1, { target });
  await sleep(20);
  await recordFailure(store, backupErrors.noPrimary({ target: failed, why: 'none is known' }), signal, failed);
  storeBackup(world.folder, 0, { target: saved });
  expect((await conditionOf(store, signal)).failure !== null).toBe(isReported);
});

it("one server's backups don't hide the age of another's, unless it is retired or has another address", async () => {
  const store = await openStore(world.folder, {});
  const replicationId = 'a'.repeat(40);
  storeBackup(world.folder, 9, { target: 'retired' });
  storeBackup(world.folder, 5, { target: 'shop', replicationId });
  storeBackup(world.folder, 0, { target: 'shop-replica', replicationId });
  const id = storeBackup(world.folder, 3, { target: 'queue' });
  const servers = new Map(Object.entries({ main: 'shop', jobs: 'queue' }));
  expect((await conditionOf(store, signal, servers)).stalest).toMatchObject({ id, target: 'jobs' });
});

it('a slow store is not searched to its end for a server that has no backup', async () => {
  const store = await openStore(world.folder, {});
  for (let hours = 0; hours < 260; hours++) storeBackup(world.folder, hours / 24, { target: 'shop' });
  const id = storeBackup(world.folder, 20, { target: 'queue' });
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const get: typeof store.get = (name, options) => {
    nowMs += 20;
    return store.get(name, options);
  };
  const servers = new Map(Object.entries({ main: 'shop', jobs: 'queue', cache: 'cache' }));
  const check = () => conditionOf({ ...store, get }, signal, servers);
  expect((await check()).stalest).toBeUndefined();
  // The agent's next check goes on from there.
  expect((await check()).stalest).toMatchObject({ id });
});

it('a newest backup that was cut short is damaged, although `verify latest` skips it', async () => {
  const id = storeBackup(world.folder, 0);
  truncateSync(join(world.folder, id, 'shard-1.rdb.zst'), 1);
  expect((await conditionOf(await openStore(world.folder, {}), signal)).damaged).toMatchObject([{ id }]);
});
