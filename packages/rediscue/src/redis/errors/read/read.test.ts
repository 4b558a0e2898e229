import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { workMs } from '../../../common/time/work-time.fixture.ts';
import { errorTable } from '../table/index.ts';
import { ErrorReader, errorAddressText, readErrorStream, readErrors } from './index.ts';

const lines = (...each: string[]): string => `${each.join('\n')}\n`;
const summary = (text: string): string[] =>
  readErrors(text).matches.map(({ row, service, address, count }) =>
    [row.id, service, address && errorAddressText(address), count].join(' '),
  );
const refused = 'Error: connect ECONNREFUSED 127.0.0.1:6379';

test.each([
  ['shop.redis.cache.windows.net:6380', true],
  ['shop.redis.cache.windows.net:6379', false],
  ['shop-ab12cd.serverless.euw1.cache.amazonaws.com:6379', true],
  ['cache.example:6380', false],
])('whether %s needs TLS: %s', (address, usesTls) => {
  expect(readErrors(`Error: connect ETIMEDOUT ${address}`).matches).toMatchObject([{ usesTls }]);
});

test.each([
  ['SQLSTATE[HY000] [2002] Connection refused', ['sql']],
  ['SQLSTATE[HY000] [2002] Connection refused (Connection: mysql)', ['mysql']],
  ['recv() failed (104: Connection reset by peer), upstream: "fastcgi://127.0.0.1:9000"', ['http']],
  ['FATAL: password authentication failed for user "app"', []],
  ['Disconnected from Redis', []],
  ['Disconnected from Redis (cache:6379): unknown POSIX error', ['redis']],
])('whose error it is: %s', (text, services) => {
  expect(readErrors(text).matches.map(({ service }) => service)).toEqual(services);
});

test.each([
  ['Error: connect ECONNREFUSED ::1:6379', '[::1]:6379'],
  ['dial tcp [::1]:6390: connect: connection refused', '[::1]:6390'],
  ['Error 111 connecting to cache.internal:7000. Connection refused.', 'cache.internal:7000'],
  ["redis: Connect call failed ('10.0.0.7', 7000)", '10.0.0.7:7000'],
  ['Connection refused: localhost/127.0.0.1:7000', 'localhost:7000'],
  ['Connection refused: no further information: /10.0.0.7:7000', '10.0.0.7:7000'],
  ['Unable to connect to cache/<unresolved>:7000', 'cache:7000'],
  ['Connection refused - connect(2) for "cache" port 7000', 'cache:7000'],
  ['Connection refused [tcp://cache:7000]', 'cache:7000'],
  ['read tcp 10.0.0.4:51234->10.0.0.7:7000: i/o timeout', '10.0.0.7:7000'],
  ['dial tcp: lookup cache on 127.0.0.11:53: no such host', 'cache'],
  ['java.net.UnknownHostException: cache', 'cache'],
  ["UnknownHostException: Failed to resolve 'cache' [A(1)] after 2 queries", 'cache'],
  ['getaddrinfo for cache failed: Name does not resolve', 'cache'],
  ['UnableToConnect on cache:7000/Interactive, Initializing/NotStarted', 'cache:7000'],
  ['Cannot connect to redis://app:p@ss/w:1234@cache:7000/0: Connection refused.', 'cache:7000'],
  ['Error: connect ENOENT /tmp/redis', '/tmp/redis'],
  ['Error: getaddrinfo ENOTFOUND redis://cache', null],
  ['12:00:01 cache.js:6379:5 NOAUTH Authentication required.', null],
  ['10.0.0.9:51234 - NOAUTH Authentication required.', null],
])('the address in %s', (text, expected) => {
  const [match] = readErrors(text).matches;
  expect(match?.address ? errorAddressText(match.address) : match?.address).toBe(expected);
});

