import { expect, test } from 'vitest';
import { forwarderAmong, mayRunIn } from './forwarded.ts';

test.each([
  ['ssh', 'ssh'],
  ['haproxy', null],
  ['docker-proxy', null],
])('without INFO, only a tunnel leads to another machine: %s', async (program, expected) => {
  expect(await forwarderAmong([program], async () => undefined)).toBe(expected);
});

test.each([
  ['running', 3599, true],
  ['running', 86_400, false],
  ['running', 10, false],
  ['exited', 3599, false],
])('a %s container from an hour ago, and a server that is up for %i s', (state, uptime, expected) => {
  const info = { server_time_usec: `${Date.parse('2026-01-01T13:00:00Z')}000`, uptime_in_seconds: String(uptime) };
  expect(mayRunIn({ state, startedAt: '2026-01-01T12:00:00Z' }, info)).toBe(expected);
});

test("an old server doesn't report its time, so ours counts", () => {
  const container = { state: 'running', startedAt: new Date(Date.now() - 600_000).toISOString() };
  expect(mayRunIn(container, { uptime_in_seconds: '599' })).toBe(true);
  expect(mayRunIn(container, { uptime_in_seconds: '86400' })).toBe(false);
});
