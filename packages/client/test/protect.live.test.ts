import { createClient, createCluster, createSentinel } from '@redis/client';
import { Cluster, Redis } from 'ioredis';
import { afterAll, expect, test } from 'vitest';
import {
  eventually,
  type Server,
  startCluster,
  startProxy,
  startReplicated,
  startSentinels,
  startServer,
  World,
} from '../../../testbed/index.ts';
import { onStateChange, type RedisState, stateOf } from '../src/breaker/index.ts';
import { adapterOf, type RedisClient } from '../src/clients/index.ts';
import { setFlagSource } from '../src/flags.ts';
import { type ProtectOptions, protect } from '../src/protect/index.ts';

const world = new World();
afterAll(() => world.end());

type Commands = Record<'get' | 'incr' | 'ping' | 'del', (key?: string) => Promise<unknown>> & {
  set(key: string, value: string): Promise<unknown>;
  /** Each library writes it in its own way. */
  blPop?(key: string, seconds: number): Promise<unknown>;
  blpop?(key: string, seconds: number): Promise<unknown>;
};

const libraries: Record<string, (url: string) => Promise<RedisClient>> = {
  'node-redis': async (url) => {
    const client = createClient({ url });
    world.defer(() => client.destroy());
    client.connect().catch(() => undefined);
    return client;
  },
  ioredis: async (url) => {
    const client = new Redis(url);
    world.defer(() => client.disconnect());
    return client;
  },
};

async function open(library: string, server: { port: number }, options: ProtectOptions = {}) {
  const client = protect(await (libraries[library] as (typeof libraries)[string])(`redis://127.0.0.1:${server.port}`), {
    deadlineMs: 2000,
    ...options,
  });
  const states: RedisState[] = [];
  onStateChange(client, (state) => states.push(state));
  return { client, commands: client as unknown as Commands, states };
}

const each = test.each(Object.keys(libraries));

each('%s: waits for a server that restarts, and fails at once when it stays away', async (library) => {
  const server = await startServer(world);
  const { client, commands, states } = await open(library, server);
  await commands.set('a', '1');
  await server.stop();
  const waiting = commands.set('a', '2');
  await server.start();
  await waiting;
  expect(await commands.get('a')).toBe('2');
  expect(stateOf(client)).toEqual({ breaker: 'closed', fault: null, since: null });

  await server.stop();
  // Otherwise the client may take the command, and nobody knows whether it was sent.
  await eventually('the client has noticed it', () => !adapterOf(client).isReady);
  const error: Error = await commands.get('a').then(String, (error) => error);
  expect(error).toMatchObject({ name: 'RedisUnavailable', code: 'network/nothing-listening', mayHaveRun: false });
  expect(error.message).toContain(`Nothing is running on 127.0.0.1:${server.port}.`);
  await eventually('the breaker opens', () => stateOf(client).breaker !== 'closed');
  await expect(commands.get('a')).rejects.toMatchObject({ code: 'network/nothing-listening' });
  await server.start();
  await eventually('the breaker closes', () => stateOf(client).breaker === 'closed');
  await commands.ping();
  expect(states.map(({ breaker }) => breaker)).toEqual(expect.arrayContaining(['open', 'half-open', 'closed']));
});

each('%s: a server that hangs', async (library) => {
  const server = await startServer(world);
  const { client, commands } = await open(library, server);
  await commands.set('a', '1');
  server.freeze();
  // It was sent, so nobody knows whether it will be executed.
  const error: Error = await commands.incr('b').then(String, (error) => error);
  expect(error).toMatchObject({ code: 'process/unresponsive', mayHaveRun: true });
  await eventually('the breaker opens', () => stateOf(client).breaker !== 'closed');
  await expect(commands.get('a')).rejects.toMatchObject({ code: 'process/unresponsive', mayHaveRun: false });
  server.thaw();
  await eventually('the breaker closes', () => stateOf(client).breaker === 'closed');
  expect(await commands.get('a')).toBe('1');
});

each('%s: nothing that may have been executed is sent again', async (library) => {
  const server = await startServer(world, { config: { appendonly: 'yes', appendfsync: 'always' } });
  const { commands } = await open(library, server, { deadlineMs: 10_000 });
  let [acknowledged, unclear] = [0, 0];
  for (let round = 0; round < 3; round += 1) {
    const calls = Array.from({ length: 200 }, () =>
      commands.incr('count').then(
        () => {
          acknowledged += 1;
        },
        (error) => {
          expect(error).toMatchObject({ name: 'RedisUnavailable', mayHaveRun: true });
          unclear += 1;
        },
      ),
    );
    await new Promise((resolve) => setImmediate(resolve));
    await server.stop('SIGKILL');
    await server.start();
    await Promise.all(calls);
  }
  const count = Number(await commands.get('count'));
  expect(count).toBeGreaterThanOrEqual(acknowledged);
  expect(count).toBeLessThanOrEqual(acknowledged + unclear);
});

