import { randomBytes } from 'node:crypto';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { startServer, World } from '../../../../../../testbed/index.ts';
import { addressOf } from '../live/address.fixture.ts';
import { LiveServer, type ServerAddress } from '../live/server.ts';
import { deleteKeys } from './delete.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const { signal } = new AbortController();
async function deleteAll(address: ServerAddress) {
  const kept: Buffer[] = [];
  const server = await LiveServer.open(address, signal);
  const keep = async (commands: Buffer) => {
    kept.push(commands);
  };
  const done = await deleteKeys(server, '*', keep, signal, () => undefined).finally(() => server.close());
  return { ...done, kept };
}

it('does not copy a key whose one big element hides among small ones', async () => {
  const server = await startServer(world);
  const client = await server.client();
  await client.call('RPUSH', 'list', ...Array.from({ length: 600 }, (_, index) => `${index}`.padEnd(100)));
  await client.call('RPUSH', 'list', randomBytes(17 * 1024 * 1024));
  await client.call('SET', 'other', 'x');
  expect(await deleteAll(addressOf(server))).toMatchObject({ deleted: 1, tooBig: 1, failed: 0 });
  // The small key's copy, and the comparison with it.
  expect(await client.info('cmdstat_dump')).toMatch(/^calls=2,/);
  client.close();
});

it('copies no more at a time than others can wait for', async () => {
  // More than 4 MB at once is refused.
  const server = await startServer(world, { config: { 'client-output-buffer-limit': 'normal 4mb 0 0' } });
  const client = await server.client();
  for (let id = 0; id < 20; id++) await client.call('SET', `key:${id}`, randomBytes(900_000));
  const { kept, ...done } = await deleteAll(addressOf(server));
  expect(done).toMatchObject({ deleted: 20, tooBig: 0, failed: 0 });
  expect(Math.max(...kept.map(({ length }) => length))).toBeLessThan(1_100_000);
  client.close();
});

it('leaves a key whose copy is larger than an answer may be, and takes those beside it', async () => {
  const server = await startServer(world);
  const client = await server.client();
  for (const [key, bytes] of Object.entries({ small: 10, large: 200_000, middle: 1000 }))
    await client.call('SET', key, randomBytes(bytes));
  expect(await deleteAll(addressOf(server, { replyBytes: 100_000 }))).toMatchObject({
    deleted: 2,
    tooBig: 1,
    failed: 0,
  });
  expect(await client.call('EXISTS', 'large')).toBe(1);
  client.close();
});

it('deletes a key with the latest expiry, and reports a TTL that it may not read', async () => {
  const server = await startServer(world);
  await server.call('SET', 'lock', 'x', 'PXAT', '9223372036854775807');
  expect(await deleteAll(addressOf(server))).toMatchObject({ deleted: 1, failed: 0 });
  await server.call('SET', 'lock', 'x');
  await server.call('ACL', 'SETUSER', 'default', '-pttl');
  expect(await deleteAll(addressOf(server))).toMatchObject({ deleted: 0, failed: 1 });
});

it.each(['+eval', '-eval'])('says which part of its copy is of deleted keys when it stops (ACL %s)', async (rule) => {
  const server = await startServer(world);
  await server.call('DEBUG', 'POPULATE', '3000');
  await server.call('ACL', 'SETUSER', 'default', rule);
  const live = await LiveServer.open(addressOf(server), signal);
  let kept = '';
  const keep = async (commands: Buffer) => {
    kept += commands.toString('latin1');
  };
  const marks: number[] = [];
  const onUnused = (bytes: number) => {
    if (marks.length === 5) throw new Error('stopped');
    marks.push(kept.length - bytes);
  };
  await expect(deleteKeys(live, '*', keep, signal, () => undefined, onUnused)).rejects.toThrow('stopped');
  live.close();
  const used = kept.slice(0, marks.at(-1));
  const names = used.match(/key:\d+/g) ?? [];
  expect([used.length < kept.length, used.endsWith('REPLACE\r\n')]).toEqual([true, true]);
  expect([await server.call('EXISTS', ...names), await server.call('DBSIZE')]).toEqual([0, 3000 - names.length]);
});