describe('a wrapped error is one match, with its innermost reason', () => {
  test.each([
    [
      'Java',
      lines(
        'org.springframework.data.redis.RedisConnectionFailureException: Unable to connect to Redis',
        '\tat com.shop.Orders.place(Orders.java:31)',
        'Caused by: io.lettuce.core.RedisConnectionException: Unable to connect to cache/<unresolved>:7000',
        '\t... 40 more',
        'Caused by: io.lettuce.core.RedisCommandExecutionException: WRONGPASS invalid username-password pair',
      ),
      'reply/wrongpass redis cache:7000 1',
    ],
    [
      'Python, whose source lines name other errors',
      lines(
        'Traceback (most recent call last):',
        '  File "/lib/site-packages/redis/connection.py", line 1, in connect',
        '    raise ConnectionError("Too many connections")',
        'ConnectionRefusedError: [Errno 111] Connection refused',
        '',
        'During handling of the above exception, another exception occurred:',
        '',
        'Traceback (most recent call last):',
        '  File "/app/main.py", line 3, in <module>',
        'redis.exceptions.ConnectionError: Error 111 connecting to cache:7000. Connection refused.',
      ),
      'connection/refused redis cache:7000 1',
    ],
    [
      "Node.js's AggregateError",
      lines(
        '[ioredis] Unhandled error event: AggregateError [ECONNREFUSED]: ',
        '    at internalConnectMultiple (node:net:1117:18) {',
        "  code: 'ECONNREFUSED',",
        '  [errors]: [',
        '    Error: connect ECONNREFUSED ::1:7000',
        '  ]',
        '}',
      ),
      'connection/refused redis [::1]:7000 1',
    ],
    [
      '.NET',
      lines(
        'fail: Shop.Cart[0]',
        '      StackExchange.Redis.RedisConnectionException: ' +
          'No connection is active/available to service this operation',
        '       ---> System.Net.Sockets.SocketException (111): Connection refused',
        '         at Shop.Cart.Load() in /src/Cart.cs:line 12',
      ),
      'connection/refused redis  1',
    ],
    [
      'Laravel',
      lines('   RedisException ', '', '  Connection refused', '', '  at vendor/laravel/PhpRedisConnector.php:159'),
      'connection/refused redis  1',
    ],
    [
      'JSON with a cause',
      JSON.stringify({ msg: 'job failed', err: { cause: { code: 'ECONNREFUSED', address: '10.0.0.7', port: 6379 } } }),
      'connection/refused redis 10.0.0.7:6379 1',
    ],
    [
      'JSON of a collector',
      JSON.stringify({ jsonPayload: { '@x': "ReplyError: READONLY You can't write against a read only replica." } }),
      'reply/readonly redis  1',
    ],
  ])('%s', (_, text, expected) => {
    expect(summary(text)).toEqual([expected]);
  });
});

describe('a collector changes nothing', () => {
  const trace = [`${refused}`, '    at Cache.get (/srv/cache.js:42:11)', 'done'];
  test.each<[string, (line: string) => string]>([
    ['compose', (line) => `web-1  | ${line}`],
    ['compose with colours', (line) => `\x1b[36mweb-1  | \x1b[0m\x1b[31m${line}\x1b[39m`],
    ['docker logs -t', (line) => `2026-01-02T03:04:05.123456789Z ${line}`],
    ["docker's file", (line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time: '2026-01-02T03:04:05Z' })],
    ['containerd', (line) => `2026-01-02T03:04:05.123456789Z stderr F ${line}`],
    ['kubectl --prefix', (line) => `[pod/web-1/app] ${line}`],
    ['Heroku', (line) => `2026-01-02T03:04:05.123456+00:00 app[web.1]: ${line}`],
    ['journalctl', (line) => `Jan 02 03:04:05 host node[12]: ${line}`],
    ['pm2', (line) => `0|web  | ${line}`],
    ['an indented paste', (line) => `    ${line}`],
    ['Windows', (line) => `${line}\r`],
  ])('%s', (_, wrap) => {
    expect(readErrors(lines(...trace.map(wrap))).matches).toMatchObject([
      { text: refused, line: 1, count: 1, source: { file: '/srv/cache.js', line: 42 } },
    ]);
  });
});

test.each([
  ['Error: connect ECONNREFUSED 127.0.0.1:5432', 'postgres'],
  ['[ioredis] Error: connect ECONNREFUSED 127.0.0.1:5432', 'redis'],
  ['celery: Cannot connect to amqp://guest@mq:5672//: Connection refused', 'rabbitmq'],
  ['Sidekiq job failed: Failed to open TCP connection to api.test:443 (Connection refused)', 'http'],
  ['Error: connect ECONNREFUSED 10.0.0.1:9999', null],
  ['celery: task failed with TimeoutError', null],
  ['Error: job timed out\n    at run (/srv/node_modules/bullmq/dist/worker.js:1:1)', null],
  ['kombu.exceptions.OperationalError: timed out', 'redis'],
])('whose error is %s', (text, service) => {
  expect(readErrors(text).matches).toMatchObject([{ service }]);
});

const inPython = (source: string) => `Traceback (most recent call last):\n  File "/a.py", line 1\n    ${source}\n@`;

