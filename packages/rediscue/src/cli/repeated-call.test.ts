import { expect, test } from 'vitest';
import { repeatedCall } from './repeated-call.ts';

test('repeats what the report is about, quoted', () => {
  expect(repeatedCall('diagnose', { arguments: [], options: {} })).toBe('rediscue diagnose');
  expect(
    repeatedCall('diagnose', {
      arguments: ['redis://127.0.0.1:6379'],
      options: { project: 'my shop', 'cloud-facts': ['a.json', 'b.json'] },
    }),
  ).toBe("rediscue diagnose redis://127.0.0.1:6379 --project 'my shop' --cloud-facts a.json --cloud-facts b.json");
});

test('repeats no password, and nothing that was read from standard input', () => {
  expect(repeatedCall('diagnose', { arguments: ['redis://:hunter2@cache'], options: {} })).toBeNull();
  expect(repeatedCall('diagnose', { arguments: [], options: { facts: '-' } })).toBeNull();
});

test('repeats no command of an app that the report masks', () => {
  const call = { arguments: [], options: {} };
  expect(repeatedCall('diagnose', call, ['exporter', '-v'])).toBe('rediscue diagnose -- exporter -v');
  expect(repeatedCall('diagnose', call, ['exporter', '-redis.password', 'hunter2'])).toBeNull();
  expect(repeatedCall('diagnose', call, ['env', 'REDIS_PASSWORD=hunter2', 'exporter'])).toBeNull();
  expect(repeatedCall('diagnose', call, ['exporter', 'hunter2'], ['exporter', '***'])).toBeNull();
});
