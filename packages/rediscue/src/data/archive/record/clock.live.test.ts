import { expect, it, vi } from 'vitest';
import { eventually, startServer, World } from '../../../../../../testbed/index.ts';
import { hourMs } from '../../../common/time/duration.ts';
import { listBackups } from '../../backup/catalogue/index.ts';
import { findAccidents } from '../accidents/find-accidents.ts';
import { contentsOf, restored, startArchive } from '../archive.fixture.ts';
import { coverageOf } from '../format/coverage.ts';
import { listTimelines } from '../format/timeline.ts';
import { type PointInTime, planReplay } from '../replay/replay-plan.ts';

const { signal } = new AbortController();

it.each(['runs', 'is stopped'])('reaches every write if the clock is set back while the archive %s', async (when) => {
  await using world = new World();
  vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true });
  world.defer(() => void vi.useRealTimers());
  // A PING would move the offsets.
  const server = await startServer(world, { config: { 'repl-ping-replica-period': '3600' } });
  const began = Date.now();
  let archive = await startArchive(world, server.port);
  await archive.seen('backup');
  const { store } = archive;
  const readable = { store, decrypt: null };
  /** Writes so many hours after the beginning, by the clock, and returns the offset before the write. */
  const write = async (hours: number, ...command: string[]) => {
    vi.setSystemTime(began + hours * hourMs);
    const offset = async () => Number(/master_repl_offset:(\d+)/.exec(String(await server.call('INFO')))?.[1]);
    const before = await offset();
    await server.call(...command);
    await archive.holds(await offset());
    return before;
  };
  await write(1, 'SET', 'a', 'first');
  const first = await write(3, 'FLUSHALL');
  if (when === 'is stopped') await archive.end();
  vi.setSystemTime(began - hourMs);
  if (when === 'is stopped') archive = await startArchive(world, server.port);
  await eventually('it says so', () => archive.events.some(({ event }) => event === 'clock-set-back'));
  await write(-1, 'SET', 'a', 'early');
  const early = await write(1, 'SET', 'a', 'second');
  const second = await write(2.5, 'SET', 'a', 'last');
  const last = await contentsOf(server);
  await archive.end();

  const { backups } = await listBackups(store, signal);
  const endOf = async (point: PointInTime) =>
    (await planReplay(readable, backups, point, signal)).routes[0]?.spans.at(-1)?.until;
  const after = (hours: number) => new Date(began + hours * hourMs);
  await expect(endOf({ at: after(2) })).rejects.toMatchObject({ code: 'archive/ambiguous-time', exit: 2 });
  expect(await endOf({ at: after(2), occurrence: 1 })).toBe(first);
  expect(await endOf({ at: after(2), occurrence: 2 })).toBe(second);
  await expect(endOf({ at: after(2), occurrence: 3 })).rejects.toMatchObject({ code: 'archive/not-covered' });
  // The archive has these times only once.
  expect(await endOf({ at: after(-0.5) })).toBe(early);
  expect(await endOf({ at: after(2.75) })).toBe(first);
  expect(await restored(world, store, { at: 'latest' })).toEqual(last.contents);

  const target = backups[0]?.manifest.target ?? '';
  expect((await coverageOf(store, target, signal))?.until.getTime()).toBeLessThan(began + 2.6 * hourMs);
  const request = { readable, target, since: began - hourMs, until: began + 4 * hourMs, signal };
  const { accidents } = await findAccidents({ ...request, onProgress: () => undefined });
  expect(accidents).toMatchObject([{ kind: 'flushall', position: { offset: first } }]);
});

it('restores the newest data after a reboot with an earlier clock, and continues it', async () => {
  await using world = new World();
  vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true });
  world.defer(() => void vi.useRealTimers());
  const server = await startServer(world);
  const before = await startArchive(world, server.port);
  await before.seen('backup');
  await before.end();
  await server.stop('SIGKILL');
  await server.start();
  vi.setSystemTime(Date.now() - 240_000);
  const after = await startArchive(world, server.port);
  await after.seen('backup');
  await after.end();
  const again = await startArchive(world, server.port);
  await server.call('SET', 'a', '1');
  const { offset, contents } = await contentsOf(server);
  await again.holds(offset);
  await again.end();
  expect(again.events.find(({ event }) => event === 'following')).toMatchObject({
    event: 'following',
    isContinued: true,
  });
  expect(await restored(world, again.store, { at: 'latest' })).toEqual(contents);
});

it('loses no write if the clock jumps twice on an idle server, and the store fails then', async () => {
  await using world = new World();
  vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true });
  world.defer(() => void vi.useRealTimers());
  const config = { 'rename-command': 'DEL del_9a77', 'repl-ping-replica-period': '3600' };
  const server = await startServer(world, { config });
  const archive = await startArchive(world, server.port);
  await archive.seen('backup');
  await server.call('SET', 'a', '1');
  await server.call('del_9a77', 'a');
  await archive.seen('renamed');
  const { store } = archive;
  const { put } = store;
  let refusals = 0;
  vi.spyOn(store, 'put').mockImplementation(async (name, ...rest) => {
    if (name.startsWith('archive/commands/') && refusals++ === 0) throw new Error('the disk is full');
    return put(name, ...rest);
  });
  for (const jumps of [1, 2]) {
    vi.setSystemTime(Date.now() - 60_000);
    await archive.seen('clock-set-back', jumps);
  }
  await server.call('INCR', 'b');
  const { offset, contents } = await contentsOf(server);
  await archive.holds(offset);
  await archive.end();
  expect(refusals).toBeGreaterThan(0);
  expect(await restored(world, store, { at: 'latest' })).toEqual(contents);
  // Otherwise, the shards of a cluster would count the occurrences differently.
  expect((await listTimelines(store, signal)).timelines.filter(({ clockWas }) => clockWas)).toHaveLength(2);
});
