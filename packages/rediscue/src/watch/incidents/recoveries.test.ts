import { expect, test } from 'vitest';
import { wrongOf } from '../agent/status.ts';
import type { Alert } from '../series/alerts.ts';
import { Evaluation } from '../series/evaluate.ts';
import { Fleet } from '../series/fleet.fixture.ts';
import { incidentDocument } from '../server/api/incident-document.ts';
import { IncidentBook } from './book.ts';
import { alert, cause, diagnosis, down, situation } from './situations.fixture.ts';

const labels = { group: 'cache', instance: 'cache:6379' };
const full = alert('memory-full', labels);
const nearlyFull = alert('memory-near-limit', labels, { wake: 'ticket', value: 0.9 });
const held: Alert = { ...nearlyFull, isGone: true };
const oom = 'memory/full-noeviction';

function watching() {
  const book = new IncidentBook();
  const events: string[] = [];
  /** What is shown after a diagnosis at this second. */
  const shownAt = (second: number, alerts: Alert[], ...codes: string[]) => {
    const made = diagnosis(second * 1000, ...codes.map((code) => cause(code)));
    events.push(...book.update(situation(made.at, alerts, { diagnosis: made })).notices.map(({ event }) => event));
    return wrongOf(book.open, []);
  };
  return { book, events, shownAt };
}

test('a repair shows at once, and a fault that comes back is the same incident', () => {
  const { book, events, shownAt } = watching();
  const [first] = shownAt(20, [full, nearlyFull], oom);
  expect(shownAt(30, [held])).toEqual([]);
  expect(book.open).toHaveLength(1);
  expect(shownAt(35, [{ ...held, explainedBy: down.key }])).toEqual([]);
  expect(shownAt(40, [full, nearlyFull], oom)).toMatchObject([{ isDown: true, incident: { id: first?.incident?.id } }]);
  expect(events).toEqual(['opened']);
});

test('an outage lasts while a diagnosis finds its cause, and then only the milder problem is shown', () => {
  const { events, shownAt } = watching();
  shownAt(20, [full, nearlyFull], oom);
  expect(shownAt(30, [nearlyFull], oom)).toMatchObject([{ isDown: true }]);
  expect(shownAt(40, [nearlyFull])).toMatchObject([{ isDown: false, headline: expect.stringContaining('90 % full') }]);
  for (const second of [50, 70])
    expect(shownAt(second, [nearlyFull], 'memory/near-limit')[0]?.headline).toContain('90 %');
  expect(events).toEqual(['opened']);
});

test('good numbers ask for a diagnosis, and prove nothing without it', () => {
  const { book, shownAt } = watching();
  shownAt(20, [nearlyFull]);
  expect(book.update(situation(30_000, [held], { diagnosis: diagnosis(20_000), isDiagnosing: true })).isWaiting).toBe(
    true,
  );
  expect(wrongOf(book.open, [])).toHaveLength(1);
});

test('a server that keeps crashing is shown as down only while it is', () => {
  const { events, shownAt } = watching();
  for (const second of [20, 40, 60, 80, 100]) {
    expect(shownAt(second, [down], 'process/not-running')).toHaveLength(1);
    expect(shownAt(second + 10, [])).toEqual([]);
  }
  expect(events).toEqual(['opened', 'resolved', 'opened', 'resolved', 'opened']);
});

test('a cause without an alert is gone with the first diagnosis that misses it', () => {
  const { book, shownAt } = watching();
  shownAt(20, [], 'auth/password-wrong');
  expect(shownAt(80, [], 'auth/password-wrong')).toHaveLength(1);
  expect(shownAt(140, [])).toEqual([]);
  expect(book.open).toHaveLength(1);
});

test('an alert that is held after a repair says that its fault is gone, until it is back', () => {
  const values = { redis_memory_used_bytes: 900, redis_memory_max_bytes: 1000 };
  const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-1', values }]);
  fleet.run(150, 5);
  for (const [used, isGone] of [
    [100, true],
    [900, undefined],
  ] as const) {
    fleet.server('shop-1').values = { ...values, redis_memory_used_bytes: used };
    expect(fleet.run(5, 5)).toEqual([]);
    expect(fleet.firing().map((each) => each.isGone)).toEqual([isGone]);
  }
});

test('so does one whose window still has short outages', () => {
  const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-1' }]);
  for (let step = 0; step < 60; step++) {
    fleet.server('shop-1').isDown = step % 4 === 2;
    fleet.run(5, 5);
  }
  expect(fleet.firing().map((each) => each.isGone)).toEqual([undefined]);
  fleet.run(70, 5);
  expect(fleet.firing()).toMatchObject([{ rule: 'budget-burns-fast', isGone: true }]);
});

test('what is left of an outage has its current number, and no reminder until the outage is back', () => {
  const { book, events, shownAt } = watching();
  shownAt(20, [full, nearlyFull], oom);
  shownAt(40, [nearlyFull]);
  const lower = { ...nearlyFull, value: 0.84 };
  expect(shownAt(45, [lower])[0]?.headline).toContain('90 %');
  expect(shownAt(70, [lower])[0]?.headline).toContain('84 %');
  expect(book.open.map(incidentDocument)).toMatchObject([
    { wake: 'page', remaining: { wake: 'ticket', headline: expect.stringContaining('84 %') } },
  ]);
  shownAt(20_000, [lower]);
  expect(events).toEqual(['opened']);
  for (const second of [20_010, 20_011]) shownAt(second, [full, nearlyFull], oom);
  expect(events).toEqual(['opened', 'reminder']);
  expect(book.open.map(incidentDocument)[0]).not.toHaveProperty('remaining');
});

test('a problem lasts until the last diagnosis that found it, although its numbers were good before', () => {
  const { book, shownAt } = watching();
  shownAt(20, [full, nearlyFull], oom);
  const root = { ...cause(oom), chain: [{ code: 'memory/near-limit' }] as never };
  for (const at of [30_000, 60_000]) book.update(situation(at, [held], { diagnosis: diagnosis(at, root) }));
  shownAt(90, [held]);
  expect(book.open.map(incidentDocument)).toMatchObject([{ goneSince: new Date(60_000).toISOString() }]);
});

test('a pause in the traffic is no repair of failing commands', () => {
  const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-1' }]);
  const isGoneAfter = (seconds: number, errors: number, commands: number) => {
    fleet.server('shop-1').values = { redis_total_error_replies: errors, redis_commands_processed_total: commands };
    fleet.run(seconds, 5);
    return fleet.firing().flatMap(({ rule, isGone }) => (rule === 'errors' ? [isGone] : []));
  };
  for (let step = 0; step < 150; step++) isGoneAfter(5, step * 100, step * 1000);
  expect(isGoneAfter(30, 15_000, 150_000)).toEqual([undefined]);
  expect(isGoneAfter(5, 15_000, 151_000)).toEqual([true]);
});

test("an outage of long ago doesn't delay the end of the next one", () => {
  const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-1' }]);
  for (const healthySeconds of [60, 1200]) {
    fleet.run(healthySeconds, 5);
    fleet.server('shop-1').isDown = true;
    fleet.run(60, 5);
    fleet.server('shop-1').isDown = false;
  }
  fleet.run(30, 5);
  const measure = { kind: 'share-of-time', metric: 'rediscue:unavailable', seconds: 3600 } as const;
  const now = new Evaluation(fleet.series, fleet.alerts.at);
  const groups = [...fleet.series.families(measure.metric)];
  expect(groups.map(({ watched }) => now.isGone(measure, watched, 20_000))).toEqual([true]);
});
