import { expect, test } from 'vitest';
import { parseTarget } from '../../redis/target/index.ts';
import { isForPeople } from '../history/outages.ts';
import { waitingFor } from '../incidents/waiting.ts';
import { asPrimary, asReplica, calls, MadeUpGroup } from './events.fixture.ts';
import { outageMsOf } from './story.ts';

async function sentinelGroup(downAfterMs = 5_000) {
  const group = new MadeUpGroup();
  const [primary, replica] = [group.add('10.0.0.1'), group.add('10.0.0.2', asReplica)];
  const sentinels = group.addSentinels(downAfterMs);
  primary.apps = ['web', 'bull:bWFpbA=='];
  expect(await group.run(5)).toEqual([]);
  const promote = (apps = primary.apps) => {
    replica.set({ ...asPrimary, master_replid: 'b', master_replid2: 'a' });
    replica.apps = apps;
  };
  return { group, primary, replica, sentinels, promote };
}

const closed = ({ stored }: MadeUpGroup): string[] =>
  [...stored.values()].filter((each) => isForPeople(each) && each.resolved !== null).map(({ headline }) => headline);

const died =
  'page: The primary 10.0.0.1:6379 died. 10.0.0.2:6379 took over, and writes waited 7 s. ' +
  'No replica is left: start 10.0.0.1:6379.';

test('a failover is one message, and one when the old primary is back, across a restart of the agent', async () => {
  const { group, primary, promote } = await sentinelGroup();
  primary.fault = 'refused';
  expect(await group.run(6)).toEqual([]);
  promote();
  expect(await group.run(200)).toEqual([`opened ${died}`]);
  expect(group.notices[0]?.next).toBe('start 10.0.0.1:6379');
  expect(group.desk.open.map((each) => [outageMsOf(each), waitingFor(each)])).toEqual([[6_500, []]]);
  group.restartAgent();
  expect(await group.run(100)).toEqual([]);
  // It starts empty, as a primary, and Sentinel demotes it.
  primary.restart({ db0: undefined, master_replid: 'c' });
  expect(await group.run(10)).toEqual([]);
  primary.set(asReplica);
  expect(await group.run(100)).toEqual([`resolved ${died}`]);
  expect([...group.stored.values()].filter(({ wake }) => wake !== 'log').map(outageMsOf)).toEqual([6_500]);
});

test('an agent that is killed while it stores an outage does not call it resolved after its restart', async () => {
  const group = new MadeUpGroup();
  const server = group.add('10.0.0.1');
  group.losesLaterAlerts = true;
  await group.run(3);
  server.fault = 'no-answer';
  expect(await group.run(60)).toEqual([expect.stringMatching(/^opened page/)]);
  group.restartAgent();
  expect(await group.run(60)).toEqual([]);
});

test('the message about a primary that was too busy to answer names the command', async () => {
  const { group, primary, promote } = await sentinelGroup();
  primary.fault = 'no-answer';
  group.culprit = { who: null, isWaiting: true };
  await group.run(6);
  promote();
  expect(await group.run(8)).toEqual([]);
  group.culprit = { who: 'KEYS from admin-page runs for 86 % of the time.', isWaiting: false };
  await group.run(5);
  expect(group.notices).toMatchObject([{ details: [group.culprit.who], next: expect.stringMatching(/^Stop the app/) }]);
});

test('a failover that is seen before the failure is told without a time', async () => {
  const { group, primary, promote } = await sentinelGroup(1_000);
  primary.isAsked = false;
  promote();
  await group.run(12);
  [primary.fault, primary.isAsked] = ['refused', true];
  expect(await group.run(100)).toEqual([expect.stringContaining('died. 10.0.0.2:6379 took over. No replica is left')]);
});

test('an application waits until it is on the new primary, and no longer', async () => {
  const { group, primary, replica, promote } = await sentinelGroup();
  primary.fault = 'refused';
  await group.run(6);
  promote([]);
  expect(await group.run(8)).toEqual([expect.stringContaining("web and BullMQ queue mail haven't connected to it")]);
  replica.apps = ['web'];
  await group.run(1);
  expect(group.desk.open.map((each) => [outageMsOf(each), waitingFor(each)])).toEqual([
    [14_500, ['BullMQ queue mail']],
  ]);
});

test.each([
  [['no-answer', 'no-answer'], 'stopped answering'],
  [['no-answer', 'connect-timed-out'], 'became unreachable'],
  [['no-answer', 'busy'], 'got stuck in a script'],
] as const)('after %j, the primary %s', async (faults, words) => {
  const { group, primary, promote } = await sentinelGroup();
  for (const fault of faults) {
    primary.fault = fault;
    await group.run(3);
  }
  promote();
  expect(await group.run(5)).toEqual([expect.stringContaining(`${words}. 10.0.0.2:6379 took over`)]);
});

