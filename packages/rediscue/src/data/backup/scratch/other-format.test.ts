import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DumpReader } from '../../../redis/rdb/index.ts';
import { whyOtherDump, whyOtherSnapshot } from './other-format.ts';

const fixture = (name: string) => join(import.meta.dirname, '../../../redis/rdb/fixtures/newest', `${name}.rdb`);

test('names the server that wrote a snapshot, and those that read it', async () => {
  expect(await whyOtherSnapshot(fixture('redis-8.8'))).toBe(
    'the data is from Redis 8.8.0, and needs Redis 8.8 or newer',
  );
  expect(await whyOtherSnapshot(fixture('valkey-9.1'))).toBe(
    'the data is from Valkey 9.1.0, and needs Valkey 9.0 or newer',
  );
});

test.each([
  ['redis-8.8', 14, 'h:small', 'these hashes with field TTLs need Redis 7.4 or newer'],
  ['redis-8.8', 14, 'x', 'these values of the type stream need Redis 8.8 or newer'],
  ['valkey-9.1', 80, 'h:small', 'these hashes with field TTLs need Valkey 9.0 or newer'],
])('names the servers that store a value of %s', (name, version, wanted, expected) => {
  const reasons: string[] = [];
  new DumpReader(version, {
    wants: ({ key }) => String(key) === wanted,
    onDump: (_, dump) => reasons.push(whyOtherDump(dump)),
  }).write(readFileSync(fixture(name)));
  expect(reasons).toEqual([expected]);
});
