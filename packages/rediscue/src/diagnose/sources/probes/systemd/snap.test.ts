import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../../../testbed/index.ts';
import { snapConfOf } from './snap.ts';

test("the snap's server has its configuration in the common folder, unless the snap is old", async () => {
  await using world = new World();
  const confOf = (app: string) => snapConfOf(['/usr/bin/snap', 'run', app], world.folder);
  expect(confOf('redis.server')).toBeNull();
  const file = join(world.folder, 'redis/common/etc/redis/redis.conf');
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, '');
  expect(['redis.server', 'redis.sentinel'].map(confOf)).toEqual([file, null]);
});
