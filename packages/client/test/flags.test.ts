import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, test, vi } from 'vitest';
import { eventually, World } from '../../../testbed/index.ts';
import { flag, setFlagSource } from '../src/flags.ts';

const world = new World();
afterAll(() => world.end());
const warn = vi.fn();
beforeEach(() => {
  vi.spyOn(process, 'emitWarning').mockImplementation(warn);
});
afterEach(() => {
  setFlagSource(null);
  vi.unstubAllEnvs();
  warn.mockClear();
});

test('flags come from the environment, and have defaults', () => {
  expect([flag('REDIS_ENABLED'), flag('ENABLE_TRACING')]).toEqual([true, false]);
  vi.stubEnv('REDIS_ENABLED', 'Off');
  vi.stubEnv('ENABLE_TRACING', '1');
  expect([flag('REDIS_ENABLED'), flag('ENABLE_TRACING')]).toEqual([false, true]);
  vi.stubEnv('REDIS_ENABLED', '');
  expect(flag('REDIS_ENABLED')).toBe(true);
});

test('an invalid value is reported once, and ignored', () => {
  vi.stubEnv('REDIS_ENABLED', 'flase');
  expect([flag('REDIS_ENABLED'), flag('REDIS_ENABLED')]).toEqual([true, true]);
  expect(warn.mock.calls).toEqual([
    ['REDIS_ENABLED must be true or false, not "flase". It is ignored.', 'RediscueWarning'],
  ]);
});

test('a function decides each time; when it fails, the environment does', () => {
  let on = true;
  setFlagSource((name) => (name === 'ENABLE_CACHE_LAYER' ? on : undefined));
  expect(flag('ENABLE_CACHE_LAYER')).toBe(true);
  on = false;
  expect([flag('ENABLE_CACHE_LAYER'), flag('REDIS_ENABLED')]).toEqual([false, true]);
  setFlagSource(() => {
    throw new Error('the flag service is down');
  });
  expect(flag('ENABLE_CACHE_LAYER')).toBe(true);
});

test.each([
  ['.env', 'ENABLE_CACHE_LAYER="false" # for now\n', 'ENABLE_CACHE_LAYER=true\n'],
  ['bom.env', '\ufeffENABLE_CACHE_LAYER=false\r\n', 'ENABLE_CACHE_LAYER=true\r\n'],
  ['flags.json', '{"ENABLE_CACHE_LAYER": false}', '{"ENABLE_CACHE_LAYER": true}'],
])('%s is read again after a change', async (name, off, on) => {
  const file = join(world.folder, name);
  setFlagSource(file);
  expect(flag('ENABLE_CACHE_LAYER')).toBe(true);
  writeFileSync(file, off);
  await eventually('the flag is off', () => !flag('ENABLE_CACHE_LAYER'));
  writeFileSync(`${file}.new`, on);
  renameSync(`${file}.new`, file);
  await eventually('the flag is on', () => flag('ENABLE_CACHE_LAYER'));
  writeFileSync(file, off);
  await eventually('the flag is off', () => !flag('ENABLE_CACHE_LAYER'));
  rmSync(file);
  await eventually('the default is back', () => flag('ENABLE_CACHE_LAYER'));
});

test('a damaged file changes nothing', async () => {
  const file = join(world.folder, 'damaged.json');
  writeFileSync(file, '{"ENABLE_CACHE_LAYER": false}');
  setFlagSource(file);
  expect(flag('ENABLE_CACHE_LAYER')).toBe(false);
  writeFileSync(file, '{"ENABLE_CACHE_LAYER": tr');
  await eventually('the change is noticed', () => flag('ENABLE_CACHE_LAYER') || warn.mock.calls.length > 0);
  expect(flag('ENABLE_CACHE_LAYER')).toBe(false);
});
