import { expect, test } from 'vitest';
import { type DataSummary, isBack, lossOf } from './loss.ts';

const whole = [[0, 16_383]] as const;
const held = (more: Partial<DataSummary> = {}): DataSummary => ({
  pid: 1,
  startedAt: 0,
  at: '2026-11-20T09:00:00.000Z',
  keys: 300,
  expiring: 0,
  offset: 100,
  serves: whole,
  keeps: 'log',
  log: { part: 1, bytes: 9000 },
  ...more,
});
/** After a start. */
const started = (more: Partial<DataSummary> = {}): DataSummary => held({ pid: 2, startedAt: 60_000, ...more });
const replica = held({ serves: [] });
const empty = { keys: 0, log: { part: 1, bytes: 88 } };

const missing = (now: DataSummary, before: Record<string, DataSummary>) => {
  const loss = lossOf('node-1', now, new Map(Object.entries(before)));
  return loss && [loss.servers.join(), loss.keys, loss.left];
};

test.each<[string, DataSummary, Record<string, DataSummary>]>([
  ['the first start', started(empty), {}],
  ['an empty stack', started(empty), { 'node-1': held(empty) }],
  ['FLUSHALL while it runs', held({ keys: 0 }), { 'node-1': held() }],
  ['FLUSHALL, and killed at once: its log says so', started({ keys: 0 }), { 'node-1': held() }],
  ['keys that expired while it was stopped', started({ keys: 2 }), { 'node-1': held({ expiring: 298 }) }],
  [
    'the log was rewritten just before the end',
    started({ keys: 0, log: { part: 2, bytes: 88 } }),
    { 'node-1': held() },
  ],
  ['the log is gone, the data came from elsewhere', started({ log: { part: 1, bytes: 88 } }), { 'node-1': held() }],
  ['a replica takes over with its own files', started(), { 'node-1': replica, 'node-2': held() }],
  ['it keeps nothing', started({ ...empty, keeps: 'nothing' }), { 'node-1': held({ keeps: 'nothing' }) }],
  [
    'a snapshot, and some have expired',
    started({ keys: 20, keeps: 'snapshot' }),
    { 'node-1': held({ expiring: 280 }) },
  ],
])('nothing is missing: %s', (_, now, before) => {
  expect(missing(now, before)).toBeNull();
});

test.each<[string, DataSummary, Record<string, DataSummary>, unknown[]]>([
  ['its files were deleted', started(empty), { 'node-1': held() }, ['node-1', 300, 0]],
  [
    'half of its log was cut off',
    started({ keys: 150, log: { part: 1, bytes: 4500 } }),
    { 'node-1': held() },
    ['node-1', 300, 150],
  ],
  [
    'all have lost their data, and there is another primary',
    started(empty),
    { 'node-1': replica, 'node-2': held() },
    ['node-2', 300, 0],
  ],
  [
    'an old replica is all that is left',
    started({ keys: 20 }),
    { 'node-1': held({ keys: 20, serves: [] }), 'node-2': held() },
    ['node-2', 300, 20],
  ],
  [
    'no snapshot was made',
    started({ keys: 0, keeps: 'snapshot' }),
    { 'node-1': held({ keeps: 'snapshot' }) },
    ['node-1', 300, 0],
  ],
])('data are missing: %s', (_, now, before, loss) => {
  expect(missing(now, before)).toEqual(loss);
});

test('in a cluster, each range of slots is compared with its own data, also after resharding', () => {
  const before = { 'node-1': held({ serves: [[0, 99]] }), 'node-2': held({ serves: [[100, 199]], keys: 40 }) };
  expect(missing(started({ ...empty, serves: [[0, 99]] }), before)).toEqual(['node-1', 300, 0]);
  expect(missing(started({ ...empty, serves: [[50, 199]] }), before)).toEqual(['node-1,node-2', 190, 0]);
});

test('data are back with a start that brings them, and not because others are written', () => {
  const loss = { serves: whole, servers: ['node-1'], keys: 300, at: '', left: 0 };
  expect(isBack(loss, started(), held(empty))).toBe(true);
  expect(isBack(loss, held({ keys: 400 }), held(empty))).toBe(false);
  expect(isBack(loss, started({ keys: 400 }), held({ keys: 400 }))).toBe(false);
});

test('keys of a snapshot that have all expired are not missing', () => {
  const now = started({ keys: 0, keeps: 'snapshot' });
  const before = new Map([['node-1', held({ expiring: 300 })]]);
  expect(lossOf('node-1', now, before, true)).toBeNull();
  expect(lossOf('node-1', now, before, false)).not.toBeNull();
});
