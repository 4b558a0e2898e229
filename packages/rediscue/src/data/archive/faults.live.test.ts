import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  can,
  overwrite,
  type Server,
  smallDisk,
  startObjectStore,
  startServer,
  World,
} from '../../../../../testbed/index.ts';
import { openStore } from '../backup/stores/index.ts';
import { contentsOf, restored, startArchive } from './archive.fixture.ts';
import type { ArchiveEvent } from './index.ts';

const mebibyte = 1024 * 1024;

async function write(server: Server, from: number): Promise<Awaited<ReturnType<typeof contentsOf>>> {
  const client = await server.client();
  for (let n = from; n < from + 50; n += 1) await client.call('SET', `key:${n}`, 'x'.repeat(n));
  client.close();
  return contentsOf(server);
}

/** The name of a segment that says that nothing was written: it begins and ends at one offset. */
const isEmpty = (file: string): boolean => /\/(\d{16})-\1-[^/]*$/.test(file);

/** Changes a byte in the middle of the last file below a folder that holds something. */
function damageLast(folder: string): void {
  const files = readdirSync(folder, { recursive: true }).map((name) => join(folder, String(name)));
  const last = files.toSorted().findLast((file) => statSync(file).isFile() && !isEmpty(file)) as string;
  overwrite(last, Math.floor(statSync(last).size / 2), Buffer.from([0x01]));
}

it.runIf(can('mounts'))('loses nothing while the disk is full, and restores nothing from changed bits', async () => {
  await using world = new World();
  const folder = join(world.folder, 'store');
  smallDisk(world, folder, 4 * mebibyte);
  const server = await startServer(world);
  const archive = await startArchive(world, server.port);
  const filler = join(folder, '.filler');
  expect(() => writeFileSync(filler, Buffer.alloc(8 * mebibyte))).toThrow('ENOSPC');
  const before = await write(server, 0);
  await archive.seen('trouble');
  expect(archive.events.findLast(({ event }) => event === 'trouble')).toMatchObject({
    with: 'store',
    error: { code: 'store/failed' },
  });
  const after = await write(server, 50);
  rmSync(filler);
  await archive.holds(after.offset);
  const isNews = (each: ArchiveEvent) => each.event === 'recovered' || (each.event === 'trouble' && !each.isRepeated);
  expect(archive.events.filter((each) => isNews(each) && 'with' in each && each.with === 'store')).toMatchObject([
    { event: 'trouble' },
    { event: 'recovered' },
  ]);
  await archive.end();
  expect(await restored(world, archive.store, { beforeOffset: before.offset })).toEqual(before.contents);
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual(after.contents);

  for (const part of ['segments', 'timelines']) {
    damageLast(join(folder, 'archive', part));
    await expect(restored(world, archive.store, { at: 'latest' })).rejects.toMatchObject({
      code: 'archive/unreadable',
      message: expect.stringContaining(part),
    });
  }
});

it('loses nothing while a bucket refuses and hangs up', async () => {
  await using world = new World();
  const bucket = await startObjectStore(world, 'b2');
  const server = await startServer(world);
  const archive = await startArchive(world, server.port, await openStore(bucket.url, bucket.environment));
  let refused = 0;
  bucket.disturb(({ method }, response) => {
    if (method !== 'PUT') return false;
    refused += 1;
    if (refused % 2 === 0) response.destroy();
    else response.writeHead(503).end();
    return true;
  });
  const { offset, contents } = await write(server, 0);
  await archive.seen('trouble');
  bucket.disturb(null);
  await archive.holds(offset);
  await archive.end();
  expect(await restored(world, archive.store, { beforeOffset: offset })).toEqual(contents);
});
