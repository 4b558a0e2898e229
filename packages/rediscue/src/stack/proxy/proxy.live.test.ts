import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client, eventually, World } from '../../../../../testbed/index.ts';
import type { NodeStatus, ProxyStatus, StackStatus } from '../contract.ts';
import { RunningStack } from '../files/running.fixture.ts';
import { layout } from '../layout.ts';
import { processOf } from '../processes/find.ts';
import { readStatus } from '../status.ts';
import { ensureSupervisor } from '../supervisor/ensure.ts';
import { answeredFailover, writeWanted } from '../wanted.ts';

const { signal } = new AbortController();
let world: World;
let running: RunningStack;

beforeAll(async () => {
  world = new World();
  running = await RunningStack.prepared(world, { profile: 'balanced' });
  writeWanted(running.folder, { state: 'up' });
  await ensureSupervisor(running.folder, signal);
  await healthy();
});
afterAll(async () => {
  writeWanted(running.folder, { state: 'down' });
  await eventually('all is stopped', async () => {
    const { nodes, proxy, supervisor } = await status();
    return supervisor === null && proxy?.pid === null && nodes.every(({ pid }) => pid === null);
  });
  await world.end();
});

const status = (): Promise<StackStatus> => readStatus(running.folder, running.stack, signal);

function healthy(): Promise<StackStatus & { proxy: ProxyStatus }> {
  return eventually(
    'the stack is healthy',
    async () => {
      const found = await status();
      if (found.problems.length > 0 || found.proxy === null) throw new Error(found.problems.join('; '));
      return { ...found, proxy: found.proxy };
    },
    { everyMs: 200 },
  );
}

/** What an application does that knows nothing but REDIS_URL. */
const open = (): Promise<Client> =>
  Client.open({
    host: running.stack.host,
    port: running.stack.proxy?.port as number,
    username: 'app',
    password: running.secrets.app,
  });

const leaderOf = ({ nodes, primary }: StackStatus) => nodes.find(({ name }) => name === primary?.name) as NodeStatus;

/** Writes until `isOver`, on a new connection whenever the last one was closed. Returns each refusal. */
async function keepWriting(isOver: () => boolean, pauseMs = 0): Promise<string[]> {
  const refusals: string[] = [];
  while (!isOver()) {
    try {
      const client = await open();
      while (!isOver()) {
        const refusal = await client.refusal('INCR', 'written');
        if (refusal !== null) refusals.push(`${new Date().toISOString()} ${refusal}`);
        if (pauseMs > 0) await sleep(pauseMs);
      }
      client.close();
    } catch {
      // The connection was closed.
    }
  }
  return refusals;
}

test('a client that reconnects after the primary was killed reaches the new one, and never a replica', async () => {
  let isOver = false;
  const writing = keepWriting(() => isOver);
  // A supervisor that has just started doesn't know yet which replica could take over, and restarts the primary.
  await eventually('another node is the primary', async () => {
    const before = leaderOf(await healthy());
    process.kill(before.pid as number, 'SIGKILL');
    await eventually('it has exited', () => processOf(before.pid as number) === null);
    // No pause and no second attempt: the connection waits for the new primary.
    const client = await open();
    expect(String(((await client.call('ROLE')) as Buffer[])[0])).toBe('master');
    expect(await client.call('SET', 'after', 'works')).toBe('OK');
    client.close();
    return leaderOf(await healthy()).name !== before.name;
  });
  isOver = true;
  expect(await writing).toEqual([]);
});

test('a planned failover refuses no write', { repeats: 4 }, async () => {
  const before = leaderOf(await healthy());
  let isOver = false;
  // A write that the pause holds can't be refused. These arrive at any time.
  const writing = Promise.all(Array.from({ length: 100 }, (_, pauseMs) => keepWriting(() => isOver, pauseMs)));
  const request = new Date().toISOString();
  writeWanted(running.folder, { state: 'up', failover: { to: null, request } });
  await eventually('it is done', () => answeredFailover(running.folder) === request);
  expect(leaderOf(await healthy()).name).not.toBe(before.name);
  isOver = true;
  expect((await writing).flat(), readFileSync(layout(running.folder).journal, 'utf8')).toEqual([]);
});

test.each(['SIGKILL', 'SIGSTOP'] as const)('a proxy that gets %s works again by itself', async (name) => {
  const { proxy, nodes, supervisor } = await healthy();
  // Otherwise, the proxy may work again before the status is read.
  process.kill(supervisor as number, 'SIGSTOP');
  process.kill(proxy.pid as number, name);
  await eventually('it is noticed', async () =>
    (await status()).problems.some((problem) => problem.startsWith('the proxy')),
  );
  process.kill(supervisor as number, 'SIGCONT');
  await healthy();
  const client = await open();
  expect(await client.call('PING')).toBe('PONG');
  client.close();
  expect((await status()).nodes.map(({ pid }) => pid)).toEqual(nodes.map(({ pid }) => pid));
});

test('a new supervisor takes over the proxy that runs', async () => {
  const before = await healthy();
  const client = await open();
  process.kill(before.supervisor as number, 'SIGKILL');
  await eventually('another one runs', async () => ![null, before.supervisor].includes((await status()).supervisor));
  expect((await healthy()).proxy).toEqual(before.proxy);
  expect(await client.call('PING')).toBe('PONG');
  client.close();
});
