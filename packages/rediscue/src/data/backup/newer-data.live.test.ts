import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { listen, startServer, World } from '../../../../../testbed/index.ts';
import { Crc64 } from '../../redis/rdb/crc64.ts';
import { parseTarget } from '../../redis/target/index.ts';
import { conditionOf } from './catalogue/condition.ts';
import { createBackup } from './create/index.ts';
import { defaultNames } from './restore/data-folder.ts';
import { saveCurrentData } from './restore/safety-copy.ts';
import { countKeys } from './restore/some-keys.ts';
import { restoreToFolder } from './restore/to-folder.ts';
import { restoreToServer } from './restore/to-server.ts';
import { openStore } from './stores/index.ts';

const { signal } = new AbortController();
const onProgress = () => undefined;
const targetOf = (port: number) =>
  parseTarget(`redis://127.0.0.1:${port}`, { kind: 'argument', name: null, place: null }, {});

let world: World;
beforeAll(() => {
  world = new World();
});
afterAll(() => world.end());

/** Two keys, the second of type 33, which came with Redis 8.12. */
function newerSnapshot(): Buffer {
  const items = [254, 0, 251, 2, 0, 0, 1, 0x61, 1, 0x31, 33, 1, 0x62, 3, 254, 9, 255, 255];
  const bytes = Buffer.concat([Buffer.from('REDIS0017'), Buffer.from(items), Buffer.alloc(8)]);
  const checksum = new Crc64();
  checksum.update(bytes, 0, bytes.length - 8);
  checksum.writeTo(bytes, bytes.length - 8);
  return bytes;
}

/** A server of the next version, which can only say who it is and send its snapshot. */
async function startNewer(snapshot: Buffer): Promise<number> {
  const info = 'redis_version:8.12.0\r\nredis_mode:standalone\r\nrole:master\r\nloading:0\r\ndb0:keys=2,expires=0\r\n';
  const answers: Record<string, string | Buffer> = {
    PING: '+PONG\r\n',
    INFO: `$${info.length}\r\n${info}\r\n`,
    REPLCONF: '+OK\r\n',
    PSYNC: Buffer.concat([Buffer.from(`+FULLRESYNC ${'b'.repeat(40)} 100\r\n$${snapshot.length}\r\n`), snapshot]),
  };
  const { port } = await listen(world, (socket) =>
    socket.on('data', (bytes) => {
      for (const [, name = ''] of bytes.toString('latin1').matchAll(/\*\d+\r\n\$\d+\r\n(\w+)\r\n/g))
        socket.write(answers[name.toUpperCase()] ?? '-NOPERM not allowed\r\n');
    }),
  );
  return port;
}

it('saves data of a newer server whole, and restores it as a whole only', async () => {
  const snapshot = newerSnapshot();
  const store = await openStore(join(world.folder, 'store'), {});
  const save = async (bytes: Buffer) =>
    createBackup({
      target: targetOf(await startNewer(bytes)),
      store,
      encrypt: null,
      incident: false,
      onProgress,
      signal,
    });
  const manifest = await save(snapshot);
  expect(manifest.shards).toMatchObject([{ keys: 2, notAnalysed: { from: 19, why: 'no value type 33' } }]);
  expect(await conditionOf(store, signal)).toMatchObject({ emptied: [], damaged: [] });

  const readable = { store, decrypt: null };
  const folder = join(world.folder, 'restored');
  await restoreToFolder(readable, manifest, folder, defaultNames, signal);
  expect(readFileSync(join(folder, 'dump.rdb'))).toEqual(snapshot);

  const server = await startServer(world);
  await server.call('SET', 'present', '1');
  const newerData = { code: 'backup/newer-data' };
  await expect(
    restoreToServer({ readable, manifest, target: targetOf(server.port), keptAs: null, onProgress, signal }),
  ).rejects.toMatchObject(newerData);
  expect(String(await server.call('GET', 'present'))).toBe('1');
  const all = { patterns: [], databases: [], prefix: null, into: null };
  await expect(countKeys(readable, manifest, all, signal)).rejects.toMatchObject(newerData);

  snapshot[22] = 7;
  await expect(save(snapshot)).rejects.toMatchObject({ code: 'backup/snapshot-damaged' });
});

it('promises no undo for such data', async () => {
  const saving = saveCurrentData({
    target: targetOf(await startNewer(newerSnapshot())),
    store: await openStore(join(world.folder, 'safety'), {}),
    gap: { follow: () => ({ isWanted: async () => false, keep: onProgress }), noteCopy: async () => undefined },
    keys: null,
    safety: null,
    isForUndo: true,
    signal,
  });
  await expect(saving).rejects.toMatchObject({ code: 'backup/no-way-back', hint: expect.stringContaining('--dir') });
});
