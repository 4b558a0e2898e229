import { expect, test } from 'vitest';
import { readErrors } from './index.ts';

const python = (files: string[], last: string) =>
  'Traceback (most recent call last):\n' +
  `${files.map((file) => `  File "${file}", line 3, in f\n    f()\n`).join('')}${last}`;
const client = '/app/.venv/lib/python3.12/site-packages/redis/client.py';
const pytest = (file: string, error: string) =>
  '____ test_cart ____\n\n>       cart()\n    # Connection refused\n\n' +
  `test_cart.py:4: \n_ _ _\n${file}:9: in f\nE   ${error}\n=== 1 failed ===`;

test.each([
  python(['/app/views.py', client], 'UnicodeDecodeError: invalid start byte'),
  python(['/app/views.py', client.replace('redis', 'coredis')], 'KeyError: 3'),
  python([client, '/opt/hooks/rediscue_hook.py'], 'OSError: odd'),
  pytest(client, 'KeyError: 3'),
  'TypeError: no\n    at f (/app/node_modules/.pnpm/x@1/node_modules/@keyv/redis/index.js:1:1)',
  'web:dev: TypeError: no\nweb:dev:     at f (/app/node_modules/ioredis/index.js:1:1)',
  '@shop/api:start:dev: TypeError: no\n@shop/api:start:dev:     at f (/app/node_modules/ioredis/index.js:1:1)',
  "NoMethodError (undefined method):\n  from /var/lib/gems/redis-client-0.22.0/lib/a.rb:3:in `call'",
  'local.ERROR: odd\n[stacktrace]\n#0 /app/vendor/predis/predis/src/Client.php(12): f()',
  'Uncaught TypeError: odd\nStack trace:\n#0 /app/index.php(12): Redis->get()',
  'java.lang.ClassCastException: odd\n\tat redis.clients.jedis.Jedis.get(Jedis.java:1)',
])('is of the client: %s', (text) => {
  expect(readErrors(text).matches.map(({ row }) => row.id)).toEqual(['client/exception']);
});

test.each([
  python([client, '/app/handler.py'], 'KeyError: 3'),
  python(['/app/worker.py', client], 'KeyboardInterrupt'),
  python(['/app/worker.py', client], 'asyncio.exceptions.CancelledError'),
  python(['/redis-shop/.venv/lib/python3.12/site-packages/flask/app.py'], 'KeyError: 3'),
  pytest('cart.py', 'assert 1 == 2'),
  ...['_ test_with_a_long_name _', '____ CartTests.test_total ____'].map(
    (heading) => `${heading}\n\n    error = redis.ConnectionError('Connection refused')\nE   assert 1 == 2`,
  ),
  'TypeError: no\n    at f (/app/lib/redis.js:1:1)',
])("isn't: %s", (text) => {
  expect(readErrors(text).matches).toEqual([]);
});
