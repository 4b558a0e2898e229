import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startServer, World } from '../../../../../../testbed/index.ts';
import { parseTarget } from '../../../redis/target/index.ts';
import { createBackup } from '../create/index.ts';
import { openStore } from '../stores/index.ts';
import { isWrittenTo } from './other-writers.ts';
import { restoreToServer } from './to-server.ts';

const signal = new AbortController().signal;
const onProgress = () => undefined;

it('reports what the server has, also while programs write to it', async () => {
  await using world = new World();
  const server = await startServer(world);
  const target = parseTarget(`redis://127.0.0.1:${server.port}`, { kind: 'argument', name: null, place: null }, {});
  const client = await server.client();
  for (let n = 0; n < 500; n += 1) await client.call('SET', `key:${n}`, 'then');
  await client.call('SET', 'short', '1', 'PX', '3000');
  await client.call('PEXPIREAT', 'key:1', '9223372036854775807');
  const store = await openStore(join(world.folder, 'store'), {});
  const manifest = await createBackup({ target, store, encrypt: null, incident: false, onProgress, signal });
  const restore = () =>
    restoreToServer({ readable: { store, decrypt: null }, manifest, target, keptAs: null, onProgress, signal });
  await new Promise((resolve) => setTimeout(resolve, 3000));
  expect(await restore()).toEqual({ keys: 500, expired: 1, missing: null });
  expect(await isWrittenTo(target, signal)).toBe(false);

  let isOver = false;
  const write = async () => {
    for (let n = 0; !isOver; n += 1) {
      await client.call('SET', `new:${n % 10}`, String(n));
      await client.call('DEL', 'key:7');
    }
  };
  const writing = write();
  expect(await isWrittenTo(target, signal)).toBe(true);
  expect(await restore()).toEqual({ keys: 509, expired: 1, missing: 1 });
  isOver = true;
  await writing;
  client.close();
});

it('accepts that a waiting worker takes a job, but not that keys are evicted', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { 'maxmemory-policy': 'volatile-lru' } });
  const target = parseTarget(`redis://127.0.0.1:${server.port}`, { kind: 'argument', name: null, place: null }, {});
  const [client, worker] = [await server.client(), await server.client()];
  await client.call('EVAL', "for n = 1, 1000 do redis.call('SETEX', n, 300, string.rep('x', 9000)) end", '0');
  await client.call('RPUSH', 'jobs', 'a');
  const store = await openStore(join(world.folder, 'store'), {});
  const manifest = await createBackup({ target, store, encrypt: null, incident: false, onProgress, signal });
  const restore = () =>
    restoreToServer({ readable: { store, decrypt: null }, manifest, target, keptAs: null, onProgress, signal });
  await client.call('DEL', 'jobs');
  const job = worker.call('BRPOP', 'jobs', '0');
  expect(await restore()).toMatchObject({ missing: 1 });
  await job;
  await client.call('CONFIG', 'SET', 'maxmemory', '6mb');
  await expect(restore()).rejects.toThrow('keys again');
  for (const each of [client, worker]) each.close();
});
