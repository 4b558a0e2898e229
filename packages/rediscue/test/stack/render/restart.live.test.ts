import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, World } from '../../../../../testbed/index.ts';
import { BareStack, type Member } from './bare.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

async function restart(member: Member): Promise<void> {
  expect(await member.stop()).toBe(0);
  await member.start();
  await member.ready();
}

test('a new stack survives a failover as soon as it is ready', async () => {
  const stack = await BareStack.render(world, {});
  const [primary, early, late] = stack.nodes as [Member, Member, Member];
  await Promise.all([primary.start(), early.start()]);
  await early.ready();
  for (const sentinel of stack.sentinels) await sentinel.start();
  for (const sentinel of stack.sentinels) await sentinel.ready();
  // The Sentinels have just asked for the replicas, and don't ask again for ten seconds.
  await late.start();
  for (const member of [...stack.nodes, ...stack.sentinels]) await member.ready();
  for (const sentinel of stack.sentinels) expect(sentinel.ask('admin', 'INFO sentinel')).toContain('slaves=2');
  await primary.crash();
  await eventually('a new primary takes writes', () => stack.primaries()[0]?.ask('app', 'SET order paid') === 'OK');
});

test('Sentinels that are down hold no replica back, and what was ready stays ready', async () => {
  const stack = await BareStack.render(world, { profile: 'patient' });
  const [primary, early, late] = stack.nodes as [Member, Member, Member];
  const [sentinel] = stack.sentinels as [Member];
  await Promise.all([primary, early, sentinel].map((member) => member.start()));
  await sentinel.ready();
  await Promise.all([late.start(), early.ready()]);
  await late.ready();
  // It stays ready while it learns of the replicas again, or clients would find no Sentinel.
  sentinel.ask('admin', 'SENTINEL RESET primary');
  expect(sentinel.probe()).toBe(true);
  expect(late.probe()).toBe(true);
});

test('TLS reaches a server that has run before', async () => {
  const stack = await (await BareStack.render(world, { topology: 'standalone' })).start();
  const [node] = stack.nodes as [Member];
  node.ask('app', 'SET order paid');
  await stack.render({ topology: 'standalone', tls: true });
  await restart(node);
  expect(node.ask('app', 'GET order')).toBe('paid');
});

test('data files with other names are carried over when the append-only log is switched on', async () => {
  const settings = (appendonly: boolean) =>
    ({ topology: 'standalone', directives: { dbfilename: 'a.rdb', appendfilename: '"a.aof"', appendonly } }) as const;
  const stack = await (await BareStack.render(world, settings(false))).start();
  const [node] = stack.nodes as [Member];
  node.ask('app', 'SET order paid');
  await stack.render(settings(true));
  await restart(node);
  expect(node.ask('app', 'GET order')).toBe('paid');
});

test("a cache doesn't return with the values of its last full copy", async () => {
  const stack = await BareStack.render(world, { cache: true, replicas: 1 });
  const [primary, replica] = stack.nodes as [Member, Member];
  await Promise.all([primary.start(), replica.start()]);
  await replica.ready();
  expect(readdirSync(replica.data)).not.toContain('dump.rdb');
});

test('a server that is told to stop while it writes its first log stops afterwards', async () => {
  const stack = await (await BareStack.render(world, { topology: 'standalone' })).start();
  const [node] = stack.nodes as [Member];
  const slowly = ['appendonly no', 'rdb-key-save-delay 1000000', 'appendonly yes'].map((each) => `CONFIG SET ${each}`);
  node.ask('admin', ['SET order paid', ...slowly].join('\n'));
  expect(await node.stop()).toBe(0);
  await node.start();
  expect(node.ask('app', 'GET order')).toBe('paid');
});

test('removed Sentinels are forgotten, also if they ran until after the restart, and the quorum changes', async () => {
  const stack = await (await BareStack.render(world, { sentinels: 5, profile: 'fast' })).start();
  const [first, second, , fourth, fifth] = stack.sentinels as [Member, Member, Member, Member, Member];
  const id = second.ask('admin', 'SENTINEL MYID');
  await stack.render({ sentinels: 3, profile: 'fast' });
  await restart(first);
  await eventually('it knows all five', () => first.ask('admin', 'INFO sentinel').includes('sentinels=5'));
  await Promise.all([fourth.stop(), fifth.stop()]);
  await restart(second);
  expect(second.ask('admin', 'SENTINEL MASTERS')).toMatch(/^num-other-sentinels\n2\nquorum\n2$/m);
  expect(second.ask('admin', 'SENTINEL MYID')).toBe(id);
  await eventually('it knows three', () => first.ask('admin', 'INFO sentinel').includes('sentinels=3'));
});

