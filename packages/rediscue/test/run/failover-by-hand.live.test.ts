import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { patientSentinels, type Server, startSentinels, World } from '../../../../testbed/index.ts';
import { sentinelFailover } from '../../src/run/operations/replication/sentinel-failover.ts';
import { rediscue } from '../run.ts';

const host = '127.0.0.1';

test("a plan's commands for a failover lose no write when they are pasted", async () => {
  await using world = new World();
  const { primary, replicas, sentinels } = await startSentinels(world, { lines: patientSentinels });
  const [[replica], [first]] = [replicas as [Server], sentinels as [Server]];
  const writer = new Redis(primary.port, { retryStrategy: null }).on('error', () => undefined);
  world.defer(() => writer.disconnect());
  let acknowledged = await writer.incr('visits');
  const write = async () => {
    for (;;) acknowledged = await writer.incr('visits');
  };
  write().catch(() => undefined);
  const input = { sentinel: `${host}:${first.port}`, name: 'mymaster', from: `${host}:${primary.port}` };
  const { commands } = sentinelFailover.behaviour.describe({ ...input, isStopped: false } as never);
  await rediscue(world, [], { program: ['sh', '-ec', commands.join('\n')] });
  expect(String(await primary.call('ROLE'))).toContain(`slave,${host},${replica.port}`);
  expect(Number(await replica.call('GET', 'visits'))).toBeGreaterThanOrEqual(acknowledged);
});
