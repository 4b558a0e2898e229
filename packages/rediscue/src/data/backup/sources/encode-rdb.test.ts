import { expect, it } from 'vitest';
import { timeOf } from './encode-rdb.ts';

it('writes the latest expiry that a server takes', () => {
  const latest = 2n ** 63n - 1n;
  expect(timeOf(Number(latest)).readBigInt64LE()).toBe(latest);
});
