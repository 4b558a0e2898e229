import { expect, test } from 'vitest';
import { readErrors } from './index.ts';

const request = ', client: 192.0.2.7, server: shop, request: "GET /?token=abc HTTP/1.1", host: "127.0.0.1:8080"';
const errorsIn = (text: string) =>
  readErrors(`2026/11/20 10:00:00 [error] 7#7: *3 ${text}${request}`, { secrets: [], redisAddresses: [] }).matches;

test("the request's addresses and query are no part of an error", () => {
  const [error] = errorsIn("[lua] quota.lua:3: failed: OOM command not allowed when used memory > 'maxmemory'.");
  expect(error).toMatchObject({ row: { id: 'reply/oom' }, address: null });
  expect(error?.text).not.toContain('token');
});

test('a path that a visitor has asked for is no error', () => {
  expect(errorsIn('open() "/var/www/NOAUTH Authentication required." failed (2: No such file)')).toEqual([]);
});

test('what PHP has printed is one', () => {
  const printed = 'FastCGI sent in stderr: "PHP message: RedisException: NOAUTH Authentication required. in get() "';
  expect(errorsIn(printed)).toMatchObject([{ row: { id: 'reply/noauth' } }]);
});
