import { appendFileSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually, World } from '../../../../../testbed/index.ts';
import { bringUp } from '../bring-up.ts';
import type { NodeStatus, SentinelStatus, StackStatus } from '../contract.ts';
import { lastEvents } from '../events.ts';
import { RunningStack } from '../files/running.fixture.ts';
import { layout } from '../layout.ts';
import type { Member } from '../stack.ts';
import { readStatus } from '../status.ts';
import { answeredFailover, writeWanted } from '../wanted.ts';
import { ensureSupervisor, supervisorOf } from './ensure.ts';

const { signal } = new AbortController();
/** For conditions that last once they are true, and that search all processes or ask all servers. */
const calmly = { everyMs: 200 };
let world: World;
let running: RunningStack;

beforeAll(async () => {
  world = new World();
  running = await RunningStack.prepared(world, { profile: 'balanced' });
  await up();
});
afterAll(() => world.end());

async function up(): Promise<void> {
  writeWanted(running.folder, { state: 'up' });
  await ensureSupervisor(running.folder, signal);
  await healthy();
}

async function stopped(): Promise<void> {
  writeWanted(running.folder, { state: 'down' });
  await eventually('all is stopped', () => supervisorOf(running.folder) === null, calmly);
  expect((await status()).nodes.map(({ state }) => state)).toEqual(['ended', 'ended', 'ended']);
}

function clear(folder: string): void {
  for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true });
}

const parentOf = (pid: number): number =>
  Number(/^PPid:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]);

const status = (): Promise<StackStatus> => readStatus(running.folder, running.stack, signal);

/** Waits until the stack is healthy, and returns the primary. */
async function healthy(condition: (leader: NodeStatus) => boolean = () => true): Promise<NodeStatus> {
  return eventually(
    'the stack is healthy',
    async () => {
      const { problems, nodes, primary } = await status();
      const leader = nodes.find(({ name }) => name === primary?.name);
      if (problems.length > 0 || leader === undefined || !condition(leader))
        throw new Error(`${problems.join('; ')}, ${primary?.name} leads`);
      return leader;
    },
    calmly,
  );
}

/** A write that is acknowledged and on all replicas. */
async function write(key: string): Promise<void> {
  const { name } = await healthy();
  const client = await running.client(running.member(name));
  await client.call('SET', key, 'kept');
  expect(await client.call('WAIT', '2', '30000')).toBe(2);
  client.close();
}

async function read(key: string): Promise<string> {
  const { name } = await healthy();
  const client = await running.client(running.member(name));
  const value = String(await client.call('GET', key));
  client.close();
  return value;
}

test('a primary that is killed is replaced, and comes back as a replica; Sentinels name the new one', async () => {
  await write('killed');
  const before = await healthy();
  process.kill(before.pid as number, 'SIGKILL');
  const after = await healthy(({ name }) => name !== before.name);
  expect(await read('killed')).toBe('kept');
  for (const sentinel of running.stack.sentinels) expect(await running.primaryPort(sentinel)).toBe(after.port);
});

test('a frozen primary is killed before another node replaces it', async () => {
  await write('frozen');
  const before = await healthy();
  process.kill(before.pid as number, 'SIGSTOP');
  const after = await healthy(({ name }) => name !== before.name);
  expect(await read('frozen')).toBe('kept');
  expect((await status()).nodes.find(({ name }) => name === before.name)?.pid).not.toBe(before.pid);
  expect(after.name).not.toBe(before.name);
});

test('a second primary is demoted, however it became one', async () => {
  const { nodes } = await status();
  const leader = await healthy();
  const replica = nodes.find(({ name }) => name !== leader.name) as NodeStatus;
  await running.ask(running.member(replica.name), 'REPLICAOF', 'NO', 'ONE');
  await eventually('it is reported', async () =>
    (await lastEvents(running.folder, 5)).find(({ event, member }) => event === 'demoted' && member === replica.name),
  );
  expect((await healthy()).name).toBe(leader.name);
});

test('a planned failover goes to the given node, and not to one that cannot become the primary', async () => {
  const before = await healthy();
  const successor = (await status()).nodes.find(({ name }) => name !== before.name) as NodeStatus;
  const ask = async (to: string) => {
    const request = new Date().toISOString();
    writeWanted(running.folder, { state: 'up', failover: { to, request } });
    await eventually('the wish is answered', () => answeredFailover(running.folder) === request);
  };
  await ask(successor.name);
  expect((await healthy()).name).toBe(successor.name);
  await ask(successor.name);
  expect((await lastEvents(running.folder, 1))[0]).toMatchObject({ event: 'failover-undone' });
  expect((await healthy()).name).toBe(successor.name);
});

