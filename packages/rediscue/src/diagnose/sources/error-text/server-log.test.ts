import { expect, test } from 'vitest';
import { readErrors } from '../../../redis/errors/read/index.ts';
import type { ExplainedError } from './contract.ts';
import { explainErrors } from './index.ts';

const logged = (text: string): string => `1:M 20 Nov 2026 10:00:00.123 # ${text}`;
const errorsIn = (...lines: string[]): ExplainedError[] => explainErrors(readErrors(lines.join('\n'))).errors;
const report = [
  '=== REDIS BUG REPORT START: Cut & paste starting from here ===',
  logged('Redis 8.0.0 crashed by signal: 11, si_code: 0'),
  'errorstat_WRONGTYPE:count=1',
  "argv[1]: 'NOAUTH'",
];

test('a bug report is one crash', () => {
  expect(errorsIn(...report)).toMatchObject([
    { id: 'server-log/crashed', count: 1, text: expect.stringContaining('signal: 11') },
  ]);
});

test.each(['=== REDIS BUG REPORT END.', logged('Server initialized')])('a bug report ends at %s', (end) => {
  expect(errorsIn(...report, end, logged('Background saving error'))).toHaveLength(2);
});

test.each([
  [0, []],
  [5000, []],
  [1000, ['reply/oom']],
])('the counters of INFO, with maxmemory %i', (limit, ids) => {
  const errors = errorsIn(
    'used_memory:1000',
    `maxmemory:${limit}`,
    'errorstat_NOAUTH:count=1',
    'errorstat_OOM:count=1',
  );
  expect(errors.map(({ id }) => id)).toEqual(ids);
});

test.each(['Failed trying to load the MASTER synchronization DB from disk', 'Connection with master lost.'])(
  'the reason comes before: %s',
  (result) => {
    expect(errorsIn(logged("Can't handle RDB format version 14"), logged(result))[0]?.id).toBe(
      'server-log/format-too-new',
    );
  },
);

test.each([
  ['c voted for a 2', 'server-log/failover-aborted'],
  ['b voted for a 1', 'server-log/primary-down'],
  ['-sdown sentinel d 10.0.0.4 26379 @ m 10.0.0.1 6379', 'server-log/primary-down'],
  ['+elected-leader master m 10.0.0.1 6379', 'server-log/primary-down'],
])('two Sentinels are down, two have voted, and then: %s', (last, id) => {
  const lines = [
    '+sdown sentinel d 10.0.0.4 26379 @ m 10.0.0.1 6379',
    '+sdown sentinel e 10.0.0.5 26379 @ m 10.0.0.1 6379',
    '+odown master m 10.0.0.1 6379 #quorum 2/2',
    '+try-failover master m 10.0.0.1 6379',
    'c voted for a 1',
    last,
  ];
  expect(errorsIn(...lines.map(logged))[0]).toMatchObject({ id, check: { command: expect.stringContaining('26379') } });
});
