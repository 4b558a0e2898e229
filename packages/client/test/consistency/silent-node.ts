import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, patientReplicas, type Server, startCluster, World } from '../../../../testbed/index.ts';
import type * as Rediscue from '../../src/index.ts';
import { type Library, labelOf } from '../matrix/matrix.ts';
import { type AppClient, open } from '../matrix/open.ts';

export const endings = ['its replica takes over', 'it answers again'] as const;

/** Only the run decides when a node has failed. */
const nodeTimeoutMs = 600_000;

/**
 * One primary of three stops answering, and keeps its connections open. Each app has commands, locks, a cache and
 * sessions on one client. Throws if a rule is broken.
 */
export async function runSilentNode(
  rediscue: typeof Rediscue,
  libraries: readonly Library[],
  ending: (typeof endings)[number],
): Promise<void> {
  await using world = new World();
  const hasReplica = ending === 'its replica takes over';
  const { nodes } = await startCluster(world, { replicas: hasReplica ? 1 : 0, config: patientReplicas });
  for (const node of nodes) await node.call('CONFIG', 'SET', 'cluster-node-timeout', String(nodeTimeoutMs));
  const [healthy, other, silent, , , replica] = nodes as [Server, Server, Server, Server?, Server?, Server?];
  const route = { topology: 'cluster' as const, port: silent.port, password: '', addressMap: {} };
  const apps: { label: string; steps: AsyncGenerator<void> }[] = [];
  for (const library of libraries) {
    const [client, bare] = [rediscue.protect(open(world, library, route)), open(world, library, route)];
    bare.on('error', () => undefined);
    for (const one of [client, bare]) await rediscue.ready(one, { limitMs: 60_000 });
    const names = { near: await nameOn(healthy), far: await nameOn(silent) };
    apps.push({ label: labelOf(library), steps: runApp(rediscue, client, bare, names) });
  }
  const nextStep = async (): Promise<void> => {
    const failures: string[] = [];
    await Promise.all(
      apps.map(({ label, steps }) => steps.next().catch((error) => failures.push(`${label}: ${error.message}`))),
    );
    if (failures.length > 0) throw new Error(failures.join('\n'));
  };

  await nextStep();
  if (replica) {
    await eventually(
      'the replica has all keys',
      async () => (await replica.call('DBSIZE')) === (await silent.call('DBSIZE')),
    );
  }
  silent.freeze();
  try {
    await nextStep();
    if (replica) await takeOver(replica, [healthy, other]);
    else silent.thaw();
    await nextStep();
  } finally {
    silent.thaw();
  }
}

/** It pauses before and after the silence. Keys named `near` are on a healthy shard, and `far` on the silent one. */
async function* runApp(
  { createCache, createLocks, createSessions, stateOf }: typeof Rediscue,
  client: AppClient,
  bare: AppClient,
  { near, far }: { near: string; far: string },
): AsyncGenerator<void> {
  const [sessions, locks, cache] = [createSessions(client), createLocks(client), createCache(client, { memoryTtl: 0 })];
  const isLoggedOut = async (reader: AppClient, id: string) => (await reader.get(`session:{${id}}`)) === null;
  for (const name of [near, far]) {
    await sessions.set(name, 'user');
    await cache.get(name, () => 'old');
    await eventually('Redis has the session', async () => !(await isLoggedOut(bare, name)));
    await eventually('Redis has the cached value', () => bare.get(`cache:{${name}}`));
  }
  yield;

  const writes = { acknowledged: 0, uncertain: 0 };
  const write = () =>
    client.incr(far).then(
      () => (writes.acknowledged += 1),
      (error: Rediscue.RedisUnavailable) => {
        if (error.mayHaveRun) writes.uncertain += 1;
      },
    );
  let hasFailed = false;
  const logout = assert.rejects(
    sessions.destroy(far),
    { name: 'RedisUnavailable' },
    'A logout succeeded without Redis.',
  );
  const failing = Promise.all([write().then(write), logout, cache.delete(far)]).finally(() => {
    hasFailed = true;
  });
  const useHealthyShard = async (): Promise<void> => {
    do {
      const count = Number(await bare.incr(near));
      assert.equal(await client.incr(near), count + 1);
      await client.multi().incr(near).exec();
      await locks.run(near, () => sleep(50));
    } while (!hasFailed);
  };
  await Promise.all([failing, useHealthyShard()]);
  assert.equal(stateOf(client).breaker, 'closed', 'One shard has opened the breaker of the whole client.');
  assert.ok(stateOf(client).fault, 'The state hides the fault of the shard.');
  await sessions.destroy(near);
  assert.ok(await isLoggedOut(bare, near), 'A logout has not reached a healthy shard.');
  await createCache(bare).delete(near);
  assert.equal(await cache.get(near, () => 'new'), 'new', 'The cache does not read a healthy shard.');
  yield;

  await eventually('the shard takes writes again', write);
  const count = Number(await client.get(far));
  assert.ok(count >= writes.acknowledged, 'An acknowledged write is missing.');
  assert.ok(count <= writes.acknowledged + writes.uncertain, 'A write ran twice, or after it had failed.');
  await eventually('the logout that waited is in Redis', () => isLoggedOut(client, far));
  assert.equal(await cache.get(far, () => 'new'), 'new', 'A deletion that waited is lost.');
  await eventually('no fault is left', () => stateOf(client).fault === null);
}

/** A new name whose slot this node has. For others, it answers MOVED. */
const nameOn = (node: Server): Promise<string> =>
  eventually('a name for the shard is found', async () => {
    const name = randomUUID();
    return (await node.call('GET', name)) === null ? name : null;
  });

async function takeOver(replica: Server, others: readonly Server[]): Promise<void> {
  await replica.call('CLUSTER', 'FAILOVER', 'TAKEOVER');
  await eventually('the other primaries know the new one', async () => {
    const views = await Promise.all(others.map((node) => node.call('CLUSTER', 'NODES')));
    return views.every((view) => new RegExp(`:${replica.port}@.* connected \\d`).test(String(view)));
  });
}
