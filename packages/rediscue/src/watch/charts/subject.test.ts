import { expect, test } from 'vitest';
import { incidentsOf, member } from '../overview/seen.fixture.ts';
import { chartedServer } from './subject.ts';

const members = [
  member('s:26379'),
  member('old:6379', { isUp: false }),
  member('replica:6379', { role: 'replica' }),
  member('new:6379'),
];
const none = { group: null, instance: null, target: null };
const chosen = (wanted: { group?: string; instance?: string }, open: typeof problem = []) =>
  chartedServer({ members, open }, { ...none, ...wanted })?.planned.subject.instance;
const problem = incidentsOf('server-down', { group: 'shop', instance: 'old:6379' }, null, members);

test('charts show the server that is named, or has a problem, or is the primary', () => {
  expect(chosen({})).toBe('new:6379');
  expect(chosen({ group: 'shop' })).toBe('new:6379');
  expect(chosen({ group: 'shop' }, problem)).toBe('old:6379');
  expect(chosen({ instance: 'replica:6379' }, problem)).toBe('replica:6379');
  expect(chosen({ instance: 's:26379' })).toBe('s:26379');
  expect(chosen({ group: 'other' })).toBeUndefined();
});

test('after a failover, charts show the server that took over', () => {
  const failover = (successor: string) =>
    problem.map((incident) => ({ ...incident, details: { story: { kind: 'failover', successor } } }));
  expect(chosen({ group: 'shop' }, failover('new:6379'))).toBe('new:6379');
  expect(chosen({ instance: 'old:6379' }, failover('new:6379'))).toBe('old:6379');
  // That one has died too.
  expect(chosen({}, failover('old:6379'))).toBe('new:6379');
});
