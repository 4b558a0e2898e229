import { expect, test } from 'vitest';
import { eventually, World } from '../../../../../testbed/index.ts';
import { RunningStack } from '../files/running.fixture.ts';
import { layout } from '../layout.ts';
import { ClusterKeeper } from './cluster.ts';
import { awaitLastWrites } from './last-writes.ts';
import { Members } from './members.ts';

test('after the primary exits, replicas are compared by all that they have read, and not by earlier answers', async () => {
  await using world = new World();
  const running = await RunningStack.prepared(world);
  const { stack, folder, secrets } = running;
  const [primary, ...replicas] = stack.nodes.map((node) => node.name);
  const processes = new Map<string, Awaited<ReturnType<RunningStack['start']>>>();
  for (const node of stack.nodes) processes.set(node.name, await running.start(node));
  for (const node of stack.nodes.slice(1))
    await eventually(`${node.name} follows`, async () => (await running.info(node, 'master_link_status')) === 'up');

  const members = new Members(stack, layout(folder), secrets.supervisor, () => undefined);
  world.defer(() => members.all.forEach(({ talk }) => void talk.close()));
  await members.find();
  await eventually('all have answered', async () => {
    await members.check();
    return members.nodes.every(({ answer }) => answer !== null);
  });
  const said = members.nodes.map(({ answer }) => answer?.replication?.offset ?? 0);

  const client = await running.client(running.node(1));
  await eventually(
    'the primary takes writes',
    async () => (await client.refusal('SET', 'order', 'x'.repeat(100_000))) === null,
  );
  expect(await client.call('WAIT', '2', '20000')).toBe(2);
  client.close();
  processes.get(primary as string)?.kill('SIGKILL');
  // The others are not asked meanwhile, so their answers are old.
  await eventually('its end is seen', () => members.node(primary as string).check());
  await awaitLastWrites(members, primary);
  for (const name of replicas) {
    const replication = members.node(name).answer?.replication;
    expect(replication, name).toMatchObject({ role: 'replica', isLinked: false });
    expect(replication?.offset, name).toBeGreaterThan(100_000 + Math.max(...said));
  }
});

test('the same before a takeover in a cluster', async () => {
  await using world = new World();
  const running = await RunningStack.prepared(world, { topology: 'cluster' });
  const { stack, folder, secrets } = running;
  const processes = await Promise.all(stack.nodes.map((node) => running.start(node)));
  const members = new Members(stack, layout(folder), secrets.supervisor, () => undefined);
  world.defer(() => members.all.forEach(({ talk }) => void talk.close()));
  await members.find();
  const keeper = new ClusterKeeper(members);
  const client = await running.client(running.node(1));
  // This key is in the first shard.
  const write = (value: string) => client.call('SET', 'b', value);
  const replica = await eventually('the first shard has a replica with data', async () => {
    await members.check();
    await Promise.all(members.nodes.map((node) => node.askNow(1000)));
    for (const action of await keeper.decide(null)) await keeper.act(action);
    await write('x');
    return members.nodes.find(({ answer }) => {
      const said = answer?.replication;
      return said?.role === 'replica' && said.of === running.node(1).port && said.isLinked && said.offset > 1;
    });
  });
  await write('x'.repeat(100_000));
  expect(await client.call('WAIT', '1', '20000')).toBe(1);
  client.close();
  processes[0]?.kill('SIGKILL');
  await eventually('its end is seen', () => members.node(running.node(1).name).check());
  expect(await keeper.decide(null)).toMatchObject([{ do: 'take-over', node: replica.member.name }]);
  expect(replica.answer?.replication?.offset).toBeGreaterThan(100_000);
});
