import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, type Server, startCluster, startSentinels, World } from '../../../../../../testbed/index.ts';
import { crashEverywhere, doAndUndo, targetAt } from '../../crashes.fixture.ts';
import { clusterFailover } from './cluster-failover.ts';
import { sentinelFailover } from './sentinel-failover.ts';
import { startWriting } from './writers.fixture.ts';

let world: World;
/** The roles before the run. */
let former: { from: Server; to: Server };
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const at = ({ port }: Server): string => `127.0.0.1:${port}`;
/** Sentinel disconnects all clients of a server whose role it changes. */
const isPrimary = async (server: Server): Promise<boolean> =>
  String(await eventually('it says its role', () => server.call('ROLE'))).startsWith('master');

test('Sentinel makes a replica the primary, and the old one again, after a kill and without losing a write', async () => {
  const { primary, replicas, sentinels, target } = await startSentinels(world, {
    // Otherwise they fail over by themselves when the primary is slow or paused for a second.
    lines: { 'sentinel down-after-milliseconds': 'mymaster 60000' },
  });
  const [[replica], [sentinel]] = [replicas as [Server], sentinels as [Server]];
  const input = { sentinel: at(sentinel), name: 'mymaster', from: at(primary), isStopped: false };
  const writing = await startWriting([primary, replica]);
  const trial = { target: targetAt(target()), operations: [sentinelFailover(input)] };
  await doAndUndo(trial, writing.moreArrive, writing.moreArrive);
  expect(await writing.lostAt(primary)).toBe(0);
  const crashes = await crashEverywhere(
    async () => {
      // The last time may have left the roles exchanged.
      const [from, to] = (await isPrimary(primary)) ? [primary, replica] : [replica, primary];
      former = { from, to };
      return { ...trial, operations: [sentinelFailover({ ...input, from: at(from) })] };
    },
    () => leads(former.to, former.from),
    () => leads(former.from, former.to),
    'slow',
  );
  expect(crashes).toBe(process.env.RUN_KILLS === 'all' ? 8 : 2);
});

test('the undo returns to a primary that Sentinel would never choose', async () => {
  const lines = { 'sentinel down-after-milliseconds': 'mymaster 60000' };
  const { primary, sentinels, target } = await startSentinels(world, { replicas: 2, lines });
  await primary.call('CONFIG', 'SET', 'replica-priority', '200');
  const input = { sentinel: at(sentinels[0] as Server), name: 'mymaster', from: at(primary), isStopped: false };
  await doAndUndo(
    { target: targetAt(target()), operations: [sentinelFailover(input)] },
    async () => expect(await isPrimary(primary)).toBe(false),
    async () => expect(await isPrimary(primary)).toBe(true),
  );
  expect(String(await primary.call('CONFIG', 'GET', 'replica-priority'))).toBe('replica-priority,200');
});

/** The old primary of a cluster learns from the new one that it is a replica. Until then, it takes no writes. */
const leads = async (primary: Server, replica: Server): Promise<void> => {
  await eventually('the roles are right', async () => {
    expect([await isPrimary(primary), await isPrimary(replica)]).toEqual([true, false]);
    return true;
  });
};

test('a replica takes over from its primary in a cluster, and gives the slots back, after a kill', async () => {
  const { nodes, target } = await startCluster(world, { primaries: 3, replicas: 1 });
  // Otherwise a replica takes over by itself when its primary is slow.
  for (const node of nodes) await node.call('CONFIG', 'SET', 'cluster-replica-no-failover', 'yes');
  const [primary, , , replica] = nodes as [Server, Server, Server, Server];
  const crashes = await crashEverywhere(
    async () => {
      const [from, to] = (await isPrimary(primary)) ? [primary, replica] : [replica, primary];
      former = { from, to };
      const operations = [clusterFailover({ from: at(from), to: at(to), how: 'planned' })];
      return { target: targetAt(target), operations };
    },
    () => leads(former.to, former.from),
    () => leads(former.from, former.to),
    'slow',
  );
  expect(crashes).toBe(process.env.RUN_KILLS === 'all' ? 8 : 2);
});
