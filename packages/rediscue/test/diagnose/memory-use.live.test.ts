import { afterEach, beforeEach, expect, test } from 'vitest';
import { type Client, startServer, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';

let world: World;
let client: Client;
let url: string;
beforeEach(async () => {
  world = new World();
  const server = await startServer(world, { config: { 'slowlog-log-slower-than': '-1' } });
  client = await server.client();
  url = `redis://127.0.0.1:${server.port}`;
});
afterEach(() => world.end());

/** Runs a command, given as Lua arguments, for i = 1 … count. */
const fill = (count: number, command: string, database = 0): Promise<unknown> =>
  client.call('EVAL', `redis.call('SELECT', ${database}) for i = 1, ${count} do redis.call(${command}) end`, '0');

async function limitTo(share: number, policy: string): Promise<void> {
  await client.call('CONFIG', 'SET', 'maxmemory-policy', policy);
  await client.call('CONFIG', 'SET', 'maxmemory', String(Math.round(Number(await client.info('used_memory')) * share)));
}

const screen = async (): Promise<string> =>
  (await rediscue(world, ['diagnose', url, '--budget', '25s'])).stdout.replace(/\s+/g, ' ');

test('a few big keys among many small ones are named, with more advice than a higher limit', async () => {
  await fill(5000, "'SET', 'item:' .. i, i");
  await fill(20, "'LPUSH', 'reply:' .. i, string.rep('x', 500000)");
  await limitTo(0.9, 'noeviction');
  expect(await screen()).toMatch(/About \d+ keys like reply:\* take .* Raise the limit .* `rediscue keys`/);
});

test.each(['volatile-lru', 'allkeys-lru'])('%s evicts the sessions of another database', async (policy) => {
  await fill(2000, "'SET', 'sess:' .. redis.sha1hex(i), string.rep('x', 1000), 'EX', 9000 + i", 2);
  await fill(8000, "'SET', 'cache:page:' .. i, string.rep('x', 1000)");
  await limitTo(0.95, policy);
  expect(await screen()).toMatch(/sessions.*sess:\* in database 2.*cache:page:\* takes/);
});

test('sessions beside a cache that expires are no fault under volatile-lru', async () => {
  await fill(500, "'SET', 'sess:' .. redis.sha1hex(i), 'x', 'EX', 9000 + i", 2);
  await fill(8000, "'SET', 'cache:page:' .. i, string.rep('x', 1000), 'EX', 900 + i");
  await limitTo(0.95, 'volatile-lru');
  expect(await screen()).toMatch(/Redis is working.*most of those are cache:page:\*/);
});

test('the samples of a full cache in many databases are few, and are not measured', async () => {
  for (const database of [0, 1, 2, 3, 4]) await fill(2000, "'SET', 'page:' .. i, string.rep('x', 1000)", database);
  await limitTo(1.1, 'allkeys-lru');
  await client.call('CONFIG', 'RESETSTAT');
  expect(await screen()).toContain('Redis is working');
  const counts = String(await client.call('INFO', 'commandstats'));
  expect(counts).toMatch(/cmdstat_scan:calls=3,/);
  expect(counts).toMatch(/cmdstat_type:calls=2,/);
});

test('the size of big jobs is named', async () => {
  await client.call('SADD', '_kombu.binding.celery', 'celery\x06\x16\x06\x16celery');
  await fill(30, "'LPUSH', 'celery', string.rep('x', 600000)");
  expect(await screen()).toMatch(/Each job (in celery )?takes about \d+ KiB/);
});

test('a prefix is not blamed for the memory of a database that was not sampled', async () => {
  await fill(10_000, "'SET', 'item:' .. i, string.rep('x', 1000)");
  for (const database of [1, 2]) await fill(3000, "'SET', 'flag:' .. i, i", database);
  await fill(2000, "'SET', 'report:' .. i, string.rep('x', 8000)", 3);
  await limitTo(0.9, 'noeviction');
  expect(await screen()).toMatch(/item:\* takes [34]\d % of the memory\. About \d+ MiB are unexplained/);
});

test('the keys that a user may read are not blamed for all others', async () => {
  await fill(1000, "'SET', 'mine:' .. i, string.rep('x', 1000)");
  await fill(9000, "'SET', 'other:' .. i, string.rep('x', 1000)");
  await client.call('ACL', 'SETUSER', 'default', 'resetkeys', '~mine:*');
  await limitTo(0.9, 'noeviction');
  expect(await screen()).toContain('may be in keys outside the sample');
});
