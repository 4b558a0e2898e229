import { expect, test } from 'vitest';
import { isTtlAsAsked, keysNotAsAsked } from './asked-keys.ts';

const before = new Map(Object.entries({ 'cart:1': 'v3', 'order:1': 'v4' }));
const backup = new Map(Object.entries({ 'cart:1': 'v1', 'cart:2': 'v2' }));

test.each([
  ['keys delete cart:*', ['cart:1']],
  ['keys expire cart:* --in 1h', ['cart:1']],
  ['keys load products.txt', ['product:1']],
  ['backup restore latest --keys cart:*', ['cart:2']],
  ['backup restore latest --keys cart:* --overwrite', ['cart:1', 'cart:2']],
  ['run restore-backup', ['cart:1', 'cart:2', 'order:1']],
  ['config apply hz=20', []],
])('if %s does nothing, %j are wrong', (command, wrong) => {
  const scene = { command, files: { 'products.txt': 'SET product:1 new\n' } };
  expect(keysNotAsAsked(scene, before, backup, before).map(({ name }) => name)).toEqual(wrong);
});

test('a TTL is in the last fifth of the time that was asked for', () => {
  const isRight = (minutes: number) => isTtlAsAsked('keys expire a:* --in 1h', minutes * 60_000, 60_000);
  expect([1, 46, 47, 60, 61].filter(isRight)).toEqual([47, 60]);
});
