import { expect, test } from 'vitest';
import { parseClientList } from '../../../redis/index.ts';
import { loginsIn, refusalsBetween, type Sample } from './connections.ts';

const sample = (at: number, client: string, info: Record<string, string>): Sample => ({
  at,
  info: new Map(Object.entries({ run_id: 'a', ...info })),
  clients: parseClientList(client && `id=7 addr=10.0.0.2:5000 flags=N db=0 idle=0 ${client}`) ?? [],
});
const counted = (command: string, calls: number, rejected: number) => ({
  [`cmdstat_${command}`]: `calls=${calls},usec=1,rejected_calls=${rejected},failed_calls=0`,
  errorstat_NOAUTH: `count=${rejected}`,
});
const stateIn = (...samples: Sample[]) => loginsIn(samples, null)[0]?.is;

test('the counters of its last command show whether a connection is logged in', () => {
  expect(stateIn(sample(0, 'cmd=get', counted('get', 3, 0)))).toBe('accepted');
  expect(stateIn(sample(0, 'cmd=get', counted('get', 0, 3)))).toBe('refused');
  expect(stateIn(sample(0, 'cmd=get', counted('get', 3, 3)))).toBeUndefined();
  expect(stateIn(sample(0, 'cmd=NULL', counted('get', 3, 0)))).toBeUndefined();
});

test("calls from before a connection's last command don't count", () => {
  const now = (at: number) => sample(at, 'cmd=get', counted('get', 4, 3));
  expect(stateIn(sample(0, '', counted('get', 3, 3)), now(100))).toBe('accepted');
  expect(stateIn(sample(0, 'cmd=get', counted('get', 3, 3)), now(100))).toBeUndefined();
  expect(stateIn(sample(0, 'cmd=get', counted('get', 3, 3)), now(1300))).toBe('accepted');
});

test('a HELLO without a password is a refusal, and a command that fails for another reason is none', () => {
  const hello = { cmdstat_hello: 'calls=1,rejected_calls=0,failed_calls=1', errorstat_NOAUTH: 'count=1' };
  expect(stateIn(sample(0, 'cmd=hello', hello))).toBe('refused');
  expect(stateIn(sample(0, 'cmd=set', { ...counted('set', 0, 2), errorstat_NOAUTH: 'count=0' }))).toBeUndefined();
});

test('a connection from before the password proves nothing, until the server restarts', () => {
  const samples = [sample(0, 'cmd=get name=web', counted('get', 3, 0))];
  expect(loginsIn(samples, { run: 'a', id: 7 })).toEqual([{ host: '10.0.0.2', is: 'older' }]);
  expect(loginsIn(samples, { run: 'earlier', id: 7 })[0]?.is).toBe('accepted');
});

test("a health check's PING is no refused app", () => {
  const before = sample(0, '', {});
  expect(refusalsBetween(before, sample(1, '', counted('ping', 0, 5)))).toBe(0);
  expect(refusalsBetween(before, sample(1, '', counted('get', 0, 5)))).toBe(5);
});
