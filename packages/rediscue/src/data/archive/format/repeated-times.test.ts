import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { encodeCommand } from '../../../redis/index.ts';
import type { KeptBackup } from '../../backup/format/manifest.ts';
import { storeBackup } from '../../backup/stored.fixture.ts';
import { openStore } from '../../backup/stores/index.ts';
import { findAccidents } from '../accidents/find-accidents.ts';
import { ClockWatch } from '../record/clock.ts';
import { type PointInTime, planReplay } from '../replay/replay-plan.ts';
import { encodeSegment, once } from './segment.ts';
import { streamOf } from './stream.ts';
import { sweepArchive } from './sweep.ts';
import { beginTimeline, type Timeline } from './timeline.ts';

const { signal } = new AbortController();
const target = 'redis://cache:6379';
const began = Date.parse('2026-06-15T12:00:00Z');
const after = (hours: number) => began + hours * 3_600_000;
const years = 24 * 365;
const afterAllFiles = new Date(after(100 * years));

/** An archive without a server. All times are hours after the beginning, by the clock of its machine. */
async function archiveIn(world: World) {
  const store = await openStore(join(world.folder, 'store'), {});
  const readable = { store, decrypt: null };
  const backups: KeptBackup[] = [];
  const now = vi.spyOn(Date, 'now');
  const shard = (slot: number | null = null) => {
    let timeline: Timeline | null = null;
    const position = { replicationId: `${slot}`, offset: 0 };
    return {
      position,
      /** `clockWas`: before a jump. `isGap`: the server has restarted. */
      async begin(hours: number, { clockWas, isGap }: { clockWas?: number; isGap?: boolean } = {}) {
        now.mockReturnValue(after(hours));
        if (isGap) position.replicationId += 'a';
        const jump = clockWas === undefined ? null : { from: after(clockWas), to: after(hours) };
        const about = { target, slot, continues: isGap ? null : (timeline?.id ?? null) };
        timeline = await beginTimeline(store, position, about, { previous: timeline, jump }, signal);
      },
      /** Returns the offset behind the command. */
      async write(hours: number, command = 'PING') {
        now.mockReturnValue(after(hours));
        const [from, bytes] = [position.offset, encodeCommand([command])];
        position.offset += bytes.length;
        const content = { from, bytes, keys: [], marks: [{ offset: position.offset, at: after(hours) }] };
        const { name, object } = await encodeSegment(timeline?.id ?? '', content, null);
        await store.put(name, once(object), { signal });
        return position.offset;
      },
    };
  };
  const backUp = (...all: ReturnType<typeof shard>[]) => {
    const shards = all.map(({ position }) => ({ ...position, slots: all.length > 1 ? [] : null }));
    const manifest = { target, createdAt: new Date(Date.now()).toISOString(), durationMs: 0, shards };
    backups.push({ manifest } as unknown as KeptBackup);
    backups.sort((one, other) => other.manifest.createdAt.localeCompare(one.manifest.createdAt));
  };
  const routesTo = async (point: PointInTime) => (await planReplay(readable, backups, point, signal)).routes;
  const endsOf = async (point: PointInTime) => (await routesTo(point)).map(({ spans }) => spans.at(-1)?.until);
  const accidents = async (until: number) => {
    const request = { readable, target, since: after(-9), until: after(until), onProgress: () => undefined, signal };
    return (await findAccidents(request)).accidents;
  };
  return { store, readable, shard, backUp, routesTo, endsOf, accidents };
}

it('restores the newest data if the server restarts after the jump', async () => {
  await using world = new World();
  const { shard, backUp, endsOf } = await archiveIn(world);
  const server = shard();
  await server.begin(0);
  backUp(server);
  await server.write(1);
  await server.begin(-3, { clockWas: 1 });
  await server.write(-2.5);
  await server.begin(-2, { isGap: true });
  backUp(server);
  const last = await server.write(-1);
  expect(await endsOf({ at: 'latest' })).toEqual([last]);
});