test('members with old settings are restarted, the primary after a failover', async () => {
  await write('renewed');
  const before = await status();
  writeWanted(running.folder, { state: 'up', freshSince: new Date().toISOString() });
  const after = await healthy(({ name }) => name !== before.primary?.name);
  expect(await read('renewed')).toBe('kept');
  const { nodes, sentinels } = await status();
  const old = [...before.nodes, ...before.sentinels].map(({ pid }) => pid);
  expect(
    [...nodes, ...sentinels].filter(({ pid }) => old.includes(pid)),
    `all are new, ${after.name} leads`,
  ).toEqual([]);
});

test('a primary whose data folder is removed hands over before it is restarted', async () => {
  await write('homeless');
  const before = await healthy();
  rmSync(layout(running.folder).member(before).data, { recursive: true });
  await healthy(({ name }) => name !== before.name);
  expect(await read('homeless')).toBe('kept');
});

test('members without their files get them again, and block no others', async () => {
  await write('removed');
  const leader = await healthy();
  const [first, second] = (await status()).nodes.filter(({ name }) => name !== leader.name) as [NodeStatus, NodeStatus];
  const [, removed, killed] = (await status()).sentinels as [SentinelStatus, SentinelStatus, SentinelStatus];
  for (const member of [first, removed]) rmSync(layout(running.folder).member(member).home, { recursive: true });
  for (const { pid } of [first, removed, second, killed]) process.kill(pid as number, 'SIGKILL');
  await healthy();
  expect(await read('removed')).toBe('kept');
});

test('a supervisor that is killed is replaced, and servers do not notice', async () => {
  const before = await status();
  process.kill(before.supervisor as number, 'SIGKILL');
  await eventually('another one runs', () => ![null, before.supervisor].includes(supervisorOf(running.folder)), calmly);
  await healthy();
  expect((await status()).nodes).toEqual(
    before.nodes.map((node) => ({ ...node, lagBytes: expect.toSatisfy((lag) => lag === null || lag >= 0) })),
  );
});

test('a stack that is brought up while it is being stopped comes up', async () => {
  writeWanted(running.folder, { state: 'down' });
  await eventually('it is being stopped', async () => (await status()).sentinels.some(({ pid }) => pid === null));
  expect(await bringUp(running.folder, running.stack, { signal, timeoutMs: 60_000, mayDiffer: false })).toMatchObject({
    isUp: true,
  });
});

test("the Sentinels' choice while no supervisor ran stays the primary, even after all were stopped", async () => {
  await write('watched');
  const before = await healthy();
  const supervisor = supervisorOf(running.folder) as number;
  // Kill the guard first: it would start another one.
  for (const pid of [parentOf(supervisor), supervisor, before.pid as number]) process.kill(pid, 'SIGKILL');
  const named = () => running.primaryPort(running.member('sentinel-1'));
  const port = await eventually('the Sentinels choose another one', async () =>
    [await named()].find((each) => each !== before.port),
  );
  const client = await running.client(running.stack.nodes.find((node) => node.port === port) as Member);
  await eventually('it takes writes', async () => (await client.refusal('SET', 'alone', 'kept')) === null);
  expect(await client.call('WAIT', '1', '30000')).toBe(1);
  client.close();
  writeWanted(running.folder, { state: 'down' });
  await ensureSupervisor(running.folder, signal);
  await stopped();
  await up();
  expect(await read('alone')).toBe('kept');
});

test('an emptied node does not become the primary while others have data', async () => {
  await write('precious');
  const leader = await healthy();
  await stopped();
  clear(layout(running.folder).member(leader).data);
  await up();
  expect((await healthy()).name).not.toBe(leader.name);
  expect(await read('precious')).toBe('kept');
});

test("when the primary can't load its data, a replica with data replaces it, and not an emptied one", async () => {
  const leader = await healthy();
  await running.ask(
    running.member(leader.name),
    'EVAL',
    'for i = 1, 3000 do redis.call("SET", "many:" .. i, i) end',
    '0',
  );
  await write('whole');
  const empty = (await status()).nodes.find(({ name }) => name !== leader.name) as NodeStatus;
  await stopped();
  clear(layout(running.folder).member(empty).data);
  const { data, configuration } = layout(running.folder).member(leader);
  // It loads for a moment, in which the others start, and finds the damage at the end.
  appendFileSync(configuration, 'key-load-delay 200\n');
  for (const file of readdirSync(join(data, 'appendonlydir')))
    if (file.endsWith('.incr.aof')) appendFileSync(join(data, 'appendonlydir', file), 'damaged\r\n');
  writeWanted(running.folder, { state: 'up' });
  await ensureSupervisor(running.folder, signal);
  await eventually(
    'there is another primary',
    async () => ![undefined, leader.name].includes((await status()).primary?.name),
    calmly,
  );
  // Without its own files it copies everything from the new primary.
  clear(data);
  expect(await read('whole')).toBe('kept');
});
