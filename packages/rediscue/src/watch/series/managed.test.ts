import { expect, test } from 'vitest';
import { metricsOfInfo } from '../metrics/from-info.ts';
import { unavailable } from './availability.ts';
import type { WatchedSubject } from './family.ts';

/** A server that was just probed, as far as `unavailable` reads it. */
function probed(info: string | null): WatchedSubject {
  const samples = [...metricsOfInfo(info ?? '').samples, { name: 'redis_up', value: info === null ? 0 : 1 }];
  const families = [...Map.groupBy(samples, ({ name }) => name)].map(([name, each]) => {
    const series = each.map((sample) => ({ labels: {}, ...sample, at: 0 }));
    return [name, { at: 0, series, isCurrent: () => true }] as const;
  });
  return { families: new Map(families) } as unknown as WatchedSubject;
}

test.each([
  ['Upstash, which names no role', ['redis_version:8.4.0\r\nredis_mode:standalone'], 0],
  ["KeyDB's active replica whose peer is down", ['role:active-replica', null], 0],
  ['a Sentinel, which names no role either, and a dead primary', ['redis_mode:sentinel', null], 1],
  ['a replica and a dead primary', ['role:slave', null], 1],
])('%s', (_, infos, expected) => {
  expect(unavailable(new Set(infos.map(probed)), 0)).toBe(expected);
});

const valuesOf = (info: string) =>
  Object.fromEntries(metricsOfInfo(info).samples.map((each) => [each.name, each.value]));

test("Upstash's size and quota are the memory metrics", () => {
  expect(valuesOf('used_memory:0\r\nmaxmemory:64\r\ntotal_data_size:900\r\nmax_data_size:1000')).toMatchObject({
    redis_memory_used_bytes: 900,
    redis_memory_max_bytes: 1000,
  });
});

test('a number that only fills a field is no metric', () => {
  expect(valuesOf('role:master\r\nused_memory:0')).toEqual({ redis_instance_info: 1 });
  expect(valuesOf('kvrocks_version:2.14\r\ndb0:keys=0,expires=0,avg_ttl=0')).toEqual({ redis_instance_info: 1 });
  expect(metricsOfInfo('role:master\r\nrun_id:0').texts.has('run_id')).toBe(false);
});
