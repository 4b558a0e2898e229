import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { eventually, patientSentinels, startSentinels, World } from '../../../../../testbed/index.ts';
import { parseSentinelPrimaries } from '../../redis/index.ts';
import { targetAt } from '../engine/crashes.fixture.ts';
import { openTools } from '../servers/tools.ts';
import { FailoverHold } from './hold-failover.ts';

const usualMs = 1500;

async function startGroup(world: World) {
  const { primary, replicas, sentinels, target } = await startSentinels(world, { lines: patientSentinels });
  const { folder } = world;
  const place = { project: folder, folder, environment: {}, signal: new AbortController().signal };
  const addresses = sentinels.map(({ port }) => `127.0.0.1:${port}`);
  const tools = openTools({ ...place, target: targetAt(target()), progress: () => undefined });
  const notes: string[] = [];
  return {
    primary,
    sentinels,
    successor: replicas[0]?.port,
    notes,
    args: [
      `127.0.0.1:${primary.port}`,
      { addresses, count: addresses.length, primaryName: 'mymaster' },
      notes,
      tools,
    ] as const,
    readViews: () =>
      Promise.all(sentinels.map(async (each) => parseSentinelPrimaries(await each.call('SENTINEL', 'MASTERS'))?.[0])),
    [Symbol.asyncDispose]: () => tools[Symbol.asyncDispose](),
  };
}

test.concurrent('a primary that stays dead through a long hold is replaced after it', {
  timeout: 120_000,
}, async () => {
  await using world = new World();
  await using group = await startGroup(world);
  const { primary, sentinels, successor, notes, readViews } = group;
  for (const each of sentinels) await each.call('SENTINEL', 'SET', 'mymaster', 'down-after-milliseconds', `${usualMs}`);
  {
    await using _ = await FailoverHold.begin(...group.args);
    await primary.stop('SIGKILL');
    // Sentinel promotes no replica that has been cut off for ten times its patience.
    await sleep(13 * usualMs);
    for (const view of await readViews()) expect(view).toMatchObject({ port: primary.port, downForMs: undefined });
  }
  const isReplaced = async () => (await readViews()).every((view) => view?.port === successor);
  await eventually('the replica is the primary', isReplaced, { withinMs: 45_000 });
  expect([notes, (await readViews()).map((view) => view?.downAfterMs)]).toEqual([[], [usualMs, usualMs, usualMs]]);
});

test.concurrent('the start of a dead primary lets a failover that has begun finish', async () => {
  await using world = new World();
  await using group = await startGroup(world);
  // With one candidate, the election can't end in a tie.
  await group.sentinels[0]?.call('SENTINEL', 'SET', 'mymaster', 'quorum', '1', 'down-after-milliseconds', `${usualMs}`);
  await group.primary.stop('SIGKILL');
  const isSeen = async () =>
    (await group.readViews()).some((view) => view?.downForMs || view?.port === group.successor);
  await eventually('a Sentinel sees that it is down', isSeen);
  await using _ = await FailoverHold.beginForDead(...group.args);
  expect((await group.readViews())[0]).toMatchObject({ port: group.successor, downAfterMs: usualMs });
});
