import { totalmem } from 'node:os';
import { afterEach, expect, test, vi } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { prepare, stackOf } from './index.ts';
import { RunningStack } from './running.fixture.ts';

afterEach(() => vi.restoreAllMocks());

const mebibyte = 1024 ** 2;

test('a stack keeps the memory that was chosen for it while the machine has about as much', async () => {
  await using world = new World();
  const limit = vi.spyOn(process, 'constrainedMemory').mockReturnValue(totalmem() / 2);
  const { folder, stack } = await RunningStack.prepared(world, { topology: 'standalone' });
  limit.mockReturnValue(totalmem() / 2 - 12 * mebibyte);
  const same = await stackOf({}, stack);
  expect(await prepare(folder, same)).toEqual([]);
  limit.mockReturnValue(totalmem() / 4);
  expect((await prepare(folder, await stackOf({}, same))).map(({ what }) => what)).toEqual(['maxmemory']);
});
