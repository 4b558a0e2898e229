import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { World } from '../../../../../../../testbed/index.ts';
import type { Endpoint } from '../../../../redis/target/types.ts';
import { expectedBy } from './expected.ts';
import { type CandidateConf, ranFromProject, readConfs } from './find-conf.ts';

const world = new World();
afterAll(() => world.end());

function savedAt(seconds: number, foundBy: CandidateConf['foundBy']): Promise<CandidateConf[]> {
  const folder = join(world.folder, foundBy);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'redis.conf'), 'port 6379\n');
  writeFileSync(join(folder, 'dump.rdb'), '');
  utimesSync(join(folder, 'dump.rdb'), seconds, seconds);
  return readConfs([join(folder, 'redis.conf')], foundBy, () => false);
}

test.each([
  [3000, true],
  [2000, false],
  [1000, false],
])("the package's server saved at 2000, and the project's at %i", async (seconds, isProjects) => {
  const confs = [...(await savedAt(seconds, 'project')), ...(await savedAt(2000, 'common-place'))];
  expect(await ranFromProject(confs, world.folder)).toBe(isProjects);
});

test("a unit with another configuration doesn't start the server of the usual port", async () => {
  const unit = join(world.folder, 'redis-server.service');
  writeFileSync(unit, '[Service]\nExecStart=/usr/bin/redis-server other.conf\nPIDFile=/run/redis-server.pid\n');
  const sources = { confs: [], procfiles: [], units: [unit], ofMachine: null };
  expect(await expectedBy({ port: 6379, path: null } as Endpoint, sources)).toEqual([]);
});
