import { expect, test } from 'vitest';
import { World } from '../../../../../../../testbed/index.ts';
import { startApi } from '../json-server.fixture.ts';
import { redisCloud } from './index.ts';

test('an address without the API is no account without databases', async () => {
  await using world = new World();
  const url = await startApi(world, '127.0.0.1', () => ({ status: 404, says: { error: 'Not Found' } }));
  const environment = { REDISCLOUD_URL: url, REDISCLOUD_ACCESS_KEY: 'Ak7Tz2Wq', REDISCLOUD_SECRET_KEY: 'Sk9Vx4Rm' };
  const [told, missed]: [unknown[], string[]] = [[], []];
  await redisCloud.lookUp(
    { environment, scope: {}, folder: world.folder, hosts: [], signal: AbortSignal.timeout(5000) },
    { report: (answer) => told.push(answer), miss: (what) => missed.push(what) },
  );
  expect(told).toEqual([]);
  expect(missed).toHaveLength(2);
});
