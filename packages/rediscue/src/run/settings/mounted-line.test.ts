import { chmodSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { mountedLine } from './mounted-line.ts';

const inside = '/conf/redis.conf';

function lineIn(source: string, { command = ['redis-server', inside], mount = {} } = {}) {
  const mounts = [{ type: 'bind', source, destination: '/conf', sourceIs: 'folder' as const, ...mount }];
  return mountedLine({ command, mounts }, inside, 'hz');
}

test.each([
  ['hz 10\n HZ 15\r\n# hz 20\n', { line: 2 }],
  ['dynamic-hz yes\nport 6379\n\n', { line: 2, isNew: true }],
  ['', { line: 1, isNew: true }],
  ['hz 10\ninclude local.conf\n', null],
])('the place of a setting in %j', async (text, place) => {
  await using world = new World();
  const file = join(realpathSync(world.folder), 'redis.conf');
  writeFileSync(file, text);
  expect(lineIn(world.folder)).toEqual(place && { file, ...place });
});

test.each([
  ['an argument overrides it', { command: ['sh', '-c', `redis-server ${inside} --hz 5`] }],
  ['a script may write it at each start', { command: ['/start.sh'] }],
  ['another container has it too', { mount: { hasOtherReaders: true } }],
  ['the engine is on another machine', { mount: { sourceIs: null } }],
])('the file stays if %s', async (_, container) => {
  await using world = new World();
  writeFileSync(join(world.folder, 'redis.conf'), 'hz 10\n');
  expect(lineIn(world.folder, container)).toBeNull();
});

test('a file stays if it is outside the mount, or read-only', async () => {
  await using world = new World();
  const [file, mounted] = [join(world.folder, 'redis.conf'), join(world.folder, 'conf')];
  writeFileSync(file, 'hz 10\n');
  mkdirSync(mounted);
  symlinkSync(file, join(mounted, 'redis.conf'));
  expect(lineIn(mounted)).toBeNull();
  chmodSync(file, 0o444);
  expect(lineIn(world.folder)).toBeNull();
});
