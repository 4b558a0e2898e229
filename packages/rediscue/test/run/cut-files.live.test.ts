import { appendFileSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { eventually, startServer, World } from '../../../../testbed/index.ts';
import { Emergency } from './emergency.ts';

const snapshot = 'dump.rdb';
const base = 'appendonlydir/appendonly.aof.2.base.rdb';
/** With 100 such values, a file is too large for a diagnosis to read. */
const large = 700_000;

async function saved(world: World, file: string, valueBytes: number) {
  const config = { appendonly: file === base ? 'yes' : 'no', rdbcompression: 'no' };
  const server = await startServer(world, { config });
  await server.call('DEBUG', 'POPULATE', '100', 'order', String(valueBytes));
  await server.call(file === base ? 'BGREWRITEAOF' : 'BGSAVE');
  await eventually('it has saved', async () => !String(await server.call('INFO')).includes('_in_progress:1'));
  const found = async () =>
    (await new Emergency(world).causes(`redis://127.0.0.1:${server.port}`)).filter((code) =>
      code.startsWith('persistence/'),
    );
  return { found, data: join(server.folder, 'data') };
}

test.each([
  [snapshot, 100, 0.99, 'snapshot-corrupt'],
  [snapshot, large, 0.99, 'snapshot-corrupt'],
  [base, 100, 0.99, 'log-corrupt'],
  [base, large, 0.99, 'log-corrupt'],
  [base, 100, 0, 'files-missing'],
])('%s of a running server, with values of %i bytes, is found once cut to %d', async (file, bytes, share, code) => {
  await using world = new World();
  const { found, data } = await saved(world, file, bytes);
  expect(await found()).toEqual([]);
  const path = join(data, file);
  truncateSync(path, Math.floor(statSync(path).size * share));
  expect(await found()).toEqual([`persistence/${code}`]);
});

test('the last part of a running server may end early', async () => {
  await using world = new World();
  const { found, data } = await saved(world, base, 100);
  appendFileSync(join(data, 'appendonlydir/appendonly.aof.2.incr.aof'), '*3\r\n$3\r\nSE');
  expect(await found()).toEqual([]);
});
