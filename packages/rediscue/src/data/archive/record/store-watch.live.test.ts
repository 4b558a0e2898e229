import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startServer, World } from '../../../../../../testbed/index.ts';
import { listBackups } from '../../backup/catalogue/index.ts';
import { contentsOf, restored, startArchive } from '../archive.fixture.ts';

const never = new AbortController().signal;

it('begins again if its store is emptied, or its backup is gone', async () => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('SET', 'before', '1');
  const archive = await startArchive(world, server.port);
  const folder = join(world.folder, 'store');
  const write = async (key: string) => {
    await server.call('SET', key, '1');
    const now = await contentsOf(server);
    await archive.holds(now.offset);
    return now.contents;
  };

  await archive.seen('backup');
  rmSync(folder, { recursive: true });
  await archive.seen('missing');
  await archive.seen('backup', 2);
  const first = await write('after the first loss');
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual(first);

  const [newest] = (await listBackups(archive.store, never)).backups;
  rmSync(join(folder, newest?.manifest.id ?? ''), { recursive: true });
  await archive.seen('missing', 2);
  await archive.seen('backup', 3);
  const last = await write('after the second loss');
  await archive.end();
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual(last);
  const lost = archive.events.filter(({ event }) => event === 'missing');
  expect(lost).toEqual([
    { event: 'missing', what: 'archive' },
    { event: 'missing', what: 'backup' },
  ]);
});
