import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import {
  eventually,
  freePort,
  type Server,
  startCluster,
  startServer,
  World,
} from '../../../../../../testbed/index.ts';
import { listBackups } from '../../backup/catalogue/index.ts';
import { contentsOf, restored, startArchive } from '../archive.fixture.ts';
import { readSegment, segmentsOf } from '../format/segment.ts';
import { listTimelines, type Timeline } from '../format/timeline.ts';
import { archivedSpan, planReplay } from '../restore.ts';

const never = new AbortController().signal;

it('follows a shard that joins a cluster, and restores no time at which it was not followed yet', {
  timeout: 180_000,
}, async () => {
  await using world = new World();
  const { nodes } = await startCluster(world, { primaries: 2 });
  const [first, second] = nodes as [(typeof nodes)[0], (typeof nodes)[0]];
  const slot = String(await first.call('CLUSTER', 'KEYSLOT', 'moves'));
  const [from, other] = Number(slot) < 8192 ? [first, second] : [second, first];
  await from.call('SET', 'moves', 'soon');
  const archive = await startArchive(world, first.port);

  const before = await contentsOf(from);
  const port = await freePort();
  const third = await startServer(world, {
    port,
    // A ping would move its offset past the one that is waited for below.
    config: { 'cluster-enabled': 'yes', 'cluster-node-timeout': '2000', 'repl-ping-replica-period': '3600' },
  });
  await eventually('the new node is known', async () => {
    await third.call('CLUSTER', 'MEET', '127.0.0.1', String(first.port));
    return (await Promise.all(nodes.map((node) => node.call('CLUSTER', 'NODES')))).every((known) =>
      String(known).includes(`127.0.0.1:${port}`),
    );
  });
  await eventually('the new node takes part', async () =>
    String(await third.call('CLUSTER', 'INFO')).includes('cluster_state:ok'),
  );
  const [id, fromId] = [String(await third.call('CLUSTER', 'MYID')), String(await from.call('CLUSTER', 'MYID'))];
  await third.call('CLUSTER', 'SETSLOT', slot, 'IMPORTING', fromId);
  await from.call('CLUSTER', 'SETSLOT', slot, 'MIGRATING', id);
  await from.call('MIGRATE', '127.0.0.1', String(port), 'moves', '0', '30000');
  const between = new Date();
  // The key has left its shard, and the new one owns no slot yet.
  const readable = { store: archive.store, decrypt: null };
  const { backups } = await listBackups(archive.store, never);
  await eventually('the latest writes are refused', () =>
    planReplay(readable, backups, { at: 'latest' }, never).then(
      () => false,
      (error: Error) => error.message.includes('shards changed'),
    ),
  );
  await third.call('ACL', 'SETUSER', 'default', '-psync');
  for (const node of [third, from, other]) await node.call('CLUSTER', 'SETSLOT', slot, 'NODE', id);
  await archive.seen('trouble');
  await third.call('ACL', 'SETUSER', 'default', '+psync');

  await archive.seen('backup', 2);
  await third.call('SET', 'moves', 'has moved');
  const { offset, contents } = await contentsOf(third);
  await eventually('the new part is stored', () =>
    archive.events.some((told) => told.event === 'stored' && told.offsets.includes(offset)),
  );
  await archive.end();
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual(contents);
  await expect(restored(world, archive.store, { at: between })).rejects.toMatchObject({ code: 'archive/not-covered' });
  const offered = await archivedSpan(readable, backups, never);
  expect(await restored(world, archive.store, { at: offered?.until ?? between })).toEqual(before.contents);
});

