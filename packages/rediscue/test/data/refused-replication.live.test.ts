import { expect, test } from 'vitest';
import { type Server, startImitation, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

const urlOf = ({ port }: { port: number }): string => `redis://127.0.0.1:${port}`;

test.concurrent.each([
  'ERR Command disallowed',
  'ERR something that nobody has seen',
  "NOPERM this user has no permissions to run the 'replconf' command",
])('after "%s", a backup reads the keys and says why', async (refusal) => {
  await using world = new World();
  const service = await startImitation(world, 'dragonfly');
  await service.call('MSET', 'a', '1', 'b', '2');
  service.failWith(refusal, /^REPLCONF/);
  const { status, stdout } = await runCommand(world, ['backup', 'create', service.url]);
  expect(stdout).toContain('2 keys');
  expect(stdout.replace(/\s+/g, ' ')).toContain(`because the server refuses replication: ${refusal}`);
  expect(status).toBe(0);
});

test.concurrent('a replica that has lost its primary is not read instead', async () => {
  await using world = new World();
  const replica = await startServer(world, { config: { replicaof: '127.0.0.1 1' } });
  const { status, stderr } = await runCommand(world, ['backup', 'create', urlOf(replica)]);
  expect([status, stderr]).toEqual([3, expect.stringContaining('NOMASTERLINK')]);
});

async function fill({ call }: Pick<Server, 'call'>): Promise<void> {
  const binary = Buffer.from([0, 255, 13, 10]);
  await call('SET', binary, binary, 'EX', '90000');
  // More than a reply may have elsewhere.
  await call('SETRANGE', 'large', String(17 * 2 ** 20), 'x');
  await call('RPUSH', 'list', '', '1', binary, '1');
  await call('SADD', 'set', '1', 'a');
  await call('HSET', 'hash', 'a', '', binary, '2');
  await call('ZADD', 'zset', '-inf', 'a', '0.1', 'b', '1e300', 'c', 'inf', 'd');
  const add = `for i = 1, 250 do redis.call('XADD', KEYS[1], 1e3 * i .. '-' .. 250 - i, 'f' .. i, ('x'):rep(i)) end`;
  await call('EVAL', add, '1', 'stream');
  // Around the limit at which the length of an entry takes one more byte.
  for (const bytes of [16_377, 16_378, 16_379]) await call('XADD', 'stream', '*', 'f', 'x'.repeat(bytes));
  await call('XDEL', 'stream', '2000-248');
  await call('XGROUP', 'CREATE', 'stream', 'group', '0');
  for (const name of ['ana', 'bo'])
    await call('XREADGROUP', 'GROUP', 'group', name, 'COUNT', '2', 'STREAMS', 'stream', '>');
  await call('XGROUP', 'CREATE', 'empty', 'group', '$', 'MKSTREAM');
}

test.concurrent.each([
  ['with DUMP', null],
  ['without DUMP', "ERR unknown command 'DUMP'"],
])('every type comes back from a server %s', async (_, refusal) => {
  await using world = new World();
  const [service, other] = await Promise.all([startImitation(world, 'elasticache'), startServer(world)]);
  await fill(service);
  service.failWith(refusal, /^DUMP/);
  expect(await runCommand(world, ['backup', 'create', service.url])).toMatchObject({ status: 0, stderr: '' });
  const restored = await runCommand(world, ['backup', 'restore', 'latest', '--to', urlOf(other), '--yes']);
  expect(restored.stdout).toContain('Restored 8 keys');
  for (const question of ['DEBUG DIGEST', 'XPENDING stream group', 'XREVRANGE stream + -', 'XLEN stream'])
    expect(await other.call(...question.split(' ')), question).toEqual(await service.call(...question.split(' ')));
});
