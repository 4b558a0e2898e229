import { expect, test } from 'vitest';
import { isMountedFromElsewhere } from './route.ts';

test.each([
  ['run', '/run/redis', true],
  ['/run/redis/', '/run/redis', false],
  ['uploads', '/uploads', false],
])('a socket with the mount %s:%s has another path on this machine: %s', (source, target, is) => {
  expect(isMountedFromElsewhere('/run/redis/redis.sock', { source, target })).toBe(is);
});