test.each([
  [inPython('job = await r.brpop(["jobs"], timeout=30)'), 'BRPOP'],
  [inPython('r.xread(streams, block=9000)'), 'XREAD'],
  [inPython('r.xread(streams)'), null],
  [inPython('r.get("blpop")'), null],
  ['@\n\tat redis.clients.jedis.Jedis.blpop(Jedis.java:1)', 'BLPOP'],
  ["@\n\tfrom /gems/redis/lists.rb:1:in 'Redis::Commands::Lists#blmove'", 'BLMOVE'],
])('the blocking command in %j', (trace, blockingCall) => {
  expect(readErrors(trace.replace('@', 'Redis command timed out')).matches).toMatchObject([{ blockingCall }]);
});

describe('recoveries', () => {
  const recoveryAfter = (...later: string[]) => readErrors(lines(...later)).matches[0]?.recovery;

  test('a later line about Redis ends an error, until it comes again', () => {
    const [failed, works] = [`2026-01-02T03:04:05Z ${refused}`, '2026-01-02T03:04:09Z Redis connected'];
    expect(readErrors(lines(failed, failed, works)).matches).toMatchObject([
      { count: 2, line: 1, lastLine: 2, recovery: { kind: 'recovered', line: 3, at: '2026-01-02T03:04:09.000Z' } },
    ]);
    expect(recoveryAfter(failed, works, failed)).toBeNull();
  });

  const [timedOut, connected] = ['Timeout reading from redis:6379', 'Connected to Redis'];

  test("connecting doesn't end an error that came back after it", () => {
    expect(recoveryAfter(timedOut, connected, timedOut, connected)).toBeNull();
  });

  test.each([
    ['it came once', [connected, timedOut, connected]],
    ['it is one of connecting', [refused, connected, refused, connected]],
    ['Redis was loading', Array(2).fill(`LOADING Redis is loading the dataset in memory\n${connected}`)],
    ['an idle connection was closed', Array(2).fill(`[ioredis] Error: read ECONNRESET\n${connected}`)],
    ['the log goes on without it', [timedOut, connected, timedOut, connected, ...Array(5).fill('job done')]],
    ['it came an hour later', ['03', '04'].map((hour) => `2026-01-02T${hour}:00:00Z ${timedOut}\n${connected}`)],
  ])('connecting ends an error if %s', (_, log) => {
    expect(recoveryAfter(...log)).toMatchObject({ kind: 'recovered' });
  });

  test('a start of the app is no proof', () => {
    expect(recoveryAfter(refused, 'Listening on port 3000')).toMatchObject({ kind: 'restarted' });
  });

  test('other services and other containers end nothing', () => {
    expect(recoveryAfter(refused, 'postgres connected')).toBeNull();
    expect(recoveryAfter(`web-1  | ${refused}`, 'db-1   | listening on IPv4 address')).toBeNull();
    expect(recoveryAfter(refused, '1:M 02 Jan 2026 03:04:05.000 * Ready to accept connections tcp')).toBeNull();
  });

  test("a server's failed save ends with a good one, not with a start", () => {
    const at = '1:M 02 Jan 2026 03:04:05.000';
    const failed = `${at} # Write error saving DB on disk: No space left on device`;
    expect(recoveryAfter(failed, `${at} * Ready to accept connections`)).toBeNull();
    expect(recoveryAfter(failed, `${at} * DB saved on disk`)).toMatchObject({ kind: 'recovered', line: 2 });
  });
});

test.each([
  'connected to redis at 127.0.0.1:6379',
  'removed 12 items from the redis cache',
  'redis options: {"connectTimeout":10000,"commandTimeout":5000}',
  'redis: connection timeout is 5s, read timeout 3s',
  'Trying to connect to Redis at cache:6379',
  'GET /items/500 200 12ms',
  '1:M 02 Jan 2026 03:04:05.000 * Connection with replica 10.0.0.3:6379 lost.',
  '{"msg":"request","req":{"url":"/search?q=NOAUTH","body":{"message":"WRONGPASS"}}}',
])('finds no error of Redis in: %s', (text) => {
  expect(readErrors(text).matches.filter(({ service }) => service === 'redis')).toEqual([]);
});

