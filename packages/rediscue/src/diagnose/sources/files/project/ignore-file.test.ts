import { expect, test } from 'vitest';
import { isIgnoredBy } from './ignore-file.ts';

test.each([
  ['.env', 'api/.env', true],
  ['/.env', 'api/.env', null],
  ['.ENV', '.env', null],
  ['# .env\n\n', '.env', null],
  ['*.env\r\n!local.env\r\n', 'local.env', false],
  ['config/', 'config/redis.yml', true],
  ['config\n!config/redis.yml', 'config/redis.yml', false],
  ['.env.[ab]', '.env.a', true],
  ['[\n[z-a]\na\\\n/', 'a', null],
  ['*', '../.env', null],
])('%j says of %s: %s', (text, path, verdict) => {
  expect(isIgnoredBy(text, path)).toBe(verdict);
});

test('a line with more than three `**` matches nothing, and the other lines still count', () => {
  const path = `${'a/'.repeat(40)}.env`;
  const line = (count: number, name: string) => `${'**/a/'.repeat(count)}${name}`;
  expect(isIgnoredBy(line(3, '.env'), path)).toBe(true);
  expect(isIgnoredBy(line(4, '.env'), path)).toBeNull();
  expect(isIgnoredBy(`.env\n!${line(30, 'other')}`, path)).toBe(true);
});

test('many single stars are no burden', () => {
  expect(isIgnoredBy(`${'*a'.repeat(30)}b`, 'a'.repeat(60))).toBeNull();
});
