import { expect, test } from 'vitest';
import { checkedFor } from './checked-causes.ts';
import { member } from './seen.fixture.ts';

test.each([
  [null, 'unknown'],
  ['replica', 'broken'],
])('with one server of the role %s, the check of the primary is %s', (role, state) => {
  const planned = { isSentinel: false, subject: { kind: 'server', instance: 'cache:6379', group: 'cache' } };
  const last = { role, isUp: true, failure: null, monitored: [], samples: [{ name: 'redis_up', value: 1 }] };
  const around = { now: 0, members: [{ planned, last }], report: null, first: {}, past: [] };
  expect(checkedFor(around as never)[0]).toMatchObject({ topic: 'primary', state });
});

test('a linked replica, a hidden threshold and a clean stop are no faults', () => {
  const subject = 'cache:6379';
  const members = [member(subject, { role: 'replica', samples: [{ name: 'redis_master_link_up', value: 1 }] })];
  const evidence = [
    { probe: 'slowlog', subject, data: { state: 'ok', value: { entries: [], thresholdMicros: null } } },
    { probe: 'log', subject, data: { file: 'redis.log', events: [{ kind: 'exited' }, { kind: 'ready' }] } },
  ];
  const checked = checkedFor({ now: 0, members, report: { evidence }, first: {}, past: [] } as never);
  expect(Object.fromEntries(checked.map((each) => [each.topic, each]))).toMatchObject({
    primary: { state: 'unknown' },
    'slow-commands': { says: 'The slow log has none in this hour' },
    logs: { state: 'healthy' },
  });
});

test('without a diagnosis, it is unknown whether backups are configured', () => {
  const checked = checkedFor({ now: 0, members: [], report: null, first: {}, past: [] } as never);
  expect(checked.find(({ topic }) => topic === 'backup')?.says).toBe('Waiting for the first diagnosis');
});

test.each([
  ['10.0.0.3:65536', 'healthy'],
  ['10.0.0.3:6379', 'risk'],
])('after a backup, the lost replica %s is %s', (replica, state) => {
  const subject = 'cache:6379';
  const evidence = [
    { probe: 'log', subject, data: { file: 'log', events: [{ kind: 'primary-replica-lost', detail: { replica } }] } },
  ];
  const at = new Date(0).toISOString();
  const backups = { damaged: [], backups: [{ target: 'cache', createdAt: at, verifiedAt: at }] };
  const checked = checkedFor({
    now: 5000,
    members: [member(subject)],
    report: { evidence },
    first: {},
    past: [],
    backups,
  } as never);
  expect(checked.slice(3, 5)).toMatchObject([{ says: 'The newest, of cache, is 5 s old and verified' }, { state }]);
});