test('paused writes are named, although the primary answers and pings its replica', async () => {
  const { group, primary, promote } = await sentinelGroup();
  primary.isWriting = false;
  primary.set({ blocked_clients: 5 });
  await group.run(3);
  primary.set({ master_repl_offset: Number(primary.info.master_repl_offset) + 14 });
  await group.run(3);
  promote();
  expect(await group.run(5)).toEqual([expect.stringMatching(/CLIENT PAUSE.*took over, and writes waited 8 s/)]);
});

test('a planned failover, and one that heals before clients notice, send nothing', async () => {
  const planned = await sentinelGroup();
  planned.primary.set({ 'cmdstat_client|pause': calls(1) });
  planned.promote();
  expect(await planned.group.run(10)).toEqual([]);
  planned.primary.set(asReplica);
  expect(await planned.group.run(60)).toEqual([]);

  const { group, primary, promote } = await sentinelGroup(1_000);
  primary.fault = 'refused';
  await group.run(2);
  promote();
  await group.run(2);
  primary.restart(asReplica);
  await group.run(60);
  expect(group.notices).toEqual([]);
  expect(closed(planned.group)).toEqual([]);
  expect(closed(group)).toEqual([
    'The primary 10.0.0.1:6379 died. 10.0.0.2:6379 took over, and writes waited 3 s. 10.0.0.1:6379 answers again.',
  ]);
});

test.each([
  ['died', 1, true],
  ['restarted', 0, true],
  ['restarted', 0, false],
])('a primary that %s, and is a replica by the next probe, leaves a closed incident', async (did, seconds, isFirst) => {
  const { group, primary, promote } = await sentinelGroup(1_000);
  primary.fault = 'refused';
  await group.run(seconds);
  primary.restart(asReplica);
  promote();
  if (!isFirst) group.servers.reverse();
  await group.run(60);
  expect(group.notices).toEqual([]);
  expect(closed(group)).toEqual([
    `The primary 10.0.0.1:6379 ${did}. 10.0.0.2:6379 took over. 10.0.0.1:6379 answers again.`,
  ]);
});

test('a slow failover is paged at once, and the same incident then says who took over', async () => {
  const { group, primary, promote } = await sentinelGroup(30_000);
  primary.fault = 'refused';
  expect(await group.run(31)).toEqual([expect.stringMatching(/^opened page/)]);
  promote();
  expect(await group.run(100)).toEqual([expect.stringMatching(/^reminder page: .* took over, and writes waited 32 s/)]);
  expect(new Set(group.notices.map(({ incident }) => incident)).size).toBe(1);
});

