import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { eventually, World } from '../../../../testbed/index.ts';
import { connectionOf } from '../../src/blocks/redis.ts';
import {
  createCache,
  createHistory,
  createLocks,
  createSessions,
  createState,
  health,
  LockTakenError,
  protect,
  RedisUnavailable,
  ready,
  stateOf,
  tenant,
} from '../../src/index.ts';
import { labelOf, libraries, optionsOf, topologies } from './matrix.ts';
import { type AppClient, keyPrefix, load, open } from './open.ts';
import { cut, directRoute, proxiedRoute, type Servers, startServers } from './servers.ts';

vi.setConfig({ maxConcurrency: 16 });
const world = new World();
let servers: Servers;
/** Reads what is really stored. */
const witnesses = {} as Record<(typeof topologies)[number], AppClient>;
const patiently = { limitMs: 60_000, onWait: () => undefined };

afterAll(() => world.end());
beforeAll(async () => {
  for (const library of libraries) load(library);
  servers = await startServers(world);
  for (const topology of topologies) {
    witnesses[topology] = open(world, { name: 'ioredis', version: '6.2.0' }, directRoute(servers, topology));
    await ready(witnesses[topology], patiently);
  }
});

/** On a busy machine an answer may be late, and the blocks then go on without Redis. Each attempt has new keys. */
const useBlocks = (client: AppClient) => eventually('all blocks work', () => useEachBlock(client).then(() => true));

async function useEachBlock(client: AppClient): Promise<void> {
  const id = randomUUID();
  const redis = tenant(client, id);
  const cache = createCache(redis, { ttl: '5m', memoryTtl: 0 });
  let loads = 0;
  const get = () => cache.get('user:1', () => ({ load: ++loads }), { tags: ['users'] });
  expect([await get(), await get()]).toEqual([{ load: 1 }, { load: 1 }]);
  for (const remove of [
    () => cache.delete('user:1'),
    () => cache.deleteTag('users'),
    () => cache.deletePrefix('user:'),
  ]) {
    const before = loads;
    await remove();
    expect(await get()).toEqual({ load: before + 1 });
  }

  const [sessions, elsewhere] = [createSessions(redis, { ttl: '1h' }), createSessions(redis, { ttl: '1h' })];
  await sessions.set('s', { user: 'ada' });
  expect(await elsewhere.get('s')).toEqual({ user: 'ada' });
  await sessions.destroy('s');
  expect(await elsewhere.get('s')).toBeNull();

  const history = createHistory(redis, { limit: 2, ttl: '1h' });
  for (const text of ['a', 'b', 'c']) expect(await history.append('chat', text)).toBe('redis');
  expect(await history.read('chat')).toEqual({ messages: ['b', 'c'], isComplete: true });

  const state = createState<number>(redis, 'count');
  await Promise.all([1, 2].map((step) => state.update((old = 0) => old + step)));
  expect(await createState(redis, 'count').get()).toMatchObject({ value: 3, isCurrent: true });
  expect(await state.compareAndSet('older', 9)).toBe(false);

  const locks = createLocks(redis);
  const fence = await locks.run('job', async (lock) => {
    await expect(locks.run('job', () => 0)).rejects.toThrow(LockTakenError);
    return lock.fence;
  });
  expect(await locks.run('job', (lock) => lock.fence)).toBeGreaterThan(fence as number);

  const bytes = Buffer.from([0xff, 0xfe]);
  await connectionOf(redis).send(['SET', redis.key('bytes'), bytes]);
  const exported: unknown[] = [];
  for await (const key of redis.exportAll()) exported.push(key);
  expect(exported).toContainEqual({ key: 'bytes', type: 'string', expiresIn: null, value: bytes });

  expect(await redis.deleteAll()).toBeGreaterThan(0);
  expect(await createState(redis, 'count').get()).toMatchObject({ value: undefined });
}

const answerOf = async (client: AppClient) => (await health(client, { limitMs: 5000 })()).json();
const works = (client: AppClient) =>
  eventually('commands work again', async () => (await client.incr(randomUUID())) && stateOf(client).fault === null);

const cells = libraries.flatMap((library) =>
  topologies.flatMap((topology) =>
    optionsOf(library, topology).map((option) => [labelOf(library), topology, option, library] as const),
  ),
);

describe.concurrent('ready, health, the blocks and protect', () => {
  test.each(cells)('%s, %s, %s', async (_, topology, option, library) => {
    const own = new World();
    try {
      const route = await proxiedRoute(own, servers, topology);
      const client = open(own, library, route, option);
      const stored = async (key: string) =>
        Number(await witnesses[topology].get(`${option === '`keyPrefix`' ? keyPrefix : ''}${key}`));
      await ready(client, patiently);
      await useBlocks(client);

      protect(client, { deadlineMs: 60_000 });
      expect(await answerOf(client)).toEqual({ status: 'ok', checks: { redis: expect.anything() } });
      await useBlocks(client);
      const counter = randomUUID();
      const counts = await Promise.all(Array.from({ length: 20 }, () => client.incr(counter)));
      expect(counts.map(Number)).toEqual(Array.from({ length: 20 }, (_, index) => index + 1));
      await client.multi().incr(counter).exec();
      expect(await stored(counter)).toBe(21);

      // The answer to a write is lost.
      const once = randomUUID();
      for (const proxy of route.proxies) proxy.loseAnswerTo(new RegExp(once));
      const lost = client.incr(once).catch((error: unknown) => error);
      await eventually('Redis has made the write', () => stored(once));
      cut(route);
      expect(await lost).toMatchObject({ name: 'RedisUnavailable', mayHaveRun: true });
      await works(client);
      expect(await stored(once)).toBe(1);

      // Redis is away, and a read waits for it.
      cut(route, true);
      const waiting = client.get(counter);
      waiting.catch(() => undefined);
      expect(await answerOf(client)).toMatchObject({ status: 'unavailable' });
      cut(route);
      expect(String(await waiting)).toBe('21');
      await works(client);

      // Nothing answers.
      const hurried = open(own, library, route, option);
      await ready(hurried, patiently);
      // A cluster client connects to a node when it first needs it. Other proxies would still lose an answer about `once`.
      await hurried.get(counter);
      protect(hurried, { deadlineMs: 100 });
      for (const proxy of route.proxies) proxy.hold();
      await expect(hurried.incr(counter)).rejects.toThrow(RedisUnavailable);
    } finally {
      await own.end();
    }
  });
});

describe.concurrent.each(libraries.map((library) => [labelOf(library), library] as const))('%s', (_, library) => {
  test('a write reaches the new primary after a failover behind one name', async () => {
    const route = await proxiedRoute(world, servers, 'server');
    const [proxy] = route.proxies;
    proxy?.lead(servers.replica.port);
    const client = protect(open(world, library, route), { deadlineMs: 60_000 });
    let hasEnded = false;
    (client.on as (event: string, listener: () => void) => void)('end', () => {
      hasEnded = true;
    });
    await ready(client, { ...patiently, write: false });
    proxy?.leadNew(servers.primary.port);
    expect(await client.incr(randomUUID())).toBe(1);
    expect(hasEnded).toBe(false);
  });

  if (optionsOf(library, 'server').includes('lazy connect'))
    test.each(topologies)('with lazy connect, only the first command connects: %s', async (topology) => {
      const route = directRoute(servers, topology);
      const client = protect(open(world, library, route, 'lazy connect'), { deadlineMs: 60_000 });
      expect(client).toMatchObject({ status: 'wait' });
      expect(await client.incr(randomUUID())).toBe(1);
      await useBlocks(open(world, library, route, 'lazy connect'));
    });
});
