import { expect, it } from 'vitest';
import { eventually, startServer, World } from '../../../../../../testbed/index.ts';
import { keyPattern } from '../../../redis/index.ts';
import { contentsOf, startArchive } from '../archive.fixture.ts';
import { listTimelines } from '../format/timeline.ts';
import { findAccidents } from './find-accidents.ts';

const signal = new AbortController().signal;

it('finds what deleted data, with the place just before it', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { 'rename-command': 'FLUSHDB wipe' } });
  const archive = await startArchive(world, server.port);
  const client = await server.client();
  const offset = async () => Number(await client.info('master_repl_offset'));
  const names = Array.from({ length: 40 }, (_, index) => `user:${index}`);
  const counted = (keys: number) =>
    eventually(`the archive has counted ${keys} keys`, async () => {
      // A count is stored with what comes next. This changes no key.
      await client.call('PUBLISH', 'tick', '1');
      const { timelines } = await listTimelines(archive.store, signal);
      const { accidents } = await find(timelines[0]?.target ?? '');
      return accidents.at(-1)?.keysAfter === keys;
    });
  const find = (target: string) =>
    findAccidents({
      readable: { store: archive.store, decrypt: null },
      target,
      signal,
      onProgress: () => undefined,
      since: Date.now() - 60_000,
      until: Date.now(),
    });
  await client.call('MSET', ...names.flatMap((name) => [name, '1']), 'job:1', '1', 'tick', '1');
  await client.call('DEL', 'job:1');
  await client.call('RENAME', 'tick', 'tock');
  await client.call('RENAME', 'tock', 'tick');
  const beforeBurst = await offset();
  for (const name of names.slice(0, 30)) await client.call('UNLINK', name);
  await client.call('SELECT', '2');
  await client.call('SET', 'a', '1');
  const beforeFlush = await offset();
  await client.call('wipe');
  await client.call('SELECT', '0');
  await counted(11);
  await client.call('SWAPDB', '1', '1');
  const beforeSwap = await offset();
  await client.call('SWAPDB', '0', '3');
  const beforeAll = await offset();
  await client.call('FLUSHALL');
  await archive.holds((await contentsOf(server)).offset);
  await archive.end();
  const single = async (pattern: string) => {
    const found = await findAccidents({
      readable: { store: archive.store, decrypt: null },
      target: `redis://127.0.0.1:${server.port}`,
      signal,
      since: Date.now() - 60_000,
      until: Date.now(),
      onProgress: () => undefined,
      keys: keyPattern(pattern),
    });
    return found.accidents[0];
  };
  expect(await single('job:1')).toMatchObject({ kind: 'deleted', pattern: 'job:*', named: 1 });
  expect(await single('tock')).toMatchObject({ kind: 'deleted', pattern: 'tock', named: 1 });
  const { accidents, left } = await find(`redis://127.0.0.1:${server.port}`);
  client.close();
  expect(left).toBe(0);
  // Counts come once a second: the first events may have come between two of them.
  const [burst, wipe] = accidents;
  expect([null, 41]).toContain(burst?.keysBefore);
  expect([null, 11]).toContain(burst?.keysAfter);
  expect([null, 12]).toContain(wipe?.keysBefore);
  expect(accidents).toMatchObject([
    { kind: 'deleted', pattern: 'user:*', commands: 30, named: 30, position: { offset: beforeBurst } },
    { kind: 'flushdb', database: 2, position: { offset: beforeFlush }, keysAfter: 11 },
    { kind: 'swapdb', swapped: [0, 3], position: { offset: beforeSwap } },
    { kind: 'flushall', position: { offset: beforeAll }, keysBefore: 11, keysAfter: 0 },
  ]);
});

it('reports writes that are missing in the archive', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { 'repl-backlog-size': '16kb' } });
  const client = await server.client();
  const archive = async (key: string) => {
    const { store, holds, end } = await startArchive(world, server.port);
    await client.call('SET', key, '1');
    await holds((await contentsOf(server)).offset);
    await end();
    return store;
  };
  const kinds = async (store: Awaited<ReturnType<typeof archive>>) => {
    const found = await findAccidents({
      readable: { store, decrypt: null },
      target: `redis://127.0.0.1:${server.port}`,
      signal,
      since: Date.now() - 60_000,
      until: Date.now(),
      onProgress: () => undefined,
    });
    return found.accidents.map(({ kind }) => kind);
  };
  await archive('one');
  await client.call('SET', 'while it was away', '1');
  expect(await kinds(await archive('two'))).toEqual([]);
  await client.call('SET', 'more than the server keeps', Buffer.alloc(1024 * 1024));
  expect(await kinds(await archive('three'))).toEqual(['gap']);
  client.close();
});