each('%s: a script that has failed runs once, and the application gets its error', async (library) => {
  const { client, states } = await open(library, await startServer(world), { deadlineMs: 20_000 });
  const send = (...words: string[]) => adapterOf(client).send(words);
  const expectOneRun = async (text: string) => {
    const script = `redis.call('INCR', KEYS[1]) return {err = ARGV[1]}`;
    await expect(send('EVAL', script, '1', text, text)).rejects.toMatchObject({ message: text });
    expect(await send('GET', text)).toBe('1');
  };
  for (const text of [
    'ERR reservation timeout',
    'Timeout of the payment',
    'Connection is closed.',
    'the client is offline or unreachable',
    'BUSY seat 12',
    'OOM in the renderer',
    'NOAUTH for this order',
  ])
    await expectOneRun(text);
  await expect(send('BLPOP', 'list', '-1')).rejects.toThrow(/^ERR timeout is negative/);
  await expect(send('CONFIG', 'SET', 'timeout', 'abc')).rejects.toThrow(/^ERR /);
  expect(states).toEqual([]);
  await expectOneRun("READONLY You can't write against a read only replica.");
  await expectOneRun('LOADING Redis is loading the dataset in memory');
});

test('a Sentinel client of node-redis runs a script once that ends with READONLY', async () => {
  const { primary, sentinels } = await startSentinels(world, { sentinels: 1, replicas: 0 });
  const sentinelRootNodes = sentinels.map(({ port }) => ({ host: '127.0.0.1', port }));
  const client = protect(createSentinel({ name: 'mymaster', sentinelRootNodes }), { deadlineMs: 20_000 });
  world.defer(() => client.destroy());
  await client.connect();
  const script = `redis.call('INCR', KEYS[1]) return {err = 'READONLY account'}`;
  await expect(client.eval(script, { keys: ['runs'] })).rejects.toThrow('READONLY account');
  expect(String(await primary.call('GET', 'runs'))).toBe('1');
});

each('%s: a transaction whose answer is lost may have run', async (library) => {
  const server = await startServer(world);
  const proxy = await startProxy(world, server.port);
  const { client, commands } = await open(library, proxy, { deadlineMs: 20_000 });
  await commands.ping();
  proxy.loseAnswerTo(/multi/i);
  const outcome = (client as Redis)
    .multi()
    .incr('a')
    .exec()
    .catch((error) => error);
  await eventually('it has run', async () => (await server.call('GET', 'a')) !== null);
  proxy.lead(server.port);
  expect(await outcome).toMatchObject({ name: 'RedisUnavailable', mayHaveRun: true });
  expect(await commands.get('a')).toBe('1');
});

each('%s: a full server still answers reads', async (library) => {
  const server = await startServer(world);
  const { client, commands } = await open(library, server);
  await commands.set('a', '1');
  await server.call('CONFIG', 'SET', 'maxmemory', '1');
  await expect(commands.set('a', '2')).rejects.toThrow(/OOM/);
  await expect(commands.set('a', '2')).rejects.toMatchObject({ code: 'memory/full-noeviction' });
  expect(await commands.get('a')).toBe('1');
  await commands.del('a');
  await server.call('CONFIG', 'SET', 'maxmemory', '0');
  await eventually('the breaker closes', () => stateOf(client).breaker === 'closed');
  await commands.set('a', '2');
});

each('%s: writes wait until the replica is the primary', async (library) => {
  const { primary, replicas } = await startReplicated(world);
  const [replica] = replicas as [Server];
  const { commands } = await open(library, replica, { deadlineMs: 20_000 });
  const write = commands.set('a', '1');
  await eventually('the write has been refused', async () =>
    /READONLY=[1-9]|READONLY:count=[1-9]/.test(String(await replica.call('INFO', 'errorstats'))),
  );
  await primary.stop();
  await replica.call('REPLICAOF', 'NO', 'ONE');
  await write;
  expect(await commands.get('a')).toBe('1');
});

each('%s: a changed password is reported at once', async (library) => {
  const server = await startServer(world);
  const { client, commands } = await open(library, server);
  await commands.set('a', '1');
  const admin = await server.client();
  await admin.call('CONFIG', 'SET', 'requirepass', world.secret());
  await admin.call('CLIENT', 'KILL', 'TYPE', 'normal');
  admin.close();
  await eventually('the breaker opens', () => stateOf(client).breaker !== 'closed');
  await expect(commands.get('a')).rejects.toMatchObject({ code: 'auth/password-missing' });
});

each('%s: waits while the server loads its data', async (library) => {
  const server = await startServer(world, {
    config: { 'key-load-delay': '3000', 'loading-process-events-interval-bytes': '1024' },
  });
  await server.call('DEBUG', 'POPULATE', '1000', 'key', '10');
  await server.call('SAVE');
  const { client, commands } = await open(library, server, { deadlineMs: 20_000 });
  await commands.set('a', '1');
  await server.stop('SIGKILL');
  await server.start(false);
  const reply = commands.get('key:1');
  await eventually('the cause is known', () => stateOf(client).fault?.code === 'process/loading');
  expect(String(await reply)).toContain('value:1');
});

