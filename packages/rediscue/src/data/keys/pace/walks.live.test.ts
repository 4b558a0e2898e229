import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { listenSlowly, startServer, World } from '../../../../../../testbed/index.ts';
import { parseTarget } from '../../../redis/target/index.ts';
import { createBackup } from '../../backup/create/index.ts';
import { openStore } from '../../backup/stores/index.ts';
import {
  deleteKeys,
  expireKeys,
  type KeyServers,
  LiveServer,
  loadCommands,
  restoreExpiry,
  restoreKeys,
} from '../index.ts';
import { addressOf } from '../live/address.fixture.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const { signal } = new AbortController();
const ignore = (): void => undefined;

async function farServer(keys: number) {
  const near = await startServer(world);
  await near.call('DEBUG', 'POPULATE', `${keys}`);
  const server = await LiveServer.open(addressOf(await listenSlowly(world, { port: near.port }, 5)), signal);
  world.defer(() => server.close());
  const file: Buffer[] = [];
  const keep = async (records: Buffer): Promise<void> => void file.push(records);
  return { near, server, file, keep, servers: [{ server, slots: null }] as KeyServers };
}

it.each(['+eval', '-eval'])('%s: saves large batches before it deletes, and keeps a changed key', async (rule) => {
  const { near, server, servers, file, keep } = await farServer(1500);
  await near.call('ACL', 'SETUSER', 'default', rule);
  const write = async (records: Buffer): Promise<void> => {
    if (file.length === 0) expect(await near.call('DBSIZE')).toBe(1500);
    await near.call('SET', 'key:700', 'new', 'XX');
    await keep(records);
  };
  expect(await deleteKeys(server, '*', write, signal, ignore)).toMatchObject({ deleted: 1500, failed: 0 });
  expect(file.length).toBeLessThan(6);
  expect(await restoreKeys(Readable.from(file), servers, ignore)).toMatchObject({ restored: 1500, left: 0 });
  expect(String(await near.call('GET', 'key:700'))).toBe('new');
});

it('undoes TTLs that were set after a slow sync', async () => {
  const { server, servers, file, keep } = await farServer(100);
  const slowly = (records: Buffer): Promise<void> => sleep(1200).then(() => keep(records));
  await expireKeys(server, { match: '*', withinMs: 900_000, jitter: 0.2 }, slowly, signal, ignore);
  expect(await restoreExpiry(Readable.from(file), servers, ignore)).toMatchObject({ restored: 100, left: 0 });
});

it('asks nothing of its own within a long transaction of a file', async () => {
  const { servers } = await farServer(1);
  const file = Readable.from([Buffer.from(`MULTI\n${'INCR n\n'.repeat(5000)}INCR key:0\nEXEC\n`)]);
  expect((await loadCommands(file, servers, signal, ignore)).failures).toMatchObject([{ number: 5002 }]);
});

it('backs up large values a few at a time', async () => {
  const config = { 'rename-command': ['PSYNC ""', 'SYNC ""'], 'client-output-buffer-limit': 'normal 4mb 0 0' };
  const server = await startServer(world, { config });
  const client = await server.client();
  for (let id = 0; id < 20; id++) await client.call('SET', `key:${id}`, randomBytes(900_000));
  const target = parseTarget(`redis://127.0.0.1:${server.port}`, { kind: 'argument', name: null, place: null }, {});
  const store = await openStore(`${world.folder}/store`, {});
  const manifest = await createBackup({ target, store, encrypt: null, incident: false, onProgress: ignore, signal });
  expect(manifest.shards[0]?.databases).toMatchObject([{ keys: 20 }]);
});
