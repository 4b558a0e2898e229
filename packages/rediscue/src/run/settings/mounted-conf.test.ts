import { chmodSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { confEdits, mountedConf } from './mounted-conf.ts';
import { withEdits } from './yaml-directives.ts';

const inside = '/conf/redis.conf';

function confIn(source: string, { command = ['redis-server', inside], mount = {}, more = {} } = {}) {
  const mounts = [{ type: 'bind', source, destination: '/conf', sourceIs: 'folder' as const, ...mount }];
  return mountedConf({ command, mounts, ...more }, inside, 'hz');
}

test.each([
  ['hz 10\n HZ 15\r\n# hz 20\n', { inFile: '15' }],
  ['dynamic-hz yes\nport 6379\n\n', { inFile: null }],
  ['', { inFile: null }],
  ['hz 10\ninclude local.conf\n', null],
])('the value of a setting in %j', async (text, value) => {
  await using world = new World();
  const file = join(realpathSync(world.folder), 'redis.conf');
  writeFileSync(file, text);
  expect(confIn(world.folder)).toEqual(value && { file, ...value });
});

test.each([
  ['an argument overrides it', { command: ['sh', '-c', `redis-server ${inside} --hz 5`] }],
  ['a variable may have options', { command: ['sh', '-c', `redis-server ${inside} $ARGS`] }],
  ['the command writes it', { command: ['sh', '-c', `envsubst <tpl >${inside}; redis-server ${inside}`] }],
  ['a script may write it at each start', { command: ['/start.sh', 'redis-server', inside] }],
  ['the image adds options', { more: { hasExtraFlags: true } }],
  ['another container has it too', { mount: { hasOtherReaders: true } }],
  ['the engine is on another machine', { mount: { sourceIs: null } }],
])('the file stays if %s', async (_, container) => {
  await using world = new World();
  writeFileSync(join(world.folder, 'redis.conf'), 'hz 10\n');
  expect(confIn(world.folder, container)).toBeNull();
});

test('a file stays if it is outside the mount, or read-only', async () => {
  await using world = new World();
  const [file, mounted] = [join(world.folder, 'redis.conf'), join(world.folder, 'conf')];
  writeFileSync(file, 'hz 10\n');
  mkdirSync(mounted);
  symlinkSync(file, join(mounted, 'redis.conf'));
  expect(confIn(mounted)).toBeNull();
  chmodSync(file, 0o444);
  expect(confIn(world.folder)).toBeNull();
});

test.each([
  ['save 900 1\nhz 5\nsave 60 9\n', 'save', '30 1 10 5', '# save 900 1\nhz 5\nsave 30 1\nsave 10 5\n'],
  ["  SLAVE-PRIORITY '5'\r\n", 'replica-priority', '7', '  replica-priority 7\r\n'],
  ['hz 5\r\nport 1', 'save', '', 'hz 5\r\nport 1\r\nsave ""'],
])('%j gets %s %s, once', (text, name, value, after) => {
  expect(withEdits(text, confEdits(text, name, value))).toBe(after);
  expect(confEdits(after, name, value)).toEqual([]);
});
