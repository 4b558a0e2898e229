import { afterAll, expect, test } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { call } from './call.ts';
import { startApi } from './json-server.fixture.ts';

const world = new World();
afterAll(() => world.end());

test('an empty answer is no empty list, and says that a change was made', async () => {
  const url = await startApi(world, '127.0.0.1', () => ({ status: 200, says: '' }));
  const request = { headers: {}, signal: AbortSignal.timeout(5000) };
  await expect(call(url, request)).rejects.toThrow('its answer is empty');
  expect(await call(url, { ...request, method: 'POST' })).toBeNull();
});
