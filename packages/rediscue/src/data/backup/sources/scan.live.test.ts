import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startServer, Workload, World } from '../../../../../../testbed/index.ts';
import { keyPattern } from '../../../redis/index.ts';
import { ContentDigest, readSnapshot } from '../../../redis/rdb/index.ts';
import { parseTarget } from '../../../redis/target/index.ts';
import { contentsOf } from '../../archive/archive.fixture.ts';
import { createBackup } from '../create/index.ts';
import { shardContent } from '../format/shard-content.ts';
import { countKeys } from '../restore/some-keys.ts';
import { restoreToServer } from '../restore/to-server.ts';
import { openStore } from '../stores/index.ts';

const signal = new AbortController().signal;
const onProgress = () => undefined;
const targetAt = (port: number) =>
  parseTarget(`redis://127.0.0.1:${port}`, { kind: 'argument', name: null, place: null }, {});

it('backs up and restores a server that has no replication', async () => {
  await using world = new World();
  const usual = await startServer(world);
  const managed = await startServer(world, { config: { 'rename-command': ['PSYNC ""', 'SYNC ""'] } });
  const client = await usual.client();
  const workload = new Workload(3);
  for (let step = 0; step < 600; step += 1) await workload.step(client);
  // A key that expired during the test would be in one reading and not in the other.
  const prolong =
    "for _, key in ipairs(redis.call('KEYS', '*')) do if redis.call('PTTL', key) >= 0 then " +
    "redis.call('EXPIRE', key, 900) end end";
  for (let db = 0; db < 8; db += 1) {
    await client.call('SELECT', String(db));
    await client.call('EVAL', prolong, '0');
  }
  client.close();
  const readable = async (name: string) => ({ store: await openStore(join(world.folder, name), {}), decrypt: null });
  const [first, second] = [await readable('first'), await readable('second')];
  const make = (port: number, { store }: typeof first) =>
    createBackup({ target: targetAt(port), store, encrypt: null, incident: false, onProgress, signal });

  const manifest = await make(usual.port, first);
  await restoreToServer({
    readable: first,
    manifest,
    target: targetAt(managed.port),
    keptAs: null,
    onProgress,
    signal,
  });
  const scanned = await make(managed.port, second);
  expect(scanned).toMatchObject({ notSaved: [{ what: 'a single point in time' }], server: manifest.server });
  const digest = new ContentDigest();
  for (const shard of scanned.shards)
    await readSnapshot(shardContent(second, shard, signal), { contents: digest, onLibrary: digest.library });
  expect(digest.result()).toEqual((await contentsOf(usual)).contents);
});

it('saves no key without its TTL while keys come and go, and gives no two keys one name', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { 'rename-command': ['PSYNC ""', 'SYNC ""', 'DUMP ""'] } });
  const client = await server.client();
  await client.call('MSET', 'a:1', '', 'b:1', '', 'c:2', '');
  const toggle =
    "for i = 1, 200 do local key = redis.sha1hex(ARGV[1] .. i):sub(1, 2) if redis.call('DEL', key) == 0 then " +
    "redis.call('SET', key, 1, 'EX', 900) end end";
  const store = await openStore(join(world.folder, 'store'), {});
  let isDone = false;
  const app = (async () => {
    while (!isDone) await client.call('EVAL', toggle, '0', String(Math.random()));
  })();
  const target = targetAt(server.port);
  const manifest = await createBackup({ target, store, encrypt: null, incident: false, onProgress, signal });
  isDone = true;
  await app;
  client.close();
  expect(manifest.shards[0]?.databases.map(({ keys, expiring }) => keys - expiring)).toEqual([3]);

  const renamed = { databases: [], prefix: Buffer.from('old:'), into: null };
  const count = (...patterns: string[]) =>
    countKeys({ store, decrypt: null }, manifest, { ...renamed, patterns: patterns.map(keyPattern) }, signal);
  expect(await count('a:*', 'c:*')).toMatchObject({ count: 2 });
  await expect(count('a:*', 'b:*')).rejects.toMatchObject({ code: 'cli/conflicting-options' });
});