test.each([
  'ReplyError: WRONGPASS x { command: { name: "auth", args: [ "shop", "SECRET" ] } }',
  'Error: getaddrinfo ENOTFOUND redis://:SECRET@cache',
  'redis: getaddrinfo ENOTFOUND default:SECRET@cache',
  'Connection refused (rediss://default:SECRET@cache:6380/0)',
  'Connection refused (redis://:ab#cd/SECRET@cache:6380/0)',
  'It was not possible to connect to the redis server(s): cache:6380,password=SECRET,ssl=True',
  'RedisTimeoutException: Command execution timeout for command: (AUTH), params: [SECRET], Redis client: x',
  "RedisException: WRONGPASS invalid in /app/a.php:3 Stack trace: #0 /app/a.php(3): Redis->auth('SECRET')",
  "ValueError: Port could not be cast to integer value as 'SECRET'",
  'redis: parse "redis://:SECRET#x@cache": invalid port ":SECRET" after host',
  "ERR unknown command 'AUTH', with args beginning with: 'SECRET'",
  'ERR unknown command `HELLO`, with args beginning with: `3`, `AUTH`, `default`, `SECRET`',
  'Failed to read session data: redis (path: tcp://cache:6379?auth=SECRET)',
  'RedisException: Connection refused tcp://cache:6379?auth[pass]=SECRET',
  "*** FATAL CONFIG FILE ERROR ***\nReading the configuration file, at line 2\n>>> 'SECRET'\nBad directive",
  'an error that nobody knows at redis://:SECRET@cache',
  'redis-cli -a SECRET ping: Could not connect to Redis at cache:6379: Connection refused',
])('keeps no password of %s', (text) => {
  for (const secret of ['sunshine', 'Tq8vLw2Zr4']) {
    const { matches, unknown } = readErrors(text.replaceAll('SECRET', secret));
    expect(matches.length + unknown.length).toBeGreaterThan(0);
    expect(JSON.stringify([matches.map(({ row, wrappers, ...own }) => own), unknown])).not.toContain(secret);
  }
});

