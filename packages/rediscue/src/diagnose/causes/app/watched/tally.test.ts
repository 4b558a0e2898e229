import { expect, test } from 'vitest';
import { client, observed } from './examples.ts';
import { otherFailure } from './tally.ts';

test('tests that had to be stopped get no tick', () => {
  const { run } = observed();
  expect(otherFailure(observed({ run: { ...run, isTestRun: true } }))).toMatch(/had to be stopped.*still open/);
  expect(otherFailure(observed({ run: { ...run, isTestRun: true, endedBy: 'exit', status: 0 } }))).toBeNull();
});

test.each([
  ['@redis/client', true],
  ['@node-redis/client', true],
  // Up to version 3, which takes callbacks, the client's class is in this package.
  ['redis', false],
  ['ioredis', false],
])('whether a request that hangs beside a client of %s may wait for a callback', (library, mayWait) => {
  const text = otherFailure(
    observed({ run: { ...observed().run, hangingRequests: 1 }, clients: [client({ library })] }),
  );
  expect(text?.includes('callback')).toBe(mayWait);
});
