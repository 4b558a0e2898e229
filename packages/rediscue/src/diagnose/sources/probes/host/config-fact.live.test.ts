import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { can, smallDisk, World } from '../../../../../../../testbed/index.ts';
import { readRedisConf } from '../../files/redis-conf/index.ts';
import { configFact } from './config-fact.ts';
import { realPathIn } from './mounts.ts';

const world = new World();
afterAll(() => world.end());

test.skipIf(!can('mounts'))('a file behind a link on a read-only mount is writable', async () => {
  const closed = join(world.folder, 'closed');
  smallDisk(world, closed, 256 * 1024);
  mkdirSync(join(world.folder, 'private'));
  symlinkSync('../private', join(closed, 'state'));
  world.run('mount', ['-o', 'remount,ro', closed]);
  const file = join(closed, 'state/sentinel.conf');
  writeFileSync(file, 'port 26379\n');
  const root = `/proc/${process.pid}/root`;
  const identity = { uid: 0, gid: 0, groups: [], overrides: true };
  const fact = await configFact(
    { conf: await readRedisConf(root + file), foundBy: 'info' },
    { root, identity, pid: process.pid, startedAtMs: null, credentials: { username: null, password: null } },
  );
  expect(fact).toMatchObject({ file, writable: true });
});

test('an absolute link stays below the root of its process, and a loop ends', async () => {
  symlinkSync('/volume/redis', join(world.folder, 'data'));
  symlinkSync('loop', join(world.folder, 'loop'));
  expect(await realPathIn(world.folder, '/data/redis.conf')).toBe('/volume/redis/redis.conf');
  expect(await realPathIn(world.folder, '/loop/redis.conf')).toBe('/loop/redis.conf');
});
