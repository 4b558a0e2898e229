import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { createClient, createCluster, createSentinel } from '@redis/client';
import { Cluster, Redis } from 'ioredis';
import { afterAll, expect, test, vi } from 'vitest';
import {
  eventually,
  freePort,
  patientSentinels,
  startCluster,
  startSentinels,
  startServer,
  World,
} from '../../../testbed/index.ts';
import { type Fault, ready } from '../src/index.ts';

const world = new World();
afterAll(() => world.end());

const quiet = { onWait: () => undefined };

function nodeRedis(options: Parameters<typeof createClient>[0]) {
  const client = createClient(options);
  world.defer(() => client.destroy());
  return client;
}

test('connects the client, and says how long each step took', async () => {
  const password = world.secret();
  const { port } = await startServer(world, { config: { requirepass: password }, login: { password } });
  const url = `redis://:${password}@localhost:${port}/2`;
  const client = nodeRedis({ url });
  const { steps } = await ready(client);
  expect(steps.map(({ step }) => step)).toEqual([
    'resolve',
    'connect',
    'speak',
    'authenticate',
    'select',
    'write',
    'ping',
  ]);
  expect(await client.get('a')).toBeNull();
  const other = new Redis(url, { lazyConnect: true });
  world.defer(() => other.disconnect());
  expect(await ready(other, { write: false })).toMatchObject({ ready: true });
});

test('works with Sentinels and clusters', async () => {
  const [group, cluster] = await Promise.all([startSentinels(world, { lines: patientSentinels }), startCluster(world)]);
  const servers = (all: readonly { port: number }[]) => all.map(({ port }) => ({ host: '127.0.0.1', port }));
  const sentinels = servers(group.sentinels);
  const nodes = servers(cluster.nodes);
  const sentinelClient = createSentinel({ name: 'mymaster', sentinelRootNodes: sentinels });
  const clusterClient = createCluster({ rootNodes: nodes.map((socket) => ({ socket })) });
  world.defer(() => Promise.all([sentinelClient.destroy(), clusterClient.destroy()]));
  const others = [new Redis({ sentinels, name: 'mymaster' }), new Cluster(nodes)];
  world.defer(() => others.map((client) => client.disconnect()));
  for (const client of [sentinelClient, clusterClient, ...others])
    expect(await ready(client)).toMatchObject({ ready: true });
});

test('waits for a server that is late, and says why', async () => {
  const port = await freePort();
  const faults: Fault[] = [];
  const waiting = ready(nodeRedis({ url: `redis://127.0.0.1:${port}` }), {
    limitMs: 60_000,
    onWait: (fault) => faults.push(fault),
  });
  await eventually('it says why', () => faults.length > 0);
  await startServer(world, { port });
  expect((await waiting).ready).toBe(true);
  expect(faults[0]).toEqual({
    code: 'network/nothing-listening',
    step: 'connect',
    meaning: 'away',
    cause: `Nothing is running on 127.0.0.1:${port}.`,
    publicCause: "Nothing is running on the server's port.",
    fix: "Start Redis there, or correct the port in this client's address.",
  });
});

test.each(['node-redis', 'ioredis'])('%s: starts without Redis, and says when it is back', async (library) => {
  const port = await freePort();
  const client = library === 'ioredis' ? new Redis(port) : nodeRedis({ url: `redis://127.0.0.1:${port}` });
  if (client instanceof Redis) world.defer(() => client.disconnect());
  const onReady = vi.fn();
  const first = await ready(client, { policy: 'degraded', onReady });
  expect(first).toMatchObject({ ready: false, fault: { code: 'network/nothing-listening' } });
  await startServer(world, { port });
  await eventually('it is back', () => onReady.mock.calls.length > 0);
  expect(await client.get('a')).toBeNull();
});