test('all passwords change while the servers restart one by one', async () => {
  const settings = { profile: 'patient' } as const;
  const stack = await (await BareStack.render(world, settings)).start();
  const users = ['app', 'admin', 'metrics', 'replication', 'sentinel'];
  const old = stack.password('app');
  const restartAll = async (members: Member[], password: string) => {
    await stack.render(settings);
    for (const member of members) {
      await restart(member);
      expect(stack.nodes.filter((node) => node.ask('app', 'SET order paid', password) === 'OK')).toHaveLength(1);
    }
  };
  await eventually('it takes writes', () => stack.nodes[0]?.ask('app', 'SET order paid') === 'OK');
  for (const user of users) renameSync(stack.path(`secrets/${user}`), stack.path(`secrets/${user}.previous`));
  await restartAll([...stack.nodes, ...stack.sentinels], old);
  for (const user of users) rmSync(stack.path(`secrets/${user}.previous`));
  const some = [stack.sentinels[0], stack.nodes[2]] as Member[];
  await restartAll(some, stack.password('app'));
  for (const member of some) expect(member.ask('app', 'PING', old)).toContain('WRONGPASS');
});

test('a replica puts damaged files aside and copies the data, but only from a primary with data', async () => {
  const stack = await BareStack.render(world, { replicas: 1 });
  const [primary, replica] = stack.nodes as [Member, Member];
  await Promise.all([primary.start(), replica.start()]);
  primary.ask('app', 'SET order paid');
  await eventually('the replica has it', () => replica.ask('app', 'GET order') === 'paid');
  const log = await replica.damage();
  primary.ask('admin', 'FLUSHALL');
  replica.spawn();
  expect(await replica.exited).toBe(1);
  await replica.says("doesn't answer as a primary with data");

  primary.ask('app', 'SET order paid');
  await replica.start();
  await eventually('it has the data', () => replica.ask('app', 'GET order') === 'paid');
  const [aside = ''] = readdirSync(replica.data).filter((name) => name.startsWith('damaged-'));
  expect(readFileSync(join(replica.data, aside, log), 'utf8')).toBe('damaged\r\n');

  // Another reason to fail is no damage.
  await replica.stop();
  writeFileSync(stack.path('server/redis.conf'), 'no-such-setting 1\n', { flag: 'a' });
  replica.spawn();
  expect(await replica.exited).toBe(1);
  expect(readdirSync(replica.data).filter((name) => name.startsWith('damaged-'))).toEqual([aside]);
});

test('in a cluster, a primary hands over before it stops, and copies damaged data again', async () => {
  const stack = await BareStack.render(world, { topology: 'cluster', profile: 'patient' });
  await Promise.all(stack.nodes.map((node) => node.start()));
  const [primary] = stack.nodes as [Member];
  const replica = await eventually('it has a replica', () =>
    stack.nodes.find((node) =>
      new RegExp(`master_port:${primary.port}\\s+master_link_status:up`).test(node.ask('admin', 'INFO')),
    ),
  );
  // The key is in the first third of the slots.
  await eventually('it takes writes', () => primary.ask('app', 'SET b paid') === 'OK');
  const id = replica.ask('admin', 'CLUSTER MYID');
  await eventually('those who vote know the replica', () =>
    stack.nodes.every((node) => new RegExp(`^${id} .*slave `, 'm').test(node.ask('admin', 'CLUSTER NODES'))),
  );
  await primary.damage();
  await primary.says(`${replica.address} is the primary now.`);
  expect(replica.ask('app', 'GET b')).toBe('paid');
  await primary.start();
  await eventually('it has the data', () => primary.ask('admin', 'DBSIZE') === '1');
  await primary.says('The data files are damaged, and are now in');
});
