import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { newestCopies, recopyBytes } from './newest-copies.ts';

test('only the newest copy of each key is restored, wherever it lies in a long file', async () => {
  const value = Buffer.alloc(recopyBytes / 8 + 100_000);
  const keys = Array.from({ length: 20 }, (_, id) => `key:${id}`);
  const records = keys.flatMap((key) => ['1', '2', '3'].map((version) => ['RESTORE', key, version, value]));
  const restored: string[] = [];
  for await (const [, key, version] of newestCopies(Readable.from(records))) restored.push(`${key} ${version}`);
  expect(restored).toEqual(keys.map((key) => `${key} 3`));
});
