import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { can, eventually, smallDisk, World } from '../../../../../testbed/index.ts';
import { readStore } from './index.ts';
import { Store } from './store.ts';
import { saveEntry } from './tables/entries.ts';

const fixture = fileURLToPath(import.meta.resolve('./writer.fixture.ts'));

test('whole data is read while the agent writes, and after kill -9', async () => {
  await using world = new World();
  let printed = 0;
  const child = world.spawn(process.execPath, [fixture, world.folder, '0'], {
    onOutput: (text) => {
      printed += text.split('\n').length - 1;
    },
  });
  await eventually('the agent writes', () => printed > 0);
  const read = async () => {
    const reader = await readStore(world.folder);
    const entries = (reader.entries()[0]?.entry ?? []) as number[];
    reader.close();
    expect(entries).toEqual(entries.map((_, index) => index));
    return { agent: reader.agent, count: entries.length };
  };
  for (let round = 0; round < 4; round++) {
    const { agent, count } = await read();
    expect(agent).toBe(child.pid);
    expect(count).toBeGreaterThan(0);
  }
  child.kill('SIGKILL');
  await new Promise((resolve) => child.once('close', resolve));
  const { agent, count } = await read();
  expect(agent).toBeNull();
  expect(count).toBeGreaterThanOrEqual(printed);
});

test.skipIf(!can('mounts'))('a copy on a read-only disk can be read', async () => {
  await using world = new World();
  const disk = join(world.folder, 'disk');
  smallDisk(world, disk, 4 * 1024 * 1024);
  const store = await Store.in(disk);
  store.change(saveEntry({ id: 'a', entry: 'waits' }));
  store.close();
  world.run('mount', ['-o', 'remount,ro', disk]);
  const reader = await readStore(disk);
  expect(reader.entries()).toEqual([{ id: 'a', entry: 'waits' }]);
  reader.close();
  await expect(Store.in(disk)).rejects.toMatchObject({
    code: 'watch/folder-not-writable',
    message: expect.stringContaining('read-only'),
  });
});

test('a folder without data is named', async () => {
  await using world = new World();
  const folder = join(world.folder, 'data');
  await expect(readStore(folder)).rejects.toMatchObject({ code: 'watch/no-data' });
  const store = await Store.in(folder);
  store.close();
  rmSync(join(folder, 'watch.db'));
  await expect(readStore(folder)).rejects.toMatchObject({ code: 'watch/no-data' });
});
