import { createRequire } from 'node:module';
import { createClient, createCluster } from '@redis/client';
import { Cluster, Redis } from 'ioredis';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { npmPackage, startCluster, startServer, World } from '../../../../testbed/index.ts';
import { tagged } from '../../src/blocks/names.ts';
import { connectionOf } from '../../src/blocks/redis.ts';
import {
  copyUnprefixedKeys,
  createCache,
  createHistory,
  createLocks,
  createSessions,
  createState,
  LockTakenError,
  protect,
  type RedisClient,
  tenant,
} from '../../src/index.ts';
import { openClient } from './clients.ts';

const world = new World();
afterAll(() => world.end());
const host = '127.0.0.1';

let OldRedis: typeof Redis;
beforeAll(() => {
  OldRedis = createRequire(import.meta.url)(npmPackage('ioredis', '5.0.0'));
}, 300_000);

type Open = (port: number, keyPrefix: string) => Promise<RedisClient & { set(key: string, value: string): unknown }>;

const ioredis = <Client extends Redis | Cluster>(client: Client): Promise<Client> => {
  world.defer(() => client.disconnect());
  return Promise.resolve(client);
};
const nodeRedis = <Client extends { connect(): Promise<unknown>; destroy(): unknown }>(client: Client) => {
  world.defer(() => client.destroy());
  return client.connect().then(() => client as unknown as Awaited<ReturnType<Open>>);
};

const single: Record<string, Open> = {
  'node-redis': (port, keyPrefix) => nodeRedis(createClient({ socket: { host, port }, keyPrefix })),
  'ioredis 5.0': (port, keyPrefix) => ioredis(new OldRedis({ host, port, keyPrefix })),
  ioredis: (port, keyPrefix) => ioredis(new Redis({ host, port, keyPrefix })),
};
const clustered: Record<string, Open> = {
  'node-redis': (port, keyPrefix) => nodeRedis(createCluster({ rootNodes: [{ socket: { host, port } }], keyPrefix })),
  ioredis: (port, keyPrefix) => ioredis(new Cluster([{ host, port }], { keyPrefix })),
};

/** Two applications use the same names in every block. */
async function expectApart(open: Open, port: number, keys: () => Promise<unknown[]>): Promise<void> {
  const prefixes = ['shop[1]:', 'blog:'];
  const apps = await Promise.all(prefixes.map(async (prefix) => ({ prefix, client: await open(port, prefix) })));
  for (const { prefix, client } of apps) {
    const acme = tenant(protect(client), 'acme');
    await client.set(acme.key('plan'), prefix);
    await createCache(acme).get('a', () => prefix, { tags: ['tag'] });
    for (const id of ['a', 'b']) await createSessions(acme).set(id, prefix);
    await createSessions(acme).destroy('b');
    await createHistory(acme).append('a', prefix);
    await createState(acme, 'a').update((old) => old ?? prefix);
    await createLocks(acme, { ttl: '1h' }).acquire('a');
  }
  const all = (await keys()).map(String);
  expect(all.filter((key) => !prefixes.some((prefix) => key.startsWith(`${prefix}tenant:acme:`)))).toEqual([]);
  for (const { prefix, client } of apps) {
    const acme = tenant(client, 'acme');
    const cache = createCache(acme);
    expect([
      await cache.get('a', () => 'loaded'),
      await createSessions(acme).get('a'),
      (await createHistory(acme).read('a')).messages,
      (await createState(acme, 'a').get()).value,
    ]).toEqual([prefix, prefix, [prefix], prefix]);
    await expect(createLocks(acme).acquire('a')).rejects.toThrow(LockTakenError);
    await cache.deletePrefix('a');
    const exported: Record<string, unknown> = {};
    for await (const { key, value } of acme.exportAll()) exported[String(key)] = value;
    expect(exported).toMatchObject({ plan: prefix, 'session:{a}': JSON.stringify(prefix) });
    expect(exported).not.toHaveProperty(['cache:{a}']);
    expect(await acme.deleteAll()).toBe(Object.keys(exported).length);
  }
  expect(await keys()).toEqual([]);
}

test.each(Object.entries(single))('%s: every block keeps to the prefix', async (_, open) => {
  const server = await startServer(world);
  await expectApart(open, server.port, async () => (await server.call('KEYS', '*')) as unknown[]);
});

test('in a cluster, too', async () => {
  const { nodes } = await startCluster(world);
  const keys = async () => (await Promise.all(nodes.map((node) => node.call('KEYS', '*')))).flat();
  for (const open of Object.values(clustered)) await expectApart(open, nodes[0]?.port as number, keys);
});

