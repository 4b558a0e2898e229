import { createCluster } from '@redis/client';
import * as fc from 'fast-check';
import { Redis as Ioredis } from 'ioredis';
import { afterAll, expect, test, vi } from 'vitest';
import { startCluster, startServer, World } from '../../../../testbed/index.ts';
import { anyCharacter } from '../../../rediscue/src/common/text/any-character.fixture.ts';
import { createCache } from '../../src/blocks/cache.ts';
import { beforeColon, literally, tagged } from '../../src/blocks/names.ts';
import { Connection } from '../../src/blocks/redis.ts';
import { tenant } from '../../src/blocks/tenant.ts';
import type { RedisClient } from '../../src/clients/index.ts';
import { ask, openClient, openers } from './clients.ts';

const world = new World();
afterAll(() => world.end());

/** Names as an attacker would choose them, with lone surrogates. */
const names = fc.oneof(
  fc.string({ unit: anyCharacter }),
  fc.string({ unit: fc.constantFrom(...'%{}:*?[]\\\n"7bu', '\ud800', '\ud801', '\udc00') }),
);
async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const list: T[] = [];
  for await (const item of items) list.push(item);
  return list;
}

const sent = (key: string) => Buffer.from(key).toString('latin1');

test('no name leaves its part of a key, and different names have different keys', async () => {
  await fc.assert(
    fc.property(names, names, names, (one, other, rest) => {
      expect(tagged(one)).toMatch(/^\{[^{}]+\}$/);
      expect(beforeColon(one)).toMatch(/^[^:{}]+:$/);
      if (one === other) return;
      expect(sent(tagged(one))).not.toBe(sent(tagged(other)));
      expect(sent(beforeColon(one) + rest).startsWith(sent(beforeColon(other)))).toBe(false);
    }),
    { numRuns: 300 },
  );
});

test.each(openers)('%s: a tenant is exported and deleted, and no other one', async (_, open) => {
  const server = await startServer(world);
  const redis = open(world, server.port);
  const [one, other] = [tenant(redis, 'a*'), tenant(redis, 'ab')];
  for (const each of [one, other]) await createCache(each).get('x', () => 'value');
  const key = (name: string) => one.key(name);
  await ask(redis, 'HSET', key('hash'), 'f"\n', '1', 'g', '2');
  await ask(redis, 'RPUSH', key('list'), ...Array.from({ length: 2500 }, (_, index) => String(index)));
  await ask(redis, 'SADD', key('set'), 'm');
  await ask(redis, 'ZADD', key('scores'), '1.5', 'm');
  await ask(redis, 'XADD', key('stream'), '1-1', 'f', 'v');
  await server.call('SET', Buffer.concat([Buffer.from(key('')), Buffer.from([0xff, 0xfe])]), 'binary name');
  const exported = await all(one.exportAll());
  const values = Object.fromEntries(exported.map((each) => [each.key, each.value]));
  expect(values).toMatchObject({
    hash: [
      ['f"\n', '1'],
      ['g', '2'],
    ],
    set: ['m'],
    scores: [['m', '1.5']],
    stream: [['1-1', ['f', 'v']]],
  });
  expect(values.list).toHaveLength(2500);
  expect(String(values['cache:{x}'])).toContain('value');
  expect(exported.find((each) => each.key === 'cache:{x}')?.expiresIn).toBeGreaterThan(0);
  expect(exported.find((each) => each.key === 'set')?.expiresIn).toBeNull();
  expect(await one.deleteAll()).toBe(7);
  expect(await ask(redis, 'KEYS', '*')).toEqual(['tenant:ab:cache:{x}']);
});

