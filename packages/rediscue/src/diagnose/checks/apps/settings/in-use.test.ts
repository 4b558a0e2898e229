import { expect, test } from 'vitest';
import { settingsByValue } from '../../../sources/files/by-value/settings.ts';
import type { Value } from '../../../sources/files/by-value/values.ts';
import { settingsInUse } from './in-use.ts';

const setting = (source: Value['source'], name: string, value = 'redis://cache:6380') =>
  settingsByValue<Value>([{ name, value, source, places: [{ file: 'app.ini', line: 1 }] }], {
    logged: [],
    hosts: [],
    ports: [],
  });
const names = (...args: Parameters<typeof settingsInUse>) => settingsInUse(...args).map(({ of }) => of.name);

test.each([
  ['was written at the start', 300, 'redis://cache:6380', ['STORE']],
  ['is older than the start', -300, 'redis://cache:6380', ['STORE', 'store']],
  ['was edited later', 600_000, 'redis://cache:6380', ['STORE', 'store']],
  ['has an address of its own', 300, 'redis://cache:6381', ['STORE', 'store']],
])('beside a variable, a file that %s', (_, ms, url, expected) => {
  expect(names([...setting('variable', 'STORE'), ...setting('file', 'store', url)], [], () => ms)).toEqual(expected);
});

test("a variable that the code doesn't read only counts if nothing else has an address", () => {
  const unused = setting('variable', 'REDIS_URL');
  expect(names([...unused, ...setting('variable', 'STORE')], ['REDIS_URL'], () => 0)).toEqual(['STORE']);
  expect(names(unused, ['REDIS_URL'], () => 0)).toEqual(['REDIS_URL']);
});