/** `old` has no prefix, so it writes what older versions of the library wrote. */
async function expectCopied(old: RedisClient, client: RedisClient): Promise<void> {
  const ids = Array.from({ length: 120 }, (_, index) => `é\n{${index}}`);
  for (const id of ids) await createSessions(old, { ttl: '1h' }).set(id, id);
  await createSessions(old, { name: 'admin' }).set('a', 'admin');
  for (const name of ['old', 'both']) await createState(old, name).set('old');
  const chats = createHistory(tenant(old, 'acme'));
  await chats.append('a', 'cleared');
  await chats.clear('a');
  for (const text of ['one', 'two']) await chats.append('a', text);
  const lock = await createLocks(old).acquire('a');

  const [first, second, third] = ids as [string, string, string];
  const acme = tenant(client, 'acme');
  const readAll = async () => [
    ...(await Promise.all([first, second, third].map((id) => createSessions(client).get(id)))),
    await createSessions(client, { name: 'admin' }).get('a'),
    ...(await Promise.all(['old', 'both'].map(async (name) => (await createState(client, name).get()).value))),
    (await createHistory(acme).read('a')).messages,
  ];
  expect(await readAll()).toEqual([null, null, null, null, undefined, undefined, []]);
  expect([(await acme.exportAll().next()).done, await acme.deleteAll()]).toEqual([true, 0]);
  expect(await createLocks(client).run('a', () => 'ran')).toBe('ran');
  await lock.release();

  await createState(client, 'both').set('new');
  await createSessions(client).destroy(first);
  expect(await copyUnprefixedKeys(client)).toEqual({ copied: 121, skipped: 2 });
  expect(await readAll()).toEqual([null, second, third, null, 'old', 'new', ['one', 'two']]);
  const ttlOf = async (key: string) => Number(await connectionOf(client).send(['PTTL', key]));
  expect(await ttlOf('state:{old}')).toBe(-1);
  expect(await ttlOf(`session:${tagged(third)}`)).toSatisfy((ms: number) => ms > 3_000_000 && ms < 3_600_000);
  expect(await ttlOf('tenant:acme:history:{a}:cleared')).toBeGreaterThan(0);

  // What has ended since stays so, also when Redis no longer remembers the logout.
  await createSessions(client).destroy(second);
  for (const id of [first, second]) await connectionOf(client).send(['DEL', `session:${tagged(id)}:ended`]);
  await acme.deleteAll();
  expect(await copyUnprefixedKeys(client)).toEqual({ copied: 0, skipped: 123 });
  expect(await copyUnprefixedKeys(client, { names: ['admin'] })).toEqual({ copied: 1, skipped: 0 });
  expect(await readAll()).toEqual([null, null, third, 'admin', 'old', 'new', []]);
  expect([await createSessions(old).get(second), (await createState(old, 'both').get()).value]).toEqual([
    second,
    'old',
  ]);
  expect(await copyUnprefixedKeys(old)).toEqual({ copied: 0, skipped: 0 });
}

test.each(Object.entries(single))('%s: keys without the prefix count only after they are copied', async (_, open) => {
  for (const prefix of ['shop:', 'tenant:shop:']) {
    const { port } = await startServer(world);
    await expectCopied(openClient(world, port), protect(await open(port, prefix)));
  }
});

test('keys are copied in a cluster, also if the prefix moves them to another node', async () => {
  const { nodes } = await startCluster(world);
  const port = nodes[0]?.port as number;
  for (const open of Object.values(clustered))
    for (const prefix of ['shop:', '{shop}:']) {
      await expectCopied(await open(port, ''), await open(port, prefix));
      await Promise.all(nodes.map((node) => node.call('FLUSHALL')));
    }
});

test('a user who is limited to the prefix can use the blocks', async () => {
  const password = world.secret();
  const server = await startServer(world, { config: { user: `app on >${password} ~shop:* +@all` } });
  const socket = { host, port: server.port };
  const acme = tenant(await nodeRedis(createClient({ socket, username: 'app', password, keyPrefix: 'shop:' })), 'acme');
  await server.call('SET', 'tenant:acme:state:{a}', 'of another application');
  expect((await createState<number>(acme, 'a').update((count = 0) => count + 1)).value).toBe(1);
  await expect(copyUnprefixedKeys(acme.client)).rejects.toMatchObject({ code: 'auth/command-denied' });
  expect([await acme.deleteAll(), await server.call('DBSIZE')]).toEqual([1, 1]);
});
