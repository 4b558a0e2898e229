import { expect, test } from 'vitest';
import { failedService } from './failed-service.ts';

const text = 'MISCONF Errors writing to the AOF file: No space left on device';
const usual = { text, secondsBefore: 20, type: 'simple', exitCode: 1, isEnabled: true };

test.each([
  ['an error of Redis in one of its last runs', {}, true],
  ['an error long before', { secondsBefore: 600 }, false],
  ['an error of PostgreSQL', { text: 'Error: connect ECONNREFUSED 127.0.0.1:5432' }, false],
  ['a job', { type: 'oneshot' }, false],
  ['somebody stopped it', { exitCode: 143 }, false],
  ['it is old and disabled', { isEnabled: false }, false],
])('a failed service: %s', (_, over, counts) => {
  const { text, secondsBefore, exitCode, ...rest } = { ...usual, ...over };
  const lastStop = { at: '2020-01-01T00:00:00Z', result: 'exit-code', exitCode, signal: null };
  const entries = [{ text, atMs: Date.parse(lastStop.at) - secondsBefore * 1000, isManagers: false }];
  const unit = { ...rest, name: 'shop.service', state: 'failed' as const, lastStop };
  expect(failedService(unit, entries, { secrets: [], redisAddresses: [] }) !== null).toBe(counts);
});
