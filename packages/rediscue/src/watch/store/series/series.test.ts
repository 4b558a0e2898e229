import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { dayMs, hourMs } from '../../../common/time/duration.ts';
import type { Subject } from '../../subject.ts';
import { Store } from '../store.ts';
import { readSeries, type SeriesPoints, type SeriesQuery } from './read.ts';

const subject: Subject = { kind: 'server', group: 'cache', host: 'a', instance: 'a:6379' };
const start = Date.UTC(2030, 0, 1);

const read = (store: Store, query: Partial<SeriesQuery> & Pick<SeriesQuery, 'from' | 'to'>): SeriesPoints[] =>
  store.read((database, { names }) =>
    readSeries(database, names, { subject: {}, name: 'redis_connected_clients', maxPoints: 500, ...query }),
  );

const sample = (value: number, name = 'redis_connected_clients') => [{ name, value }];

/** Samples at regular times. */
function record(store: Store, from: number, to: number, everyMs: number, valueAt: (at: number) => number | null): void {
  for (let at = from, index = 1; at < to; at += everyMs, index++) {
    const value = valueAt(at);
    if (value !== null) store.record([{ at, subject, samples: sample(value) }]);
    // Each flush waits for the disk.
    if (index % 1000 === 0) store.flush();
  }
  store.flush();
}

test('one sample in 90 days is still seen as a peak', async () => {
  await using world = new World();
  const store = await Store.in(world.folder);
  const peak = start + 3 * dayMs + 7 * hourMs + 1000;
  record(store, start, start + 89 * dayMs, hourMs, () => 100);
  store.record([{ at: peak, subject, samples: sample(9000) }]);
  const [chart] = read(store, { from: start, to: start + 89 * dayMs, maxPoints: 300 });
  expect(chart?.at.length).toBeLessThanOrEqual(300);
  expect(Math.max(...(chart?.max ?? []).map(Number))).toBe(9000);
  expect(new Set(chart?.min)).toEqual(new Set([100]));
  // Years without data aren't read.
  expect(read(store, { from: 0, to: 8e15 })[0]?.max).toContain(9000);
  store.close();
});

test('each resolution shows the same, with a gap where nothing was measured', async () => {
  await using world = new World();
  const store = await Store.in(world.folder);
  const silence = { from: start + 2 * hourMs, to: start + 2.5 * hourMs };
  const end = start + 4 * hourMs;
  record(store, start, end, 5000, (at) => (at >= silence.from && at < silence.to ? null : (at - start) / 1000));
  for (const maxPoints of [40, 400, 20_000]) {
    const [chart] = read(store, { from: start, to: end, maxPoints });
    const { at = [], average = [], last = [], stepMs = 0 } = chart ?? {};
    const gaps = at.filter((_, index) => average[index] === null);
    expect(gaps).toHaveLength(1);
    expect(Math.abs((gaps[0] ?? 0) - silence.from)).toBeLessThanOrEqual(stepMs);
    expect(at.filter((time) => time > silence.from + stepMs && time < silence.to - stepMs)).toEqual([]);
    for (const [index, time] of at.entries())
      if (last[index] !== null) {
        expect(last[index]).toBeGreaterThanOrEqual((time - start) / 1000);
        expect(last[index]).toBeLessThan((time + stepMs - start) / 1000);
      }
  }
  store.close();
});

test('what was never measured is no series, and what ended ends in a gap', async () => {
  await using world = new World();
  const store = await Store.in(world.folder);
  const from = start;
  const to = start + hourMs;
  store.record([{ at: start, subject, samples: [{ name: 'redis_up', value: Number.NaN }] }]);
  record(store, start, start + hourMs / 2, 15_000, () => 0);
  expect(read(store, { from, to, name: 'redis_up' })).toEqual([]);
  expect(read(store, { from, to, subject: { host: 'b' } })).toEqual([]);
  const [chart] = read(store, { from, to });
  expect(chart?.average.indexOf(null)).toBe(hourMs / 2 / 15_000);
  expect(chart?.average.filter((value) => value === null)).toHaveLength(1);
  store.close();
});

test('no sample is lost or counted twice when the clock jumps', async () => {
  await using world = new World();
  const store = await Store.in(world.folder);
  // Half an hour back, in the hour that is in the blocks already; then a week forward, and back again.
  const times: number[] = [];
  const run = (from: number, seconds: number) => {
    record(store, from, from + seconds * 1000, 1000, (at) => times.push(at));
  };
  run(start, 3 * 3600);
  run(start + 2.5 * hourMs, 3600);
  run(start + 7 * dayMs, 1800);
  run(start + 3.5 * hourMs, 2 * 3600);
  const [chart] = read(store, { from: start, to: start + 8 * dayMs, maxPoints: 1000 });
  expect(chart?.count.reduce((sum, count) => sum + count, 0)).toBe(times.length);
  store.close();
});

test('a clock that is a year ahead for some hours costs no history', async () => {
  await using world = new World();
  const store = await Store.in(world.folder);
  const now = start + 60 * dayMs;
  record(store, start, now, 10 * 60_000, () => 5);
  record(store, now + 365 * dayMs, now + 365 * dayMs + 6 * hourMs, 10 * 60_000, () => 5);
  record(store, now, now + hourMs, 10 * 60_000, () => 5);
  const [chart] = read(store, { from: start, to: now, maxPoints: 60 });
  // At most twice as much as came in that time is gone.
  expect(chart?.at[0]).toBeLessThanOrEqual(start + 3 * dayMs);
  expect(chart?.average.filter((value) => value === 5).length).toBeGreaterThan(55);
  store.close();
});

/** For values that never repeat, and are measured every second. Counters take a third of it. */
const seriesBytes = 800_000;

test('the file stays as small after 90 days, however long it goes on', async () => {
  await using world = new World();
  const store = await Store.in(world.folder);
  const names = ['redis_memory_used_bytes', 'redis_connected_clients', 'redis_up', 'redis_db_keys'];
  let at = start;
  const run = (forMs: number, everyMs: number) => {
    for (const end = at + forMs; at < end; at += everyMs) {
      store.record([{ at, subject, samples: names.map((name) => ({ name, value: Math.random() * 1e9 })) }]);
      if (at % (everyMs * 1000) === 0) store.flush();
    }
    store.flush();
    return statSync(join(world.folder, 'watch.db')).size / names.length;
  };
  run(92 * dayMs, 150_000);
  // The last day and the last hour are kept more finely.
  run(dayMs, 5000);
  const full = run(2 * hourMs, 1000);
  expect(full).toBeLessThan(seriesBytes);
  expect(run(21 * dayMs, 150_000)).toBeLessThanOrEqual(full);
  store.close();
});

test('labels that change all the time do not fill the disk', async () => {
  await using world = new World();
  const store = await Store.in(world.folder);
  for (let index = 0; index < 1000; index++)
    store.record([{ at: start + index, subject, samples: [{ name: 'a', labels: { id: `${index}` }, value: 1 }] }]);
  expect(read(store, { from: start, to: start + 1000, name: 'a' })).toHaveLength(500);
  expect(store.state.dropped).toBe(500);
  store.close();
});
