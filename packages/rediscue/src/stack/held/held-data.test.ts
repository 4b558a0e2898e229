import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { layout } from '../layout.ts';
import type { NodeAnswer } from '../supervisor/questions.ts';
import type { Watch } from '../supervisor/watch.ts';
import { HeldData, lastKeyCount } from './held-data.ts';

test('the last count has the keys of all primaries, and not those of replicas', async () => {
  await using world = new World();
  const files = layout(join(world.folder, '.rediscue'));
  expect(lastKeyCount(files)).toBeNull();
  const servers = {
    'node-1': { keys: 3, serves: [[0, 8191]] },
    'node-2': { keys: 4, serves: [[8192, 16_383]] },
    'node-3': { keys: 3, serves: [] },
  };
  mkdirSync(files.folder);
  writeFileSync(files.held, JSON.stringify({ servers, losses: [] }));
  expect(lastKeyCount(files)).toBe(7);
});

test('a log of Redis 6.2 that a rewrite has made shorter is not damaged', async () => {
  await using world = new World();
  const files = layout(world.folder);
  const member = { name: 'node-1' };
  const { data } = files.member(member);
  mkdirSync(data, { recursive: true });
  const held = new HeldData(files);
  const clock = vi.spyOn(performance, 'now');
  world.defer(() => clock.mockRestore());
  for (const [index, bytes] of [1000, 100].entries()) {
    clock.mockReturnValue(index * 5000);
    writeFileSync(join(data, 'appendonly.aof'), Buffer.alloc(bytes));
    const answer = { keys: 1, serves: [[0, 16_383]], appendOnly: { bytes }, replication: { role: 'primary' } };
    await held.follow(
      [{ member, answer, process: 'running', pid: 1, startedAt: 0 } as unknown as Watch<NodeAnswer>],
      '',
    );
    await held.saved();
  }
  clock.mockRestore();
  expect(await held.isWhole(member.name)).toBe(true);
});
