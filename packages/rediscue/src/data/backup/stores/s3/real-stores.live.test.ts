import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { can, serverBinary, smallDisk, startProxy, startServer, World } from '../../../../../../../testbed/index.ts';
import { parseTarget } from '../../../../redis/target/index.ts';
import { findServerProgram } from '../../../../stack/files/server-program.ts';
import { findBackup, listBackups } from '../../catalogue/index.ts';
import { createBackup } from '../../create/index.ts';
import { verifyBackup } from '../../verify.ts';
import { openStore } from '../index.ts';
import { realStores, startRealStore } from './real-stores.fixture.ts';

const { signal } = new AbortController();
const mebibyte = 1024 * 1024;
const mebibytes = 100;

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

async function* random(count: number, onMebibyte: (index: number) => void = () => undefined): AsyncGenerator<Buffer> {
  for (let index = 0; index < count; index += 1) {
    onMebibyte(index);
    yield randomBytes(mebibyte);
  }
}

// Only `npm run stores` runs these: they need programs that few machines have.
describe.each(realStores)('%s', (name) => {
  it('holds a backup of 100 MiB that can be restored', async () => {
    const redis = await startServer(world);
    const client = await redis.client();
    for (let key = 0; key < mebibytes; key += 1) await client.call('SET', `key:${key}`, randomBytes(mebibyte));
    client.close();
    const { url, environment } = await startRealStore(world, name);
    const store = await openStore(`${url}/shop`, environment);
    const target = parseTarget(`redis://127.0.0.1:${redis.port}`, { kind: 'argument', name: null, place: null }, {});
    const manifest = await createBackup({
      target,
      store,
      encrypt: null,
      incident: false,
      onProgress: () => undefined,
      signal,
    });
    expect(manifest.shards[0]?.bytes).toBeGreaterThan(mebibytes * mebibyte);
    expect(await listBackups(store, signal)).toMatchObject({ backups: [{ manifest: { id: manifest.id } }] });
    const { path: program } = await findServerProgram(serverBinary);
    await verifyBackup({
      readable: { store, decrypt: null },
      backup: await findBackup(store, manifest.id, signal),
      program,
      scratch: world.folder,
      onStep: () => undefined,
      signal,
    });
  });

  it('lists nothing of an upload that was cut off', async () => {
    const { url, environment, port } = await startRealStore(world, name);
    const proxy = await startProxy(world, port);
    const cut = await openStore(url, { ...environment, AWS_ENDPOINT_URL: `http://127.0.0.1:${proxy.port}` });
    const content = random(mebibytes, (index) => {
      if (index === mebibytes / 2) proxy.lead(null);
    });
    await expect(cut.put('data', content, { signal })).rejects.toMatchObject({ code: 'store/failed' });
    const store = await openStore(url, environment);
    for await (const { name: listed } of store.list('', { signal })) expect(listed).toBe('nothing');
    expect(await store.removeUnfinished('', new Date(Date.now() + 60_000), { signal })).toBe(1);
  });

  // Ceph's disk is memory here.
  it.runIf(can('mounts') && name !== 'Ceph')('lists nothing of an upload that filled its disk', async () => {
    const disk = join(world.folder, 'small');
    smallDisk(world, disk, 2 * mebibytes * mebibyte);
    const { url, environment } = await startRealStore(world, name, disk);
    const store = await openStore(url, environment);
    await expect(store.put('data', random(4 * mebibytes), { signal })).rejects.toMatchObject({
      code: 'store/failed',
      message: expect.stringContaining('full'),
    });
    for await (const { name: listed } of store.list('', { signal })) expect(listed).toBe('nothing');
  });
});
