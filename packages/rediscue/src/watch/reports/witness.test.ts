import { expect, test } from 'vitest';
import { cause, server } from '../incidents/situations.fixture.ts';
import { incident, opened, witnessed } from './reports.fixture.ts';
import { witnessAfterwards } from './witness.ts';

/** For a silence of 7 s, by a diagnosis a minute after it began. */
function causeWith(seconds: number, ageSeconds: number, first = 'process/unresponsive'): string | null {
  const at = opened + 60_000;
  const entries = [{ command: 'SAVE', key: null, micros: seconds * 1e6, ageSeconds }];
  const slowlog = {
    id: 'e1',
    probe: 'slowlog',
    at: new Date(at).toISOString(),
    data: { state: 'ok', value: { entries } },
  };
  const report = { rootCauses: [{ ...cause('latency/slow-command'), evidence: ['e1'] }], evidence: [slowlog] };
  const agent = { diagnosis: { at, report }, members: [{ planned: server('cache'), last: null }], applications: [] };
  const silence = incident({ rule: 'unavailable', cause: first, resolved: opened + 7_000 });
  return witnessAfterwards(silence, { ...witnessed, cause: first }, agent as never)?.cause ?? null;
}

test('a slow command becomes the cause of a silence only if it ran then, and for long enough', () => {
  expect(causeWith(7, 54)).toBe('latency/slow-command');
  expect(causeWith(7, 200)).toBeNull();
  expect(causeWith(7, 10)).toBeNull();
  expect(causeWith(1, 59)).toBeNull();
  expect(causeWith(7, 54, 'container/paused')).toBeNull();
});