describe('any size and any bytes', () => {
  test.each<[string, (text: string) => Buffer]>([
    ['UTF-8 with a mark', (text) => Buffer.from(`\ufeff${text}`)],
    ['UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['UTF-16, big-endian', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
    ['UTF-16 without a mark', (text) => Buffer.from(text, 'utf16le')],
    ['CRLF', (text) => Buffer.from(text.replaceAll('\n', '\r\n'))],
    ['CR', (text) => Buffer.from(text.replaceAll('\n', '\r'))],
  ])('%s, one byte at a time', async (_, encode) => {
    const bytes = [...encode(lines('starting', refused, refused))].map((byte) => Buffer.of(byte));
    const { matches } = await readErrorStream(Readable.from(bytes));
    expect(matches).toMatchObject([{ text: refused, count: 2, line: 2, lastLine: 3 }]);
  });

  test('an error is found once, wherever a line without an end is cut', () => {
    for (let before = 65_000; before < 65_600; before += 7)
      expect(summary(`${'x'.repeat(before)} NOAUTH Authentication required. ${'y'.repeat(70_000)}`)).toEqual([
        'reply/noauth redis  1',
      ]);
  });

  test('of a huge line only the beginning is read, and the lines after it are read as usual', async () => {
    const filler = Buffer.alloc(2 ** 20, 'redis://a:');
    const pieces = [
      Buffer.from('starting\nNOAUTH Authentication required. '),
      ...Array<Buffer>(200).fill(filler),
      Buffer.from(` LOADING Redis is loading the dataset in memory\r\n${refused}\n`),
    ];
    expect(await readErrorStream(Readable.from(pieces))).toMatchObject({
      lines: 3,
      cutLines: 1,
      matches: [
        { row: { id: 'reply/noauth' }, line: 2 },
        { text: refused, line: 3 },
      ],
    });
  });

  test('among many different errors, a rare one of Redis is kept', () => {
    const many = Array.from({ length: 300 }, (_, index) => `connect ECONNREFUSED 10.0.${index % 250}.1:6379`);
    const { matches, leftOut } = readErrors(lines('NOAUTH Authentication required.', ...many));
    expect(matches).toHaveLength(40);
    expect(matches[0]?.row.id).toBe('reply/noauth');
    expect(leftOut + matches.reduce((sum, { count }) => sum + count, 0)).toBe(301);
  });

  const phrases = errorTable.flatMap(({ says = [], shared = [], examples }) => [...says, ...shared, ...examples]);

  test('the result is the same however the text arrives', async () => {
    const pieces = [
      '\n',
      '\r\n',
      '\r',
      '  ',
      '{',
      '}',
      '"',
      '\tat a.B(C.java:1)',
      'web-1  | ',
      'Traceback (most recent',
    ];
    const part = fc.oneof(fc.constantFrom(...phrases), fc.constantFrom(...pieces), fc.string({ unit: 'binary' }));
    await fc.assert(
      fc.property(fc.array(part, { maxLength: 30 }), (parts) => {
        const reader = new ErrorReader();
        for (const each of parts) reader.write(each);
        expect(reader.end()).toEqual(readErrors(parts.join('')));
      }),
    );
  });

  test('no repeated text takes long', () => {
    const units = [
      ' ',
      'a',
      '1',
      '1.',
      'a.',
      'a:',
      '/a',
      '://',
      '[',
      '{"a":',
      '\\',
      '@',
      'at ',
      'lookup ',
      'dial tcp ',
    ];
    for (const unit of [...units, 'waiting for ', 'port ', 'password=', 'Client ', 'socket ', 'a/', '::', 'ERROR [']) {
      const filler = unit.repeat(200_000 / unit.length);
      const started = workMs();
      readErrors(lines(filler, `redis ECONNREFUSED ${filler}`, `  at ${filler}`, `${filler.slice(0, 60_000)} NOAUTH`));
      expect(workMs() - started, unit).toBeLessThan(1500);
    }
  });
});

const ofServer = (...each: string[]): string => lines(...each.map((text) => `1:M 20 Nov 2026 10:00:00.123 # ${text}`));

test.each([
  'TASK 12 finished at 10:30',
  'REMOVED 3 items',
  'MOVED 3 files',
  'USER UNBLOCKED bob',
  'REDIRECT http://localhost:3000/login',
  'FileRemovedError: a.txt',
  'ActiveRecord::ReadOnlyError: Write query attempted while in readonly mode',
  'Error: connect ECONNREFUSED 10.0.0.1:443\n    at pay (/srv/redis-demo/pay.js:1:2)',
  ofServer('Background saving terminated by signal 10', 'Background AOF rewrite terminated by signal 30'),
])('%j is no error of Redis', (text) => {
  expect(readErrors(text).matches.filter(({ service }) => service === 'redis' || service === null)).toEqual([]);
});

test.each([
  ...['Redis connected: false', 'Redis: giving up', 'redis=down db=up', 'Checking if Redis is ready'].map((text) =>
    lines(refused, text),
  ),
  lines(refused, 'Postgres connected, Redis unavailable'),
  lines(refused, 'Postgres connected, Redis was unavailable'),
  lines(refused, 'Postgres connected, running without Redis'),
  lines('Redis service connection refused', 'Database connection established'),
  ofServer('+sdown master a 10.0.0.2 6379', '-sdown slave 10.0.0.3:6379 10.0.0.3 6379 @ a 10.0.0.2 6379'),
  ofServer('+odown master a 10.0.0.2 6379 #quorum 2/2', '+switch-master b 10.0.0.5 6379 10.0.0.6 6379'),
])("%j isn't over", (text) => {
  expect(readErrors(text).matches).toMatchObject([{ recovery: null }]);
});

test.each([
  lines(`{"Message":"${refused}"}`, '{"Message":"Redis connected"}'),
  lines(refused, 'Redis reconnected after being down for 5s'),
  lines(refused, 'Redis connected, flushing offline queue'),
  lines(refused, 'Connected to Redis, warming up cache'),
  ofServer("Can't open or create append-only dir appendonlydir: Permission denied", 'Ready to accept connections'),
  ofServer('+odown master a 10.0.0.2 6379 #quorum 2/2', '+switch-master a 10.0.0.2 6379 10.0.0.6 6379'),
])('%j is over', (text) => {
  expect(readErrors(text).matches).toMatchObject([{ recovery: { kind: 'recovered' } }]);
});

test.each([
  ['connect ECONNREFUSED ::ffff:127.0.0.1:6379', { address: { host: '127.0.0.1', port: 6379 } }],
  ['connect ENOENT /opt/redis@6.2/redis.sock', { address: { path: '/opt/redis@6.2/redis.sock' } }],
  ['service token-store: ECONNREFUSED', { dependency: 'token-store' }],
  [`${refused}\n\t/app/internal/cache.go:12 +0x1`, { source: { file: '/app/internal/cache.go' } }],
  [
    'x509: certificate has expired or is not yet valid: current time 2020-01-01T00:00:00Z is before 2026',
    { row: { code: 'tls/not-yet-valid' } },
  ],
])('the details of %j', (text, details) => {
  expect(readErrors(text).matches).toMatchObject([details]);
});
