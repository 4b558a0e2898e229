import { expect, test } from 'vitest';
import { checkedFor } from './checked-causes.ts';

test.each([
  [null, 'unknown'],
  ['replica', 'broken'],
])('with one server of the role %s, the check of the primary is %s', (role, state) => {
  const planned = { isSentinel: false, subject: { kind: 'server', instance: 'cache:6379', group: 'cache' } };
  const last = { role, isUp: true, failure: null, monitored: [], samples: [{ name: 'redis_up', value: 1 }] };
  const around = { now: 0, members: [{ planned, last }], report: null, first: {}, past: [] };
  expect(checkedFor(around as never)[0]).toMatchObject({ topic: 'primary', state });
});
