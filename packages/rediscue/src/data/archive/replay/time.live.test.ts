import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually, startServer, World } from '../../../../../../testbed/index.ts';
import { listBackups } from '../../backup/catalogue/index.ts';
import { openStore } from '../../backup/stores/index.ts';
import { contentsOf, restored, startArchive } from '../archive.fixture.ts';
import { planReplay } from './replay-plan.ts';

it('finds a time between two writes, and refuses one that it does not hold', async () => {
  await using world = new World();
  const server = await startServer(world);
  const archive = await startArchive(world, server.port);
  const started = Date.now();
  const seen = [];
  for (const value of ['first', 'second', 'third']) {
    await server.call('SET', 'key', value);
    const now = await contentsOf(server);
    await archive.holds(now.offset);
    const at = new Date();
    seen.push({ at, contents: now.contents });
    // Times are kept to a tenth of a second.
    await eventually('the clock goes on', () => Date.now() > at.getTime() + 200);
  }
  await server.call('SET', 'key', 'last');
  await archive.holds((await contentsOf(server)).offset);
  await archive.end();
  for (const { at, contents } of seen) expect(await restored(world, archive.store, { at })).toEqual(contents);
  for (const at of [new Date(started - 3_600_000), new Date(Date.now() + 3_600_000)])
    await expect(restored(world, archive.store, { at })).rejects.toMatchObject({
      code: 'archive/not-covered',
      hint: expect.stringContaining('It has all writes from'),
    });
});

it('refuses a time while the first backup was made, as its data is from later', async () => {
  await using world = new World();
  // The server waits this long before it makes a snapshot.
  const server = await startServer(world, { config: { 'repl-diskless-sync-delay': '3' } });
  await server.call('SET', 'key', 'before');
  const starting = startArchive(world, server.port);
  await eventually('the archive follows', async () =>
    /state=online/.test(String(await server.call('INFO', 'replication'))),
  );
  const beforeFlush = Date.now() + 400;
  await eventually('the clock goes on', () => Date.now() > beforeFlush + 400);
  await server.call('FLUSHALL');
  const archive = await starting;
  const complete = Date.now();
  // Times are kept to a tenth of a second.
  await eventually('the clock goes on', () => Date.now() > complete + 300);
  await server.call('SET', 'key', 'after');
  await archive.holds((await contentsOf(server)).offset);
  await archive.end();
  const [backup] = (await listBackups(archive.store, new AbortController().signal)).backups;
  const { createdAt = '', durationMs = 0 } = backup?.manifest ?? {};
  expect(durationMs).toBeGreaterThan(1000);
  const at = (ms: number) => restored(world, archive.store, { at: new Date(Date.parse(createdAt) + ms) });
  await expect(at(beforeFlush - Date.parse(createdAt))).rejects.toMatchObject({ code: 'archive/not-covered' });
  expect(await at(Math.ceil(durationMs))).toEqual({ databases: {}, functions: null, modules: null });
});

it('says so if the archive was away at that time', async () => {
  await using world = new World();
  const server = await startServer(world);
  const times: Date[] = [];
  const passes = async (ms: number) => {
    const began = Date.now();
    await eventually('time passes', () => Date.now() > began + ms);
    times.push(new Date());
  };
  for (const value of ['1', '2']) {
    const archive = await startArchive(world, server.port);
    await passes(600);
    await server.call('SET', 'a', value);
    await archive.holds((await contentsOf(server)).offset);
    await archive.end();
    await passes(1200);
  }
  const { signal } = new AbortController();
  const store = await openStore(join(world.folder, 'store'), {});
  const { backups } = await listBackups(store, signal);
  const awayAt = async (at: Date | undefined) =>
    (await planReplay({ store, decrypt: null }, backups, { at: at as Date }, signal)).away;
  const away = await awayAt(times[1]);
  expect(away?.from.getTime()).toBeLessThan(Number(times[1]));
  expect(away?.until.getTime()).toBeGreaterThan(Number(times[1]));
  expect([await awayAt(times[0]), await awayAt(times[2])]).toEqual([null, null]);
});
