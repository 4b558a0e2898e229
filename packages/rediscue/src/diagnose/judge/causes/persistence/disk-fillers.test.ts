import { expect, test } from 'vitest';
import { mayBeEmptied } from './disk-fillers.ts';

test.each([
  ['/var/log/syslog', true],
  ['/var/log/nginx/access.log.1', true],
  ['/srv/shop/storage/logs/laravel.log', true],
  ['/var/lib/docker/containers/0a1b/0a1b-json.log', true],
  ['/var/log/mysql/mysql-bin.000001', false],
  ['/var/log/kafka/orders-0/00000000000000000000.log', false],
  ['/var/log/cassandra/CommitLog-7-1.log', false],
  ['/var/log/journal/0a1b/system.journal', false],
  ['/var/log/audit/audit.log', false],
  ['/var/log/mysql/relay_log.000003', false],
  ['/db2/logs/S0000001.LOG', false],
  ['/var/lib/mysql/tc.log', false],
])('%s may be emptied: %s', (path, may) => expect(mayBeEmptied({ path, isText: true })).toBe(may));

test('a log that is binary, or could not be read, is left alone', () => {
  expect(mayBeEmptied({ path: '/srv/broker/log/db-1.log', isText: false })).toBe(false);
  expect(mayBeEmptied({ path: '/srv/broker/log/db-1.log' })).toBe(false);
});
