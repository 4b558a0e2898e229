import { mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { wholeCopyIn } from './whole-copy.ts';

test("finds the newest whole copy, and not another server's snapshot", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'copies-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const whole = readFileSync(join(import.meta.dirname, '../../../../redis/rdb/fixtures/redis-7.0.15.rdb'));
  const oldestFirst = [
    'dump.rdb.1',
    'dump.rdb.bak',
    'dump.rdb.old',
    'dump.rdb.6380.bak',
    'dump.rdb-staging',
    'dump-6380.rdb',
    'dump.rdb.6380',
    'dump.rdb',
  ];
  for (const [time, name] of oldestFirst.entries()) {
    writeFileSync(join(folder, name), name.endsWith('old') ? whole.subarray(0, 1000) : whole);
    utimesSync(join(folder, name), time, time);
  }
  expect((await wholeCopyIn(folder, 'dump.rdb', () => ({})))?.file).toBe(join(folder, 'dump.rdb.bak'));
});