it('reaches the writes of a clock that was years ahead, and needs no choice for later times', async () => {
  await using world = new World();
  const { store, readable, shard, backUp, routesTo, endsOf, accidents } = await archiveIn(world);
  const server = shard();
  await server.begin(0);
  backUp(server);
  await server.write(1);
  const before = await server.write(30 * years);
  await server.write(30 * years + 1, 'FLUSHALL');
  await server.begin(2, { clockWas: 30 * years + 1 });
  const middle = await server.write(3);
  const last = await server.write(5);
  expect(await endsOf({ at: new Date(after(4)) })).toEqual([middle]);
  expect(await endsOf({ beforeOffset: before })).toEqual([before]);
  expect(await endsOf({ at: new Date(after(30 * years + 0.5)), occurrence: 1 })).toEqual([before]);
  const list = vi.spyOn(store, 'list');
  expect(await accidents(31 * years)).toMatchObject([{ kind: 'flushall', position: { offset: before } }]);
  let bytes = 0;
  for (const route of await routesTo({ at: 'latest' }))
    for await (const piece of streamOf(readable, route, signal)) bytes += piece.length;
  expect(bytes).toBe(last);
  expect(list.mock.calls.length).toBeLessThan(300);
  // The store has no backup.
  expect(await sweepArchive(store, afterAllFiles, signal)).toBe(5);
});

it('restores a cluster that rebooted with an earlier clock', async () => {
  await using world = new World();
  const { shard, backUp, endsOf } = await archiveIn(world);
  const shards = [shard(0), shard(8000)];
  for (const each of shards) await each.begin(0);
  backUp(...shards);
  for (const each of shards) await each.write(1);
  for (const each of shards) await each.begin(-2, { clockWas: 1, isGap: true });
  backUp(...shards);
  const ends = await Promise.all(shards.map((each) => each.write(-1)));
  expect(await endsOf({ at: 'latest' })).toEqual(ends);
});

it('knows the occurrence of a flush in a cluster, and a shard that joined after the jump', async () => {
  await using world = new World();
  const { shard, backUp, endsOf, accidents } = await archiveIn(world);
  const [one, other] = [shard(0), shard(8000)];
  for (const each of [one, other]) await each.begin(0);
  backUp(one, other);
  await one.write(1, 'FLUSHALL');
  const first = [await one.write(1.5), await other.write(1.5)];
  for (const each of [one, other]) await each.write(2);
  for (const each of [one, other]) await each.begin(-3, { clockWas: 2 });
  await one.write(-2, 'FLUSHDB');
  await shard(12_000).begin(-1);
  await one.write(3, 'FLUSHALL');
  expect((await accidents(9)).map(({ occurrence }) => occurrence)).toEqual([2, 1, undefined]);
  // The keys that moved to the new shard would be missing.
  await expect(endsOf({ at: 'latest' })).rejects.toMatchObject({ code: 'archive/not-covered' });
  expect(await endsOf({ at: new Date(after(1.7)), occurrence: 1 })).toEqual(first);
});

it('records few jumps of a clock that jumps all the time, and still a large one', () => {
  const now = vi.spyOn(Date, 'now').mockReturnValue(began);
  const clock = new ClockWatch(() => undefined);
  const move = (ms: number) => {
    now.mockReturnValue(Date.now() + ms);
    return clock.check();
  };
  for (let jumps = 0; jumps < 100; jumps += 1) for (const ms of [10_000, -3000]) move(ms);
  expect(clock.check()).toBe(3);
  expect(move(-60_000)).toBe(4);
});

it('keeps the writes behind a damaged timeline, as long as a backup before it is kept', async () => {
  await using world = new World();
  const { store, shard } = await archiveIn(world);
  const server = shard();
  for (const hours of [0, 2, 4]) {
    await server.begin(hours);
    await server.write(hours + 1);
  }
  const id = storeBackup(store.address, 4.5 / 24, { target, replicationId: server.position.replicationId });
  const folder = join(store.address, 'archive/timelines');
  writeFileSync(join(folder, readdirSync(folder)[1] ?? ''), '');
  expect(await sweepArchive(store, afterAllFiles, signal)).toBe(0);
  rmSync(join(store.address, id), { recursive: true });
  expect(await sweepArchive(store, afterAllFiles, signal)).toBe(2);
});

it('keeps an old archive that was just copied here: its backups may follow', async () => {
  await using world = new World();
  const { store, shard } = await archiveIn(world);
  const server = shard();
  await server.begin(-10 * years);
  await server.write(-10 * years + 1);
  expect(await sweepArchive(store, new Date(after(-9 * years)), signal)).toBe(0);
  expect(await sweepArchive(store, afterAllFiles, signal)).toBe(1);
});
