import { expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { readSeries, type SeriesQuery } from '../store/series/read.ts';
import { Store } from '../store/store.ts';
import type { Subject } from '../subject.ts';
import { historiesOf } from './measurements.ts';

const minute = 60_000;
const start = Date.UTC(2030, 0, 1);
const subject: Subject = { kind: 'server', group: 'cache', host: 'a', instance: 'a:6379' };

/** The main thread uses 0.3 + 0.1 s of each second; its counters begin at 0 with each start. */
test.each<[string, number, number]>([
  ['a part of the newest minute', 70.25, 0],
  ['a restart', 70, 65],
])('the share of a main thread is the same after %s', async (_, minutes, startedAt) => {
  await using world = new World();
  const store = await Store.in(world.folder);
  const now = start + minutes * minute;
  for (let at = start; at < now; at += 5000) {
    const seconds = (at - start) / 1000 - (at >= start + startedAt * minute ? startedAt * 60 : 0);
    const samples = [
      { name: 'redis_cpu_sys_main_thread_seconds_total', value: 0.1 * seconds },
      { name: 'redis_cpu_user_main_thread_seconds_total', value: 0.3 * seconds },
    ];
    store.record([{ at, subject, samples }]);
  }
  store.flush();
  const read = { series: async (query: SeriesQuery) => store.read((all, { names }) => readSeries(all, names, query)) };
  const { mainThread } = await historiesOf(read, subject, now);
  store.close();
  expect(mainThread[0]?.points.at(-1)?.[1]).toBeCloseTo(0.4, 1);
});
