import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis as Ioredis } from 'ioredis';
import { afterAll, afterEach, beforeEach, expect, expectTypeOf, test, vi } from 'vitest';
import { eventually, type Server, startCluster, startServer, World } from '../../../../testbed/index.ts';
import { createCache } from '../../src/blocks/cache.ts';
import { ask, openClient, openers } from './clients.ts';

const world = new World();
afterAll(() => world.end());

let results: string[] = [];
const listen = (event: unknown) => results.push((event as { result: string }).result);
beforeEach(() => {
  results = [];
  subscribe('rediscue:cache', listen);
});
afterEach(() => {
  unsubscribe('rediscue:cache', listen);
  vi.unstubAllEnvs();
});

const fail = () => Promise.reject(new Error('the database is down'));
const isBack = (server: Server, redis: Parameters<typeof ask>[0]) =>
  eventually('the client is connected again', async () => server.child && String(await ask(redis, 'PING')) === 'PONG');

test.each(openers)('%s: values outlive Redis and their loader', async (_, open) => {
  const server = await startServer(world);
  const redis = open(world, server.port);
  const options = { name: 'pages', memoryTtl: 0, ttl: '1h' } as const;
  const cache = createCache(redis, options);
  const hostile = 'a"b\n{c}*\u0000ü';
  const value = { text: 'é\n{}', list: [1, null] };
  expect(await cache.get(hostile, () => value)).toEqual(value);
  // Another process has no memory of it.
  expect(await createCache(redis, options).get(hostile, fail)).toEqual(value);
  await server.stop();
  expect(await cache.get(hostile, fail)).toEqual(value);
  expect(results).toEqual(['miss', 'hit', 'hit']);
  await expect(cache.get('unknown', fail)).rejects.toThrow('the database is down');
  expect(await cache.get('unknown', () => 2)).toBe(2);
  // What is deleted now doesn't come back with the server.
  await server.start();
  await isBack(server, redis);
  await cache.get('unknown', () => 2);
  await server.stop();
  await cache.delete(hostile);
  await server.start();
  await isBack(server, redis);
  expect(await cache.get(hostile, () => 'new')).toBe('new');
});

test('a stale value is served when the loader fails or is slow', async () => {
  const server = await startServer(world);
  const cache = createCache(openClient(world, server.port), { memoryTtl: 0, softTimeout: 1 });
  await cache.get('a', () => 1, { ttl: 1 });
  await sleep(5);
  expect(await cache.get('a', fail)).toBe(1);
  expect(results).toEqual(['miss', 'stale']);
  let finish: ((value: number) => void) | undefined;
  const slow = () =>
    new Promise<number>((resolve) => {
      finish = resolve;
    });
  await eventually('the loader is called again', async () => {
    expect(await cache.get('a', slow)).toBe(1);
    return finish;
  });
  expect(await cache.get('a', fail)).toBe(1);
  finish?.(2);
  await eventually('the new value is served', async () => (await cache.get('a', fail)) === 2);
  // Without an old value, somebody has to wait, but not forever.
  let signal: AbortSignal | undefined;
  const endless = (given: AbortSignal) => {
    signal = given;
    return new Promise(() => {});
  };
  await expect(cache.get('b', endless, { hardTimeout: 20 })).rejects.toThrow('"b" took longer than 0.02 s');
  expect(signal?.aborted).toBe(true);
});

test('many callers and processes load a value once', async () => {
  const server = await startServer(world);
  const caches = [1, 2, 3].map(() => createCache(openClient(world, server.port)));
  let loads = 0;
  const load = async () => {
    loads += 1;
    await sleep(100);
    return loads;
  };
  const all = await Promise.all(caches.flatMap((cache) => [1, 2, 3, 4].map(() => cache.get('a', load))));
  expect(all).toEqual(Array(12).fill(1));
});

test('others wait for a slow loader as long as its process lives', async () => {
  const server = await startServer(world);
  const start = () => createCache(openClient(world, server.port), { hardTimeout: '1h' });
  const left = async () => Number(await server.call('PTTL', 'cache:{a}:load'));
  let loads = 0;
  const load = async () => {
    loads += 1;
    // Three renewals take more than a second.
    for (const _ of [1, 2, 3]) {
      let before = await left();
      await eventually('the lock is renewed', async () => {
        const last = before;
        before = await left();
        return before > last;
      });
    }
    return loads;
  };
  expect(await Promise.all([1, 2, 3].map(() => start().get('a', load)))).toEqual([1, 1, 1]);
  // The lock of a process that has died: it would last for an hour, but has not been renewed for a minute.
  await server.call('SET', 'cache:{b}:load', 'dead:3660000', 'PX', '3600000');
  expect(await start().get('b', () => 'loaded')).toBe('loaded');
  // Nobody waits for longer than a loader of their own may take.
  await server.call('SET', 'cache:{c}:load', 'of an older version', 'PX', '3600000');
  expect(await start().get('c', () => 'loaded', { hardTimeout: 1 })).toBe('loaded');
});

