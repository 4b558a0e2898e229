import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { overwrite, serverBinary, startServer, World } from '../../../../../testbed/index.ts';
import { parseTarget } from '../../redis/target/index.ts';
import { findServerProgram } from '../../stack/files/server-program.ts';
import { findBackup } from './catalogue/index.ts';
import { createBackup } from './create/index.ts';
import { type DrillRecord, drillRestore } from './drill.ts';
import { storeErrors } from './stores/errors.ts';
import { type BackupStore, openStore } from './stores/index.ts';

const { signal } = new AbortController();

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

async function records(store: BackupStore): Promise<DrillRecord[]> {
  const all: DrillRecord[] = [];
  for await (const { name } of store.list('drills/', { signal })) {
    let text = '';
    for await (const chunk of store.get(name, { signal })) text += String(chunk);
    all.push(JSON.parse(text));
  }
  return all;
}

it('a drill saves its measurements, even if it fails', async () => {
  const server = await startServer(world);
  await server.call('SET', 'a', '1');
  const folder = join(world.folder, 'store');
  const store = await openStore(folder, {});
  const target = parseTarget(`redis://127.0.0.1:${server.port}`, { kind: 'argument', name: null, place: null }, {});
  const { id, shards } = await createBackup({
    target,
    store,
    encrypt: null,
    incident: false,
    onProgress: () => undefined,
    signal,
  });
  const { path: program } = await findServerProgram(serverBinary);
  const drill = async () =>
    drillRestore(store, {
      readable: { store, decrypt: null },
      backup: await findBackup(store, id, signal),
      program,
      scratch: world.folder,
      archivedUntil: null,
      replayArchive: () => Promise.reject(new Error('there is no archive')),
      onStep: () => undefined,
      signal,
    });

  const good = await drill();
  expect(good).toMatchObject({ backup: id, failure: null, keys: 1 });
  expect(good.recoveryMs).toBeGreaterThan(0);
  expect(good.lossMs).toBeGreaterThan(0);
  expect((await findBackup(store, id, signal)).verified).toMatchObject({ recoveryMs: good.recoveryMs });

  const put = vi.spyOn(store, 'put');
  put.mockRejectedValue(storeErrors.failed({ address: folder, doing: 'writing to', why: 'permission denied' }));
  await expect(drill()).rejects.toMatchObject({
    code: 'store/failed',
    exit: 3,
    message: expect.stringContaining('passed the check'),
  });
  put.mockRestore();

  overwrite(join(folder, shards[0]?.file ?? ''), 20, 'damage');
  await expect(drill()).rejects.toMatchObject({ code: 'backup/unreadable', exit: 3 });
  expect((await findBackup(store, id, signal)).verified).toBeNull();
  expect((await records(store)).toSorted((one, other) => one.drilledAt.localeCompare(other.drilledAt))).toEqual([
    good,
    expect.objectContaining({ backup: id, failure: 'backup/unreadable', recoveryMs: null }),
  ]);
});