test('an application that starts with a wrong password goes on when it is right', async () => {
  const server = await startServer(world, { config: { requirepass: 'old' }, login: { password: 'old' } });
  const client = nodeRedis({ url: `redis://:new@127.0.0.1:${server.port}` });
  const onReady = vi.fn();
  expect(await ready(client, { policy: 'degraded', onReady })).toMatchObject({
    ready: false,
    fault: { code: 'auth/password-wrong' },
  });
  await server.call('CONFIG', 'SET', 'requirepass', 'new');
  await eventually('it is back', () => onReady.mock.calls.length > 0);
});

test('credentials from a service that fails', async () => {
  const password = world.secret();
  const { port } = await startServer(world, { config: { requirepass: password }, login: { password } });
  let isDown = true;
  const credentials = async () => {
    if (isDown) throw new Error(`the token ${password} has expired`);
    return { password };
  };
  const client = nodeRedis({
    socket: { host: '127.0.0.1', port },
    credentialsProvider: { type: 'async-credentials-provider', credentials },
  });
  const error = await ready(client, { ...quiet, limitMs: 500 }).catch((reason) => reason);
  expect(error).toMatchObject({ code: 'auth/password-missing', step: 'authenticate' });
  expect(error.message).toContain('`credentialsProvider` failed');
  expect(inspect(error, { showHidden: true })).not.toContain(password);
  const onWait = () => {
    isDown = false;
  };
  expect(await ready(client, { onWait, limitMs: 60_000 })).toMatchObject({ ready: true });
});

test('a user that may not write the key of the test', async () => {
  const server = await startServer(world);
  // Redis names the user in what it refuses.
  await server.call('ACL', 'SETUSER', 'monkey', 'on', '>secret', '~app:*', '+@all');
  const client = nodeRedis({ url: `redis://monkey:secret@127.0.0.1:${server.port}` });
  const { steps } = await ready(client);
  expect(steps.map(({ step }) => step)).toEqual(['resolve', 'connect', 'speak', 'authenticate', 'ping', 'ping']);
  const attempt = () => ready(client, { ...quiet, limitMs: 500 }).catch(({ code, step }) => [code, step]);
  await server.call('CONFIG', 'SET', 'maxmemory', '1');
  expect(await attempt()).toEqual(['memory/full-noeviction', 'write']);
  await server.call('CONFIG', 'SET', 'maxmemory', '0');
  // Then nobody knows, as with Redis before 7.0.
  await server.call('ACL', 'SETUSER', 'monkey', '-eval');
  expect(await attempt()).toMatchObject({ ready: true });
  await server.call('ACL', 'SETUSER', 'monkey', '-set');
  expect(await attempt()).toEqual(['auth/command-denied', 'write']);
});

test('a client that hangs is explained, too', async () => {
  const server = await startServer(world);
  const client = nodeRedis({ url: `redis://127.0.0.1:${server.port}`, commandOptions: { timeout: 60_000 } });
  await ready(client);
  server.freeze();
  const hanging = client.get('a').catch(() => undefined);
  await expect(ready(client, { ...quiet, limitMs: 1000 })).rejects.toMatchObject({ code: 'process/unresponsive' });
  server.thaw();
  await hanging;
});

test('an application that does not catch the error exits with the reason, and nothing else', async () => {
  const port = await freePort();
  const program = `
    import { createClient } from '@redis/client';
    import { ready } from '@rediscue/client';
    await ready(createClient({ url: 'redis://127.0.0.1:${port}' }), { limitMs: 3000 });
  `;
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', program], {
    cwd: join(import.meta.dirname, '..'),
    encoding: 'utf8',
  });
  expect(status).toBe(1);
  expect(stderr).toContain(`[network/nothing-listening] Warning: Waiting for Redis. Nothing is running on 127.0.0.1`);
  expect(stderr).toContain(`RedisNotReady: Nothing is running on 127.0.0.1:${port}.\nStart Redis there`);
  expect(stderr).not.toContain('#fault');
});

test('an error of `onWait` reaches the application', async () => {
  const onWait = () => {
    throw new Error('of the application');
  };
  const client = nodeRedis({ url: `redis://127.0.0.1:${await freePort()}` });
  await expect(ready(client, { onWait })).rejects.toThrow('of the application');
});
