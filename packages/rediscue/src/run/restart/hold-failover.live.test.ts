import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { eventually, patientSentinels, startSentinels, World } from '../../../../../testbed/index.ts';
import { parseSentinelPrimaries } from '../../redis/index.ts';
import { targetAt } from '../engine/crashes.fixture.ts';
import { openTools } from '../servers/tools.ts';
import { FailoverHold } from './hold-failover.ts';

test('a primary that stays dead through a long hold is replaced after it', { timeout: 120_000 }, async () => {
  await using world = new World();
  const { primary, replicas, sentinels, target } = await startSentinels(world, { lines: patientSentinels });
  const { folder } = world;
  const place = { project: folder, folder, environment: {}, signal: new AbortController().signal };
  await using tools = openTools({ ...place, target: targetAt(target()), progress: () => undefined });
  const readViews = () =>
    Promise.all(sentinels.map(async (each) => parseSentinelPrimaries(await each.call('SENTINEL', 'MASTERS'))?.[0]));
  const usualMs = 1500;
  for (const each of sentinels) await each.call('SENTINEL', 'SET', 'mymaster', 'down-after-milliseconds', `${usualMs}`);
  const notes: string[] = [];
  {
    await using _ = await FailoverHold.begin(await tools.server(`127.0.0.1:${primary.port}`), notes, tools);
    await primary.stop('SIGKILL');
    // Sentinel promotes no replica that has been cut off for ten times its patience.
    await sleep(13 * usualMs);
    for (const view of await readViews()) expect(view).toMatchObject({ port: primary.port, downForMs: undefined });
  }
  const isReplaced = async () => (await readViews()).every((view) => view?.port === replicas[0]?.port);
  await eventually('the replica is the primary', isReplaced, { withinMs: 45_000 });
  expect([notes, (await readViews()).map((view) => view?.downAfterMs)]).toEqual([[], [usualMs, usualMs, usualMs]]);
});
