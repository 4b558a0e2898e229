import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Cluster } from 'ioredis';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually, World } from '../../../../../testbed/index.ts';
import { hasEnded } from '../../../../../testbed/replicated/index.ts';
import { askFailover } from '../ask-failover.ts';
import type { NodeStatus } from '../contract.ts';
import { RunningStack } from '../files/running.fixture.ts';
import { layout } from '../layout.ts';
import { readStatus } from '../status.ts';
import { writeWanted } from '../wanted.ts';
import { ensureSupervisor, supervisorOf } from './ensure.ts';

const { signal } = new AbortController();
let world: World;
let running: RunningStack;

beforeAll(async () => {
  world = new World();
  running = await RunningStack.prepared(world, { topology: 'cluster', profile: 'fast' });
  writeWanted(running.folder, { state: 'up' });
  await ensureSupervisor(running.folder, signal);
});
afterAll(() => world.end());

const healthy = (condition: (nodes: NodeStatus[]) => boolean = () => true): Promise<NodeStatus[]> =>
  eventually(
    'the cluster is healthy',
    async () => {
      const { problems, nodes } = await readStatus(running.folder, running.stack, signal);
      if (problems.length > 0 || !condition(nodes)) throw new Error(problems.join('; '));
      return nodes;
    },
    { everyMs: 200 },
  );

const roleOf = (nodes: readonly NodeStatus[], name: string) => nodes.find((node) => node.name === name)?.role;

/** On a busy machine, a primary that is silent for a second is replaced. So no test knows the roles in advance. */
const withRole = (nodes: readonly NodeStatus[], role: NodeStatus['role']) => nodes.filter((node) => node.role === role);

/** Keys in every shard, written by a client that follows redirects. */
async function withCluster<T>(use: (cluster: Cluster) => Promise<T>): Promise<T> {
  const { host, nodes } = running.stack;
  const login = { username: 'app', password: running.secrets.app };
  const cluster = new Cluster(
    nodes.map(({ port }) => ({ host, port })),
    { redisOptions: login, clusterRetryStrategy: () => 100 },
  );
  cluster.on('error', () => undefined);
  try {
    return await use(cluster);
  } finally {
    cluster.disconnect();
  }
}
const keys = Array.from({ length: 50 }, (_, index) => `order:${index}`);

test('a cluster is created, even if its supervisor is killed half-way, and all shards accept keys', async () => {
  process.kill(await eventually('a supervisor runs', () => supervisorOf(running.folder)), 'SIGKILL');
  const nodes = await healthy();
  expect([withRole(nodes, 'primary').length, withRole(nodes, 'replica').length]).toEqual([3, 3]);
  await withCluster((cluster) => Promise.all(keys.map((key) => cluster.set(key, 'kept'))));
});

test('a primary that is killed is replaced by its replica, and comes back as one; no key is lost', async () => {
  const before = await healthy((nodes) => nodes.every(({ role, lagBytes }) => role === 'primary' || lagBytes === 0));
  const killed = withRole(before, 'primary')[1] as NodeStatus;
  process.kill(killed.pid as number, 'SIGKILL');
  await healthy((nodes) => roleOf(nodes, killed.name) === 'replica');
  expect(await withCluster((cluster) => Promise.all(keys.map((key) => cluster.get(key))))).toEqual(
    keys.map(() => 'kept'),
  );
});

test('a node that lost its files joins again, and replaces no other', async () => {
  const [emptied] = withRole(await healthy(), 'primary') as [NodeStatus];
  rmSync(layout(running.folder).member(emptied).data, { recursive: true });
  process.kill(emptied.pid as number, 'SIGKILL');
  await healthy((nodes) => roleOf(nodes, emptied.name) === 'replica');
  expect(await withCluster((cluster) => Promise.all(keys.map((key) => cluster.get(key))))).toEqual(
    keys.map(() => 'kept'),
  );
});

test('a replica that lost its files returns to the primary without a replica', async () => {
  const before = await healthy();
  /** The ports of each primary and its replica, whichever of the two is the primary. */
  const shards = () =>
    eventually('all answer, and three are replicas', async () => {
      const followed = await Promise.all(before.map(({ name }) => running.info(running.member(name), 'master_port')));
      const all = before.flatMap(({ port }, index) => (followed[index] ? [[port, Number(followed[index])]] : []));
      return all.length === 3 ? all.map((pair) => pair.toSorted().join(' ')).toSorted() : null;
    });
  const pairs = await shards();
  // The last primary, because the first one gets the replica that can be chosen.
  const last = String(withRole(before, 'primary').at(-1)?.port);
  const shard = pairs.map((pair) => pair.split(' ')).find((ports) => ports.includes(last));
  const replica = withRole(before, 'replica').find(({ port }) => shard?.includes(String(port))) as NodeStatus;
  const { data } = layout(running.folder).member(replica);
  const others = before.filter((node) => node !== replica);
  const allSay = async (text: string) =>
    (await Promise.all(others.map(({ name }) => running.ask(running.member(name), 'CLUSTER', 'NODES')))).every(
      (table) => String(table).includes(text),
    );
  // It has just joined, and some nodes may not know it yet.
  const id = String(await running.ask(running.member(replica.name), 'CLUSTER', 'MYID'));
  await eventually('all know it', () => allSay(id));
  const supervisor = supervisorOf(running.folder) as number;
  process.kill(supervisor, 'SIGSTOP');
  process.kill(replica.pid as number, 'SIGKILL');
  await eventually('it has exited', () => hasEnded(replica.pid as number));
  for (const name of readdirSync(data)) rmSync(join(data, name), { recursive: true });
  await running.start(running.member(replica.name));
  // The old ID loses its address when the other nodes meet the new one there.
  await eventually('all have noticed', () => allSay('noaddr'));
  process.kill(supervisor, 'SIGCONT');
  await healthy();
  expect(await shards()).toEqual(pairs);
});

test('a primary that lost its data while all were stopped does not empty its replica', async () => {
  const before = await healthy((nodes) => nodes.every(({ role, lagBytes }) => role === 'primary' || lagBytes === 0));
  writeWanted(running.folder, { state: 'down' });
  await eventually(
    'all are down',
    async () =>
      (await readStatus(running.folder, running.stack, signal)).nodes.every(({ pid }) => pid === null) &&
      supervisorOf(running.folder) === null,
  );
  const emptied = before.find(({ role }) => role === 'primary') as NodeStatus;
  const { data } = layout(running.folder).member(emptied);
  for (const name of readdirSync(data)) if (name !== 'nodes.conf') rmSync(join(data, name), { recursive: true });
  writeWanted(running.folder, { state: 'up' });
  await ensureSupervisor(running.folder, signal);
  await healthy((nodes) => roleOf(nodes, emptied.name) === 'replica');
  expect(await withCluster((cluster) => Promise.all(keys.map((key) => cluster.get(key))))).toEqual(
    keys.map(() => 'kept'),
  );
});

test('a named replica takes over from its primary on request', async () => {
  // Otherwise the replica may take over by itself before the request, or lose its new role, when a node is slow.
  for (const { name } of await healthy())
    await running.ask(running.member(name), 'CONFIG', 'SET', 'cluster-replica-no-failover', 'yes');
  const [{ name }] = withRole(await healthy(), 'replica') as [NodeStatus];
  const answer = await askFailover(running.folder, name, signal);
  // Only its log says why a failover didn't happen.
  const log = readFileSync(layout(running.folder).member(running.member(name)).log, 'utf8');
  expect(answer, log.slice(-4000)).toMatchObject({ isDone: true });
  expect(await running.info(running.member(name), 'role')).toBe('master');
  await healthy();
});
