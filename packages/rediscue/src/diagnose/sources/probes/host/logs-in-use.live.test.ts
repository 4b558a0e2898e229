import { mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { eventually, type Server, type ServerOptions, startServer, World } from '../../../../../../../testbed/index.ts';
import { probe } from './probed.fixture.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world[Symbol.asyncDispose]());

const start = (config: ServerOptions['config'] = {}) =>
  startServer(world, { config: { appendonly: 'yes', ...config } });
const logOf = async (server: Server) => (await probe(world, { port: server.port })).get('data')?.appendOnly;
const folderOf = (server: Server) => join(server.folder, 'data', 'appendonlydir');
const withKeys = async (server: Server) =>
  await server.call('EVAL', "for i = 1, 100 do redis.call('SET', 'key:' .. i, 'value') end", '0');

describe('the log that a running server appends to', () => {
  test('is read by its next start, also right after a rewrite', async () => {
    const server = await start();
    await withKeys(server);
    await server.call('BGREWRITEAOF');
    expect((await logOf(server))?.written?.state).toBe('read');
    await eventually('the rewrite is over', async () =>
      readdirSync(folderOf(server)).includes('appendonly.aof.2.base.rdb'),
    );
    expect(await logOf(server)).toMatchObject({ present: true, written: { state: 'read' } });
    expect((await logOf(server))?.unread).toBeUndefined();
  });

  test('was deleted with its folder, or only the manifest, or was moved', async () => {
    const server = await start();
    const folder = folderOf(server);
    rmSync(join(folder, 'appendonly.aof.manifest'));
    expect(await logOf(server)).toMatchObject({
      parts: [{ state: 'missing', version: 'manifest' }],
      written: { file: join(folder, 'appendonly.aof.1.incr.aof'), state: 'elsewhere' },
    });
    renameSync(folder, `${folder}-moved`);
    expect(await logOf(server)).toMatchObject({ present: false, written: { state: 'elsewhere' } });
    rmSync(`${folder}-moved`, { recursive: true });
    expect(await logOf(server)).toMatchObject({ present: false, written: { state: 'deleted' } });
    await server.call('BGREWRITEAOF');
    await eventually('it is written again', async () => (await logOf(server))?.written?.state === 'read');
  });

  test('is nothing to a server whose log is off', async () => {
    const server = await start({ appendonly: 'no' });
    mkdirSync(folderOf(server));
    writeFileSync(join(folderOf(server), 'appendonly.aof.1.incr.aof'), '*1\r\n$4\r\nPING\r\n');
    const log = await logOf(server);
    expect([log?.written, log?.unread]).toEqual([undefined, undefined]);
  });
});

describe('logs that a start did not load', () => {
  test('without a manifest, the server appends to the old file', async () => {
    const server = await start();
    await withKeys(server);
    await server.stop();
    expect((await logOf(await server.start()))?.unread).toBeUndefined();
    await server.stop();
    rmSync(join(folderOf(server), 'appendonly.aof.manifest'));
    await server.start();
    await server.call('SET', 'new', '1');
    expect((await logOf(server))?.unread).toMatchObject([{ isContinued: true, bytes: expect.any(Number) }]);
    await server.stop();
    await server.start();
    expect((await logOf(server))?.unread).toBeUndefined();
  });

  test('under another file name in the same folder', async () => {
    const server = await start();
    await withKeys(server);
    await server.stop();
    const renamed = await server.rewritten({ appendfilename: 'other.aof' });
    expect((await logOf(renamed))?.unread).toMatchObject([
      { file: join(folderOf(server), 'appendonly.aof.1.incr.aof'), isContinued: false },
    ]);
  });

  test('in a folder of another name, unless it is named as a copy', async () => {
    const server = await start();
    await withKeys(server);
    await server.stop();
    const folder = folderOf(server);
    renameSync(folder, join(server.folder, 'data', 'aof'));
    await server.start();
    expect((await logOf(server))?.unread).toMatchObject([{ isContinued: false }]);
    for (const copy of ['.bak', '-2026-12-20', '.1']) {
      renameSync(join(server.folder, 'data', 'aof'), `${folder}${copy}`);
      expect((await logOf(server))?.unread).toBeUndefined();
      renameSync(`${folder}${copy}`, join(server.folder, 'data', 'aof'));
    }
  });

  test('are not those of another server in the same data directory', async () => {
    const other = await start({ appenddirname: 'one' });
    await withKeys(other);
    // Its log is older than the start of the next server.
    await other.call('DEBUG', 'SLEEP', '0.2');
    const server = await start({ appenddirname: 'two', dir: join(other.folder, 'data') });
    expect((await logOf(server))?.written?.state).toBe('read');
    expect((await logOf(server))?.unread).toBeUndefined();
    await other.stop();
    expect((await logOf(server))?.unread).toHaveLength(1);
  });
});