it('stays with its shard when the first slot has moved to another one', async () => {
  await using world = new World();
  const { nodes } = await startCluster(world, { primaries: 2 });
  const [first, second] = nodes as [(typeof nodes)[0], (typeof nodes)[0]];
  const archive = await startArchive(world, first.port);
  const id = String(await second.call('CLUSTER', 'MYID'));
  await second.call('CLUSTER', 'SETSLOT', '0', 'IMPORTING', String(await first.call('CLUSTER', 'MYID')));
  for (const node of [second, first]) await node.call('CLUSTER', 'SETSLOT', '0', 'NODE', id);
  await first.call('CLIENT', 'KILL', 'TYPE', 'replica');
  const client = await first.client();
  await client.call('SET', 'b', 'in slot 3300');
  expect(await client.call('WAIT', '1', '25000')).toBe(1);
  await archive.end();
  expect(archive.events.filter(({ event }) => event === 'following')).toHaveLength(2);
});

it('makes a new backup if a shard was removed while it was stopped', async () => {
  await using world = new World();
  const [first, second] = (await startCluster(world, { primaries: 2 })).nodes as [Server, Server];
  await (await startArchive(world, first.port)).end();
  await first.call('CLUSTER', 'FORGET', String(await second.call('CLUSTER', 'MYID')));
  await second.call('CLUSTER', 'RESET');
  await first.call('CLUSTER', 'ADDSLOTSRANGE', '8192', '16383');
  await eventually('one shard has all slots', async () => (await first.call('SET', 'a', 'in slot 15495')) === 'OK');
  const archive = await startArchive(world, first.port);
  await archive.seen('backup').finally(archive.end);
});

it('restores the time just before the history of a shard broke off', async () => {
  await using world = new World();
  const config = { 'enable-debug-command': 'yes' };
  const [first, second] = (await startCluster(world, { primaries: 2, config })).nodes as [Server, Server];
  await first.call('SET', 'b', 'in slot 3300');
  const archive = await startArchive(world, first.port);
  const { contents } = await contentsOf(first);
  const at = new Date();
  await sleep(200);
  for (const node of [first, second]) await writeAndWait(node, 'FLUSHALL');
  await first.call('DEBUG', 'CHANGE-REPL-ID');
  await first.call('CLIENT', 'KILL', 'TYPE', 'replica');
  await archive.seen('following', 3);
  await archive.seen('backup', 2);
  await archive.end();
  expect(await restored(world, archive.store, { at })).toEqual(contents);
});

it('keeps a key that has left its shard, if its arrival is not stored yet', async () => {
  await using world = new World();
  const [from, to] = (await startCluster(world, { primaries: 2 })).nodes as [Server, Server];
  await from.call('MSET', '{b}1', 'in slot 3300', '{b}2', 'too');
  const { contents } = await contentsOf(from);
  const { store, end } = await startArchive(world, from.port);
  await to.call('CLUSTER', 'SETSLOT', '3300', 'IMPORTING', String(await from.call('CLUSTER', 'MYID')));
  await from.call('CLUSTER', 'SETSLOT', '3300', 'MIGRATING', String(await to.call('CLUSTER', 'MYID')));
  for (const key of ['{b}1', '{b}2']) {
    await writeAndWait(from, 'MIGRATE', '127.0.0.1', String(to.port), key, '0', '30000');
    await writeAndWait(to, 'FUNCTION', 'FLUSH');
  }
  await end();
  const timeline = (await listTimelines(store, never)).timelines.find(({ slot }) => slot !== 0) as Timeline;
  let hasFirst = false;
  for await (const segment of segmentsOf(store, timeline.id, Date.parse(timeline.startedAt), Date.now(), never)) {
    if (hasFirst) await store.remove(segment.name, { signal: never });
    else hasFirst = (await readSegment({ store, decrypt: null }, segment, never)).bytes.includes('{b}1');
  }
  expect(await restored(world, store, { at: 'latest' })).toEqual(contents);
});

async function writeAndWait(server: Server, name: string, ...words: string[]): Promise<void> {
  const client = await server.client();
  await client.call(name, ...words);
  expect(await client.call('WAIT', '1', '25000')).toBe(1);
}