each('%s: blocking commands have their own limit', async (library) => {
  const server = await startServer(world);
  const { client, commands } = await open(library, server, { deadlineMs: 1000 });
  const popped = commands.blPop?.('list', 30) ?? commands.blpop?.('list', 30);
  // It waits behind the other one, which is the application's fault.
  await expect(commands.get('a')).rejects.toMatchObject({ code: 'app/pool-exhausted' });
  expect(stateOf(client).breaker).toBe('closed');
  await server.call('LPUSH', 'list', 'value');
  expect(JSON.stringify(await popped)).toContain('value');
});

each('%s: transactions and pipelines fail at once, too', async (library) => {
  const server = await startServer(world);
  const { client, commands } = await open(library, server, { deadlineMs: 1000 });
  await eventually('it has connected', () => commands.set('a', '1'));
  const transaction = () => (client as Redis).multi().set('a', '1').incr('a').exec();
  expect(JSON.stringify(await transaction())).toContain('2');
  await server.stop();
  await commands.get('a').catch(() => undefined);
  await eventually('the breaker opens', () => stateOf(client).breaker !== 'closed');
  await expect(transaction()).rejects.toMatchObject({ code: 'network/nothing-listening' });
});

test('a callback of ioredis gets the cause, and a reply after a retry', async () => {
  const server = await startServer(world);
  const client = protect(new Redis(server.port), { deadlineMs: 2000 });
  world.defer(() => client.disconnect());
  await client.set('a', '1');
  const called = () => new Promise((resolve) => client.get('a', (error, reply) => resolve(error ?? reply)));
  const [first] = await Promise.all([called(), server.stop('SIGKILL').then(() => server.start())]);
  expect([null, '1']).toContain(first);
  await server.stop();
  expect(await called()).toMatchObject({ code: 'network/nothing-listening' });
});

test.each(['node-redis', 'ioredis'])('a cluster client of %s', async (library) => {
  const { nodes } = await startCluster(world);
  const rootNodes = nodes.map(({ port }) => ({ host: '127.0.0.1', port }));
  const cluster =
    library === 'ioredis'
      ? new Cluster(rootNodes)
      : createCluster({ rootNodes: rootNodes.map((socket) => ({ socket })) });
  world.defer(() => ('destroy' in cluster ? cluster.destroy() : cluster.disconnect()));
  const client = protect(cluster as RedisClient, { deadlineMs: 2000 });
  if ('destroy' in cluster) cluster.connect().catch(() => undefined);
  const commands = client as unknown as Commands;
  for (let key = 0; key < 20; key += 1) await commands.set(`key:${key}`, String(key));
  expect(await commands.get('key:7')).toBe('7');
  await Promise.all(nodes.map((node) => node.stop('SIGKILL')));
  await expect(commands.get('key:7')).rejects.toMatchObject({ name: 'RedisUnavailable' });
  await eventually('the breaker opens', () => stateOf(client).breaker !== 'closed');
  await Promise.all(nodes.map((node) => node.start()));
  await eventually('it works again', async () => {
    await commands.set('key:7', '8');
    return stateOf(client).breaker === 'closed';
  });
});

test('flags switch Redis and the breaker off while the application runs', async () => {
  const server = await startServer(world);
  const { client, commands } = await open('node-redis', server, { deadlineMs: 1000 });
  world.defer(() => setFlagSource(null));
  await eventually('it has connected', () => commands.set('a', '1'));
  setFlagSource((name) => (name === 'REDIS_ENABLED' ? false : undefined));
  await eventually('commands are refused', () =>
    commands.get('a').then(
      () => false,
      ({ code }) => code === 'config/redis-disabled',
    ),
  );
  setFlagSource((name) => (name === 'ENABLE_CIRCUIT_BREAKER' ? false : undefined));
  await eventually('commands are sent again', async () => (await commands.get('a')) === '1');
  await server.stop();
  for (let tries = 0; tries < 2; tries += 1) await commands.get('a').catch(() => undefined);
  expect(stateOf(client)).toMatchObject({ breaker: 'closed', fault: { code: 'network/nothing-listening' } });
});

test.each(Object.keys(libraries))('%s: with a full server, a worker still empties its queue', async (library) => {
  const server = await startServer(world);
  // As from a setting that is missing.
  const { client, commands } = await open(library, server, { deadlineMs: undefined as never });
  await server.call('RPUSH', 'jobs', 'a', 'b');
  await server.call('CONFIG', 'SET', 'maxmemory', '1');
  await expect(commands.set('page', 'x')).rejects.toThrow('OOM');
  const send = (line: string) => adapterOf(client).send(line.split(' '));
  expect(await Promise.all(['BRPOP jobs 1', 'LREM jobs 1 a', 'PUBLISH done a'].map(send))).toEqual([
    ['jobs', 'b'],
    1,
    0,
  ]);
});
