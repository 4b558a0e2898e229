import { expect, test } from 'vitest';
import { ApplicationErrors } from './errors.ts';
import { readMetrics } from './read.ts';

const page = (failures: number, more = '') => [
  { name: 'up', value: 1 },
  ...(readMetrics(`redis_client_connection_failures_total ${failures}\n${more}`) ?? []),
];
const fault = 'redis_client_fault_since_timestamp_seconds{service="redis",code="process/loading"} 1766340000\n';

test('an application says how many errors it has, and why it cannot use Redis', () => {
  const errors = new ApplicationErrors();
  errors.record('shop', 0, page(1));
  expect(errors.states).toEqual([{ name: 'shop', errorsPerMinute: null, fault: null }]);
  errors.record('shop', 30_000, page(3, fault));
  expect(errors.states).toEqual([{ name: 'shop', errorsPerMinute: 4, fault: 'process/loading' }]);
  errors.record('shop', 45_000, page(3));
  expect(errors.states).toMatchObject([{ fault: null }]);
  errors.record('shop', 50_000, page(3, fault.replace('1766340000', '0')));
  expect(errors.states).toMatchObject([{ fault: null }]);
});
