import { unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { listBackups } from '../../../data/backup/catalogue/index.ts';
import { storeBackup } from '../../../data/backup/stored.fixture.ts';
import { openStore } from '../../../data/backup/stores/index.ts';
import { listText } from './list-text.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

async function listed(width = 80): Promise<string[]> {
  const listing = await listBackups(await openStore(world.folder, {}), new AbortController().signal);
  return listText('/backups', listing, { width, unicode: true }, Date.now()).split('\n');
}

it('is a table with short IDs, the newest backup first', async () => {
  const old = storeBackup(world.folder, 20, { parts: [1000, 234] });
  const young = storeBackup(world.folder, 1.5, { parts: [7], isProven: false });
  expect(await listed()).toEqual([
    '2 backups of redis://127.0.0.1:6379 in /backups',
    '',
    '  ID      AGE      SIZE   KEYS  VERIFIED',
    `  ${young.slice(-6)}  1 day     4 B      7  no`,
    `  ${old.slice(-6)}  20 days   8 B  1,234  yes`,
    '',
  ]);
});

it('names the servers if there are several, and fits the terminal', async () => {
  const target = `sentinel://${'a-long-name.internal:26379,'.repeat(4)}last/primary`;
  storeBackup(world.folder, 400, { target, incident: true, parts: [1_234_567_890] });
  storeBackup(world.folder, 1);
  const lines = await listed();
  expect(lines[0]).toBe('2 backups in /backups');
  expect(lines[3]).toMatch(/ 127\.0\.0\.1:6379$/);
  expect(lines[4]).toMatch(/ incident {2}a-long-\S*…\S+$/);
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
});

it('says what is wrong with a damaged one', async () => {
  const id = storeBackup(world.folder, 3);
  unlinkSync(join(world.folder, id, 'shard-1.rdb.zst'));
  const lines = await listed(120);
  expect(lines).toContainEqual(expect.stringMatching(new RegExp(`^ {2}${id.slice(-6)} +3 days +damaged$`)));
  expect(lines).toContain(`  ${id.slice(-6)} is damaged: ${id}/shard-1.rdb.zst is missing`);
});

it("doesn't list a damaged backup under the name of another server", async () => {
  storeBackup(world.folder, 1);
  unlinkSync(join(world.folder, storeBackup(world.folder, 3, { target: 'redis://cache:6379' }), 'shard-1.rdb.zst'));
  const lines = await listed();
  expect(lines[0]).toBe('2 backups in /backups');
  expect(lines[4]).toMatch(/ damaged +cache:6379$/);
});

it('gives no age to a backup that is dated in the future', async () => {
  storeBackup(world.folder, -300);
  expect((await listed()).join('\n')).toMatch(/ unknown .*1 backup is dated in the future/s);
});