test('a failover that does not come is a page', async () => {
  const { group, primary } = await sentinelGroup();
  primary.fault = 'refused';
  expect(await group.run(20)).toEqual([expect.stringMatching(/^opened page: Applications can't write/)]);
  primary.restart();
  expect(await group.run(30)).toEqual([expect.stringMatching(/^resolved page/)]);
  expect([...group.stored.values()].filter(({ wake }) => wake === 'page').map(outageMsOf)).toEqual([20_000]);
});

test('when every server dies, one message names all, and starts the primary first', async () => {
  const { group, primary, replica } = await sentinelGroup();
  [primary.fault, replica.fault] = ['refused', 'refused'];
  const headline = 'page: The primary 10.0.0.1:6379 and the replica 10.0.0.2:6379 died. No server takes writes.';
  expect(await group.run(100)).toEqual([`opened ${headline}`]);
  expect(group.notices[0]?.next).toBe('start 10.0.0.1:6379 && start 10.0.0.2:6379');
  primary.restart();
  replica.restart();
  await group.run(2);
  primary.apps = ['web'];
  await group.run(100);
  expect(group.notices.filter(({ wake }) => wake !== 'log').map(({ event }) => event)).toEqual(['opened', 'resolved']);
  expect([...group.stored.values()].filter(({ wake }) => wake === 'page').map(outageMsOf)).toEqual([102_000]);
});

test('a long command is named once the primary answers again', async () => {
  const { group, primary } = await sentinelGroup();
  primary.fault = 'no-answer';
  await group.run(4);
  primary.fault = null;
  primary.set({ cmdstat_keys: calls(1, 4) });
  expect(await group.run(10)).toEqual([
    expect.stringMatching(/^opened ticket: .* was blocked by KEYS, and works again/),
  ]);
});

test('a lost replica is a ticket, and the last one a page after a minute. A quick restart is neither', async () => {
  const { group, replica } = await sentinelGroup();
  replica.fault = 'refused';
  await group.run(5);
  replica.restart();
  expect(await group.run(30)).toEqual([]);
  replica.fault = 'refused';
  const headline = 'The replica 10.0.0.2:6379 died. No replica is left: if 10.0.0.1:6379 dies, nothing replaces it.';
  expect(await group.run(200)).toEqual([`opened ticket: ${headline}`, `worse page: ${headline}`]);
  expect(group.desk.open.flatMap(waitingFor)).toEqual([]);
  replica.restart();
  expect(await group.run(100)).toEqual([`resolved page: ${headline}`]);
});

test('lost Sentinels say whether a failover is still possible', async () => {
  for (const [count, words] of [
    [1, '2 of 3 left, enough'] as const,
    [2, '1 of 3 left: if the primary dies'] as const,
  ]) {
    const { group, sentinels } = await sentinelGroup();
    for (const sentinel of sentinels.slice(0, count)) sentinel.fault = 'refused';
    expect(await group.run(100)).toEqual([expect.stringContaining(words)]);
  }
});

test('in a cluster, the replica of the same shard takes over', async () => {
  const group = new MadeUpGroup();
  const shard = (id: string, info = {}) => ({ cluster_enabled: 1, master_replid: id, ...info });
  group.add('10.0.0.3', shard('x'));
  group.add('10.0.0.4', shard('x', asReplica));
  const [primary, replica] = [group.add('10.0.0.1', shard('a')), group.add('10.0.0.2', shard('a', asReplica))];
  await group.run(3);
  primary.fault = 'refused';
  await group.run(6);
  replica.set({ ...asPrimary, master_replid: 'b', master_replid2: 'a' });
  expect(await group.run(60)).toEqual([`opened ${died}`]);
});

test('in a cluster, a shard that dies with its replica is one page, until one of them is the primary', async () => {
  const group = new MadeUpGroup();
  const shard = (id: string, info = {}) => ({ cluster_enabled: 1, master_replid: id, ...info });
  group.add('10.0.0.3', shard('x'));
  group.add('10.0.0.4', shard('x', asReplica));
  const [primary, replica] = [group.add('10.0.0.1', shard('a')), group.add('10.0.0.2', shard('a', asReplica))];
  await group.run(3);
  [primary.fault, replica.fault] = ['refused', 'refused'];
  const headline = 'The primary 10.0.0.1:6379 and the replica 10.0.0.2:6379 died. No node serves their slots.';
  expect(await group.run(60)).toEqual([`opened page: ${headline}`]);
  primary.restart();
  replica.restart();
  expect(await group.run(60)).toEqual([`resolved page: ${headline}`]);
});

test('a restart gets its own message while an earlier interruption is still open', async () => {
  const group = new MadeUpGroup();
  const server = group.add('10.0.0.1');
  await group.run(3);
  server.fault = 'no-answer';
  await group.run(3);
  server.fault = null;
  server.set({ cmdstat_keys: calls(1, 3.5) });
  expect(await group.run(8)).toEqual([expect.stringMatching(/^opened ticket: .* and works again/)]);
  server.restart();
  expect(await group.run(8)).toEqual([expect.stringMatching(/^opened ticket: .* restarted with its data/)]);
});

test('the settings that the Sentinels have for another primary do not count', async () => {
  const { group, sentinels } = await sentinelGroup();
  const setting = (master_name: string, value: number) => ({
    name: 'redis_sentinel_master_setting_ckquorum',
    labels: { master_name },
    value,
  });
  for (const { planned } of sentinels)
    planned.target = parseTarget('sentinel://10.0.1.1/shop', { kind: 'argument', name: null, place: null });
  for (const [index, each] of sentinels.entries()) {
    each.samples = [setting('other', 2), setting('shop', 3)];
    if (index === 0) each.fault = 'refused';
  }
  expect(await group.run(20)).toEqual([expect.stringContaining('2 of 3 left: if the primary dies now, nothing')]);
});

test.each([
  [60_000, 'During a drill: '],
  [-2_000, ''],
])('a failover %i ms before the end of a drill is reported', async (leftMs, words) => {
  const { group, primary, promote } = await sentinelGroup();
  const iso = (ms: number) => new Date(group.now + ms).toISOString();
  group.drills = [{ from: iso(-5_000), until: iso(leftMs), isRunning: leftMs > 0, refused: { '10.0.0.1:6379': {} } }];
  primary.fault = 'refused';
  await group.run(6);
  promote();
  expect(await group.run(20)).toEqual([`opened ${died.replace('page: ', `page: ${words}`)}`]);
});