test('with jsonTypes, the type of a value is what comes back', async () => {
  const redis = openClient(world, 1);
  const load = () => ({ born: new Date(0), visits: [new Date(0), undefined], roles: new Set(['a']), greet: () => 1 });
  const user = await createCache(redis, { jsonTypes: true }).get('a', load);
  const born = '1970-01-01T00:00:00.000Z';
  expect(user).toEqual({ born, visits: [born, null], roles: {} });
  expectTypeOf(user).toEqualTypeOf<{ born: string; visits: (string | null)[]; roles: Record<never, never> }>();
  expectTypeOf(await createCache(redis).get('a', load)).toEqualTypeOf<ReturnType<typeof load>>();
});

test('deletes by key, tag and prefix, also what is being loaded', async () => {
  const server = await startServer(world);
  const redis = openClient(world, server.port);
  const [cache, other] = [createCache(redis, { memoryTtl: 0 }), createCache(redis, { memoryTtl: 0 })];
  const deletions = [
    () => other.delete('user:1'),
    () => other.deleteTag('__proto__'),
    () => other.deletePrefix('user:'),
  ];
  for (const remove of deletions) {
    const options = { tags: ['__proto__', 'users\u2028'] };
    await cache.get('user:1', () => 'old', options);
    await cache.get('users', () => 'kept');
    expect(await other.get('user:1', fail, options)).toBe('old');
    await remove();
    const outdated = cache.get(
      'user:1',
      async () => {
        await remove();
        return 'outdated';
      },
      options,
    );
    expect(await outdated).toBe('outdated');
    await eventually('it was not stored', async () => (await other.get('user:1', () => 'new', options)) === 'new');
    expect(await other.get('users', fail)).toBe('kept');
    await other.delete('user:1');
  }
});

test('a deletion also counts for a value that is being read', async () => {
  const server = await startServer(world);
  const redis = openClient(world, server.port);
  const [cache, other] = [createCache(redis, { memoryTtl: '1m' }), createCache(redis)];
  for (const key of Array.from({ length: 50 }, (_, index) => `user:${index}`)) {
    let stored = 'old';
    await other.get(key, () => stored);
    const reading = cache.get(key, () => stored);
    for (let turn = 0; turn < Number(key.slice(5)) % 10; turn += 1) await null;
    stored = 'new';
    await cache.delete(key);
    await reading;
    expect(await cache.get(key, () => stored)).toBe('new');
  }
});

test('a value in another format is loaded again', async () => {
  const server = await startServer(world);
  const redis = openClient(world, server.port);
  const codec = { encode: () => 'no JSON', decode: (text: string) => text };
  expect(await createCache(redis, { codec }).get('a', () => 1)).toBe('no JSON');
  expect(await createCache(redis).get('a', () => 2)).toBe(2);
  await ask(redis, 'SET', 'cache:{a}', 'of another program');
  expect(await createCache(redis).get('a', () => 3)).toBe(3);
  expect(await createCache(redis).get('a', fail)).toBe(3);
});

test('times must be possible', async () => {
  const cache = createCache(openClient(world, 1));
  expect(() => createCache(openClient(world, 1), { ttl: 0 })).toThrow('0 must be a time of at least 1 ms');
  await expect(cache.get('a', () => 1, { ttl: '5 minutes' as '5m' })).rejects.toThrow(RangeError);
});

test('everything expires', async () => {
  const server = await startServer(world);
  const redis = openClient(world, server.port);
  await createCache(redis).get('a', () => 1, { tags: ['x'] });
  const keys = (await ask(redis, 'KEYS', '*')) as string[];
  expect(keys.toSorted()).toEqual(['cache:tag:{x}', 'cache:{a}']);
  for (const key of keys) expect(Number(await ask(redis, 'PTTL', key))).toBeGreaterThan(3_600_000);
});

test('ENABLE_CACHE_LAYER and REDIS_ENABLED switch it off', async () => {
  const server = await startServer(world);
  const redis = openClient(world, server.port);
  const cache = createCache(redis);
  vi.stubEnv('REDIS_ENABLED', 'false');
  expect(await cache.get('a', () => 1)).toBe(1);
  expect(await cache.get('a', () => 2)).toBe(1);
  vi.stubEnv('ENABLE_CACHE_LAYER', 'false');
  expect(await cache.get('a', () => 2)).toBe(2);
  expect(await ask(redis, 'DBSIZE')).toBe(0);
});

test('works in a cluster', async () => {
  const { nodes } = await startCluster(world);
  const redis = new Ioredis.Cluster(nodes.map(({ port }) => ({ host: '127.0.0.1', port })));
  world.defer(() => redis.disconnect());
  const cache = createCache(redis as unknown as Ioredis, { memoryTtl: 0 });
  const names = Array.from({ length: 30 }, (_, index) => `page:${index}`);
  for (const name of names) await cache.get(name, () => name, { tags: [name] });
  for (const name of names) expect(await cache.get(name, fail)).toBe(name);
  await cache.deletePrefix('page:');
  for (const name of names) expect(await cache.get(name, () => 'new')).toBe('new');
  await cache.deletePrefix('');
  for (const name of names) expect(await cache.get(name, () => 'newer')).toBe('newer');
});
