import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../eventually.ts';
import type { Scenario } from '../scenario.ts';
import { Stack } from '../stack.ts';

/** A replica's files are damaged. Then the primary returns at a new address, without a handover or a failover. */
export default (async (context) => {
  const { cluster, world, report } = context;
  const stack = await Stack.start(context);
  const writer = await stack.writer();
  const primary = await stack.primary();
  const replicas = stack.servers.filter((pod) => pod !== primary);
  const [damaged = ''] = replicas;
  const volume = await cluster.volumeOf(`data-${damaged}`, stack.name);
  for (const file of readdirSync(join(volume, 'appendonlydir')).filter((name) => name.endsWith('.base.rdb')))
    writeFileSync(join(volume, 'appendonlydir', file), 'REDIS0009 damaged');
  await stack.kubectl('delete', 'pod', damaged);
  await stack.settled();
  assert.ok(readdirSync(volume).some((name) => name.startsWith('damaged-')));
  report(`The damaged replica: writes stopped for at most ${await writer.longestGapMs()} ms.`);

  cluster.nameCacheSeconds = 10;
  world.defer(() => {
    cluster.nameCacheSeconds = 0;
  });
  for (const pod of replicas) await stack.ask(pod, ['CONFIG', 'SET', 'replica-priority', '0']);
  for (const number of [0, 1, 2])
    await stack.ask(`redis-sentinel-${number}`, ['SENTINEL', 'SET', 'primary', 'down-after-milliseconds', '600000']);
  await stack.kubectl('delete', 'pod', primary);
  const since = performance.now();
  const hasReplicas = async () => /connected_slaves:2/.test(String(await stack.ask(primary, ['INFO', 'replication'])));
  await eventually('the replicas have found the new address', hasReplicas, { withinMs: 180_000, everyMs: 500 });
  report(`The replicas found the primary's new address after ${Math.round(performance.now() - since)} ms.`);
  await stack.settled();
  await writer.longestGapMs();
  await stack.assertNothingLost();
}) satisfies Scenario;