test.each(openers)('%s: an export keeps every byte of names and values', async (_, open) => {
  const server = await startServer(world);
  const one = tenant(open(world, server.port), 'a');
  // As text, both would be the same two replacement characters.
  const [first, second] = [Buffer.from([0xff, 0xfe]), Buffer.from([0xfe, 0xff])];
  for (const name of [first, second]) await server.call('SET', Buffer.concat([Buffer.from(one.key('')), name]), name);
  await server.call('SET', one.key('text'), '\ufeffé\0');
  await server.call('HSET', one.key('hash'), first, second, second, 'text');
  await server.call('RPUSH', one.key('list'), first, 'text');
  await server.call('SADD', one.key('set'), first, second);
  await server.call('ZADD', one.key('scores'), '1', first, '2', second);
  await server.call('XADD', one.key('stream'), '1-1', first, second);
  const exported = (await all(one.exportAll())).map(({ key, value }) => [key, value]);
  const expected = [
    [first, first],
    [second, second],
    ['text', '\ufeffé\0'],
    [
      'hash',
      [
        [first, second],
        [second, 'text'],
      ],
    ],
    ['list', [first, 'text']],
    ['set', expect.arrayContaining([first, second])],
    [
      'scores',
      [
        [first, '1'],
        [second, '2'],
      ],
    ],
    ['stream', [['1-1', [first, second]]]],
  ];
  expect(exported).toEqual(expect.arrayContaining(expected));
  expect(exported).toHaveLength(expected.length);
});

test('a value of a module is exported as RESTORE takes it', async () => {
  const server = await startServer(world);
  const one = tenant(openClient(world, server.port), 'a');
  await server.call('SET', one.key('document'), 'content');
  // This server has no modules.
  const { send } = Connection.prototype;
  using _ = vi.spyOn(Connection.prototype, 'send').mockImplementation(async function (this: Connection, words) {
    return words[0] === 'TYPE' ? 'ReJSON-RL' : send.call(this, words);
  });
  const [exported] = await all(one.exportAll());
  await server.call('RESTORE', 'restored', '0', exported?.value as Buffer);
  expect(String(await server.call('GET', 'restored'))).toBe('content');
});

test('the prefix of an ioredis client is respected', async () => {
  const server = await startServer(world);
  const redis = new Ioredis({ port: server.port, keyPrefix: 'shop[1]:' });
  world.defer(() => redis.disconnect());
  const one = tenant(redis, 'a');
  await redis.set(one.key('k'), 'v');
  expect(await all(one.exportAll())).toEqual([{ key: 'k', type: 'string', expiresIn: null, value: 'v' }]);
  expect([await one.deleteAll(), await redis.dbsize()]).toEqual([1, 0]);
});

test('finds the keys on all nodes of a cluster', async () => {
  const { nodes } = await startCluster(world);
  const clients = {
    ioredis: () => {
      const client = new Ioredis.Cluster(nodes.map(({ port }) => ({ host: '127.0.0.1', port })));
      world.defer(() => client.disconnect());
      return client;
    },
    'node-redis': () => {
      const client = createCluster({ rootNodes: nodes.map(({ port }) => ({ socket: { host: '127.0.0.1', port } })) });
      world.defer(() => client.destroy());
      client.connect().catch(() => undefined);
      return client;
    },
  };
  for (const open of Object.values(clients)) {
    const one = tenant(open() as RedisClient, 'a');
    const cache = createCache(one, { memoryTtl: 1 });
    const keys = Array.from({ length: 30 }, (_, index) => `page:${index}`);
    for (const key of keys) await cache.get(key, () => key);
    expect(await all(one.exportAll())).toHaveLength(30);
    expect(await one.deleteAll()).toBe(30);
    expect(await all(one.exportAll())).toEqual([]);
  }
});

test('a pattern only finds what it names', async () => {
  const server = await startServer(world);
  const redis = openClient(world, server.port);
  for (const name of ['a[b]\\*?-^', 'ab', 'a']) {
    await ask(redis, 'SET', name, '1');
    expect(await ask(redis, 'KEYS', literally(name))).toEqual([name]);
  }
});
