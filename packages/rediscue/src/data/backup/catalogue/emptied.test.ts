import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { storeBackup } from '../stored.fixture.ts';
import { type BackupStore, openStore } from '../stores/index.ts';
import { conditionOf } from './condition.ts';
import { findFullerBackup } from './emptied.ts';
import { manifestOf } from './identity.ts';
import { findBackup } from './index.ts';

const { signal } = new AbortController();

let world: World;
let store: BackupStore;
beforeEach(async () => {
  world = new World();
  store = await openStore(world.folder, {});
});
afterEach(() => world.end());

/** The keys of each part, with the age in days. */
const keep = (ageDays: number, parts: readonly number[], more: Parameters<typeof storeBackup>[2] = {}) =>
  storeBackup(world.folder, ageDays, { ...more, parts });
const fullerThan = async (id: string) =>
  (await findFullerBackup(store, (await findBackup(store, id, signal)).manifest, signal))?.id ?? null;

it.each([
  ['empty', [0], [500], true],
  ['nearly empty', [1], [500], true],
  ['without the keys of one part', [100, 0], [100, 100], true],
  ['smaller', [100], [500], false],
  ['empty as always', [0], [0], false],
  ['with a part that was always empty', [100, 0], [100, 0], false],
])('a backup that is %s is compared with the one before', async (_, now, before, isLess) => {
  const older = keep(2, before);
  expect(await fullerThan(keep(1, now))).toBe(isLess ? older : null);
});

it(
  'finds the last full one behind many empty ones, of the same server, and none that is damaged or made for an ' +
    'incident',
  async () => {
    keep(30, [400]);
    const full = keep(20, [500]);
    for (let age = 19; age > 1; age -= 1) keep(age, [0]);
    keep(10, [700], { incident: true });
    keep(9, [700], { target: 'redis://10.0.0.7:6379' });
    writeFileSync(join(world.folder, manifestOf(keep(8, [700]))), '{"schema":');
    expect(await fullerThan(keep(1, [0]))).toBe(full);
  },
);

it('a store says which servers were emptied, until they are full again', async () => {
  const [shop, queue] = ['redis://shop:6379', 'redis://queue:6379'];
  const full = keep(3, [500], { target: shop });
  const empty = keep(2, [0], { target: shop });
  keep(3, [0], { target: queue });
  keep(1, [0], { target: queue });
  const emptied = async () => (await conditionOf(store, signal)).emptied;
  expect(await emptied()).toMatchObject([{ target: shop, id: empty, full: { id: full, keys: 500 } }]);
  keep(0.5, [700], { target: shop });
  expect(await emptied()).toEqual([]);
  // What is gone or unreadable is no reason to fail.
  rmSync(join(world.folder, full), { recursive: true });
  expect(await emptied()).toEqual([]);
});

it.each([
  ['has new keys after a loss', [30, 1, 2000, 1900], false, true],
  ['is a cache', [1, 2000, 1900], true, false],
  ['had a backlog', [3, 2000, 1900, 5], false, false],
  ['has been small for more than a week', [1, 1, 1, 1, 1, 1, 1, 1, 2000, 1900], false, false],
])('whether a server counts as emptied if it %s', async (_, nights, haveTtl, isEmptied) => {
  for (const [age, keys] of nights.entries())
    keep(age, [keys], { databases: [{ database: 0, keys, expiring: haveTtl ? keys : 0, types: {} }] });
  const { emptied } = await conditionOf(store, signal);
  expect(emptied).toMatchObject(isEmptied ? [{ keys: 30, full: { keys: 2000 } }] : []);
});
