import { appendFile, mkdir, readFile, rename, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { serverBinary, startServer, World } from '../../../../../../testbed/index.ts';
import { backupOfFiles } from './backup-of-files.ts';
import { dataFilesAt, otherLogs } from './data-files.ts';
import { savedAt } from './file-times.ts';

it('reads a snapshot and an append-only file as a server does, up to a command', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { appendonly: 'yes', 'aof-timestamp-enabled': 'yes' } });
  const client = await server.client();
  await client.call('MSET', 'a', '1', 'b', '2');
  await client.call('SAVE');
  await client.call('SET', 'user:1', '3');
  await client.call('DEL', 'user:1');
  await client.call('FLUSHALL');
  await client.call('SET', 'after', '1');
  // As an earlier restore does it.
  await client.call('flushALL', 'ASYNC');
  await client.call('MSET', 'after', '1', 'user:12', '1');
  await client.call('DEL', 'user:12');
  client.close();
  const data = join(server.folder, 'data');
  const signal = new AbortController().signal;
  let isCutShort = false;
  const keysIn = async (path: string, beforeCommand: string[] | null = null) => {
    const files = await dataFilesAt(path);
    if (files === null) return null;
    const request = { program: serverBinary, scratch: world.folder, onStep: () => undefined, signal };
    await using made = await backupOfFiles({ ...request, files, beforeCommand });
    isCutShort = made.isCutShort;
    return made.manifest.shards[0]?.keys;
  };
  expect(await keysIn(join(data, 'dump.rdb'))).toBe(2);
  expect(await keysIn(data)).toBe(1);
  expect(await keysIn(join(data, 'appendonlydir'), ['flushall'])).toBe(2);
  expect(await keysIn(data, ['DEL', 'user:1'])).toBe(3);
  expect(await keysIn(data, ['DEL', 'user:'])).toBe(2);
  await expect(keysIn(data, ['DEL', 'job:'])).rejects.toMatchObject({ code: 'backup/not-in-log' });
  const plain = join(world.folder, 'plain.aof.bak');
  await writeFile(plain, '*2 $6 SELECT $1 0 *2 $4 INCR $1 a '.replaceAll(' ', '\r\n'));
  expect(await keysIn(plain)).toBe(1);
  expect(await keysIn(server.configFile)).toBeNull();
  expect(await keysIn(join(data, 'missing'))).toBeNull();

  const files = await dataFilesAt(data);
  if (files?.kind !== 'log') throw new Error('the append-only file was not chosen');
  const last = files.files.at(-1) as string;
  expect(isCutShort).toBe(false);
  await appendFile(last, '*1\r\n$5\r\nMULTI\r\n*3\r\n$3\r\nSET\r\n$1\r\nx\r\n$1\r\n1\r\n*1\r\n$4\r\nEX');
  expect([await keysIn(data), isCutShort]).toEqual([1, true]);

  const renamed = join(world.folder, 'appendonly.aof.bak');
  await writeFile(renamed, await Promise.all(files.files.map((file) => readFile(file))));
  expect([await keysIn(renamed), isCutShort]).toEqual([1, true]);
  expect(await otherLogs(data, files)).toEqual([]);
  expect(await otherLogs(data, { kind: 'snapshot', file: join(data, 'dump.rdb') })).toEqual([
    join(data, 'appendonlydir', 'appendonly.aof.manifest'),
  ]);

  const copy = join(world.folder, 'copy', '6379.rdb');
  await mkdir(join(world.folder, 'copy'));
  await rename(join(data, 'dump.rdb'), copy);
  await utimes(copy, 1000, 1000);
  expect(await dataFilesAt(join(world.folder, 'copy'))).toEqual({ kind: 'snapshot', file: copy });
  expect((await savedAt({ kind: 'snapshot', file: copy }))?.getFullYear()).toBeGreaterThan(2000);
});
