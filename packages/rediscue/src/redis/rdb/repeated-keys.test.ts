import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { checkRdb } from './check-rdb.ts';
import { KeyRecord } from './key-record.ts';
import { RepeatedKeys } from './repeated-keys.ts';

const folder = mkdtempSync(join(tmpdir(), 'rediscue-repeated-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const text = (value: string) => [value.length, ...Buffer.from(value)];
const string = (key: string) => [0, ...text(key), ...text('value')];
const expiresAt = (ms: number) => {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64LE(BigInt(ms));
  return [252, ...bytes];
};
async function check(...items: number[][]) {
  const file = join(folder, 'dump.rdb');
  writeFileSync(file, Buffer.concat([Buffer.from('REDIS0010'), Buffer.from([...items.flat(), 255]), Buffer.alloc(8)]));
  return await checkRdb(file);
}

test('a snapshot that names a key twice is one that no server loads', async () => {
  expect(await check([254, 0], string('a'), string('b'), string('a'))).toMatchObject({
    state: 'damaged',
    keys: 3,
    repeatedKey: 'a',
    reason: "key 'a' in database 0 twice",
  });
});

test('the same name in another database, or of a key that has expired, is none', async () => {
  expect(await check([254, 0], string('a'), [254, 1], string('a'))).toMatchObject({ state: 'ok' });
  expect(await check([254, 0], [...expiresAt(1000), ...string('a')], string('a'))).toMatchObject({ state: 'ok' });
});

test('many different keys', () => {
  const repeated = new RepeatedKeys();
  const record = new KeyRecord();
  for (let index = 0; index < 300_000; index++) {
    record.keyBuffer = Buffer.from(`user:${index}`);
    record.keyEnd = record.keyBuffer.length;
    repeated.add(record);
  }
  expect(repeated.found).toBeNull();
  repeated.add(record);
  expect(repeated.found).toMatchObject({ key: 'user:299999', db: 0 });
});

test('similar names in other databases are no repetition', async () => {
  const keys = [...'0123456789'].map((digit) => string(`${digit}001`));
  const databases = Array.from({ length: 16 }, (_, db) => [254, db, ...keys.flat()]);
  const checked = await check(...databases);
  expect(checked).toMatchObject({ keys: 160 });
  expect(checked.state).not.toBe('damaged');
});
