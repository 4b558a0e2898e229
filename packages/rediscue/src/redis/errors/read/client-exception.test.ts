import { expect, test } from 'vitest';
import { readErrors } from './index.ts';

const next = (...frames: string[]): string =>
  `> next dev\n ✓ Ready in 2s\n ⨯ TypeError: no\n${frames.map((frame) => `    at ${frame}\n`).join('')} ○ Compiling`;
const webpack = (module: string): string => `(middleware)/./${module} (.next/server/middleware.js:14:1)`;
const edgeLoader = '__webpack_require__ (.next/server/edge-runtime-webpack.js:37:33)';
const evaluated = (module: string): string => `eval (webpack-internal:///(rsc)/./${module}:3:9)`;
const turbopack = (module: string): string => `[project]/${module} [middleware-edge] (ecmascript) (.next/a.js:1:1)`;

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
  next(webpack('node_modules/debug/index.js'), edgeLoader, webpack('node_modules/ioredis/built/Redis.js')),
  next(evaluated('node_modules/ioredis/built/Redis.js')),
  next(turbopack('node_modules/ioredis/built/Redis.js')),
  next('f (/app/.next/server/chunks/node_modules_ioredis_built_1a2b._.js:1:1)'),
  next('f (/app/.next/server/vendor-chunks/ioredis.js:1:1)'),
  'TypeError: no\n    at f (/app/node_modules/.vite/deps_ssr/ioredis.js:1:1)',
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
  ...[webpack, evaluated, turbopack].map((frame) => next(frame('lib/redis.js'), frame('node_modules/ioredis/a.js'))),
])("isn't: %s", (text) => {
  expect(readErrors(text).matches).toEqual([]);
});

test.each([
  [next(webpack('node_modules/ioredis/a.js'), edgeLoader), 1],
  [next(turbopack('node_modules/ioredis/a.js')), 1],
  [next(webpack('node_modules/ioredis/a.js')), 0],
])('the Edge runtime is named only if a frame shows it: %s', (text, notes) => {
  const [match] = readErrors(text).matches;
  expect(match?.text).toBe('⨯ TypeError: no');
  expect(match?.notes.filter((note) => note.includes('Edge runtime'))).toHaveLength(notes);
});
