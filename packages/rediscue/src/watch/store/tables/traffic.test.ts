import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { TrafficWindow } from '../../traffic/window.ts';
import { migrate, migrations } from '../schema.ts';
import { Database } from '../sqlite/index.ts';
import { apply } from './change.ts';
import { entries, saveEntry } from './entries.ts';
import { addTraffic, traffic } from './traffic.ts';

const windowAt = (until: number, instance = 'a:1'): TrafficWindow => ({
  instance,
  from: until - 60_000,
  until,
  calls: 1,
  micros: null,
  sampled: null,
  lines: [],
});

test('the history of an earlier release gets the table, which stays within its rows and days', async ({
  onTestFinished,
}) => {
  const folder = mkdtempSync(join(tmpdir(), 'rediscue-traffic-'));
  const database = new Database(join(folder, 'watch.db'));
  onTestFinished(() => {
    database.close();
    rmSync(folder, { recursive: true });
  });
  migrate(database, migrations.slice(0, 3));
  for (const change of saveEntry({ id: 'old', entry: 1 })) apply(database, change);
  migrate(database);
  expect(entries(database)).toEqual([{ id: 'old', entry: 1 }]);

  const add = (now: number) => {
    for (const change of addTraffic([windowAt(now), windowAt(now, 'b:1')], now, 6)) apply(database, change);
  };
  const all = { from: 0, to: Number.MAX_SAFE_INTEGER, limit: 100 };
  for (const minute of [1, 2, 3, 4, 5]) add(minute * 60_000);
  expect(traffic(database, { ...all, instance: 'a:1' })).toEqual([5, 4, 3].map((minute) => windowAt(minute * 60_000)));
  add(8 * 86_400_000);
  expect(traffic(database, all)).toHaveLength(2);
});
