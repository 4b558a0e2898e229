import { expect, test } from 'vitest';
import type { Incident } from '../store/tables/incidents.ts';
import { Outages } from './outages.ts';
import type { Reading } from './reading.ts';

/** One reading a second. OOM is counted in the seconds of `refused`, and something is written in all others. */
function outageOf(
  refused: (second: number) => boolean,
  incident: Partial<Incident>,
  isIdle = false,
  error = 'OOM',
): number | null {
  const outages = new Outages();
  let before = { at: 0, errors: new Map(), unsavedChanges: 0 } as unknown as Reading;
  for (let second = 1; second <= 300; second += 1) {
    const errors = new Map([[error, (before.errors.get(error) ?? 0) + Number(refused(second))]]);
    const unsavedChanges = (before.unsavedChanges ?? 0) + Number(!refused(second) && !isIdle);
    const now = { ...before, at: 1000 * second, errors, unsavedChanges };
    outages.hear('a', before, now);
    before = now;
  }
  return outages.during({ rule: null, opened: 105_000, resolved: 280_000, ...incident } as Incident, 300_000);
}

const cause = 'memory/full-noeviction';

test('an outage lasts as long as writes were refused, however long its incident is open', () => {
  expect(outageOf((second) => second >= 100 && second <= 115, { cause })).toBe(15_000);
  expect(outageOf((second) => second % 100 <= 10, { cause })).toBe(20_000);
});

test('it goes on between the few writes of a quiet app', () => {
  expect(outageOf((second) => second >= 100 && second <= 160 && second % 20 === 0, { cause }, true)).toBe(60_000);
});

test('it does not belong to another incident of the same time', () => {
  expect(outageOf(() => true, { cause: 'latency/slow-command' })).toBeNull();
});

test('denied commands in scripts count as ERR, but only while nothing is written', () => {
  const denied = { cause: 'auth/command-denied' };
  expect(outageOf((second) => second >= 100 && second <= 115, denied, false, 'ERR')).toBe(15_000);
  const outages = new Outages();
  const reading = (second: number) =>
    ({ at: 1000 * second, errors: new Map([['ERR', second]]), unsavedChanges: second }) as unknown as Reading;
  for (let second = 1; second < 20; second += 1) outages.hear('a', reading(second - 1), reading(second));
  expect(outages.during({ ...denied, rule: null, opened: 0, resolved: null } as Incident, 20_000)).toBeNull();
});

test('a busy server that answers a probe now and then has one outage, also before its incident', () => {
  const outages = new Outages();
  outages.stalled(0, 4_000);
  for (let from = 100_000; from < 140_000; from += 5_000) outages.stalled(from, from + 4_000);
  outages.stalled(140_000, 140_300);
  const during = (about: object) => outages.during({ opened: 125_000, resolved: 150_000, ...about } as Incident, 2e5);
  expect(during({ rule: 'unavailable' })).toBe(39_000);
  expect(during({ rule: null, cause: 'latency/slow-command' })).toBe(39_000);
  expect(during({ rule: null, cause })).toBeNull();
});
