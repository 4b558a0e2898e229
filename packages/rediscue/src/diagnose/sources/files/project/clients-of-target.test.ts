import { describe, expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel } from './index.ts';
import { readersFor } from './readers.ts';

async function targetsOf(texts: Record<string, string>) {
  const files = filesOf(texts);
  return projectModel(files, await readersFor(files.paths)).targets.map(({ target }) => target);
}

const ruby = (code: string) => ({ Gemfile: 'gem "redis"', 'app.rb': code });
const go = (code: string) => ({
  'go.mod': 'module shop',
  'main.go':
    'package main\n\nimport (\n"crypto/tls"\n"os"\n"github.com/redis/go-redis/v9"\nredigo "github.com/gomodule/redigo/redis"\n)\n\n' +
    `func main() {\n${code}\n}\n`,
});

const java = (code: string) => ({
  'src/main/java/Cache.java': `import io.lettuce.core.*;\nimport org.redisson.*;\nimport org.redisson.config.*;\nclass Cache {\nvoid run() { ${code}; }\n}\n`,
});

describe('clients that do not check the certificate', () => {
  const url = { '.env': 'REDIS_URL=rediss://cache.example\n' };
  const none = 'ssl_params: { verify_mode: OpenSSL::SSL::VERIFY_NONE }';

  test.each([
    ['an address from a variable', { ...url, ...ruby(`Redis.new(url: ENV['REDIS_URL'], ${none})`) }],
    [
      'a host from a variable, and the rest fixed',
      { '.env': 'REDIS_HOST=cache.example', ...ruby(`Redis.new(host: ENV['REDIS_HOST'], ssl: true, ${none})`) },
    ],
    [
      'a client of its own for the queue',
      { ...url, ...ruby(`Sidekiq.configure_server { |config| config.redis = { url: ENV['REDIS_URL'], ${none} } }`) },
    ],
    ['an address in the code', ruby(`Redis.new(url: 'rediss://cache.example', ${none})`)],
    [
      'Go',
      {
        '.env': 'REDIS_ADDR=cache.example:6379',
        ...go(
          'redis.NewClient(&redis.Options{Addr: os.Getenv("REDIS_ADDR"), TLSConfig: &tls.Config{InsecureSkipVerify: true}})',
        ),
      },
    ],
    [
      'an option of a dialler',
      {
        '.env': 'REDIS_URL=rediss://cache.example',
        ...go('redigo.DialURL(os.Getenv("REDIS_URL"), redigo.DialTLSSkipVerify(true))'),
      },
    ],
    [
      'Lettuce',
      java('RedisURI.builder().withHost("cache.example").withPort(6379).withSsl(true).withVerifyPeer(false).build()'),
    ],
    [
      'Redisson',
      java(
        'new Config().useSingleServer().setAddress("rediss://cache.example:6379")' +
          '.setSslVerificationMode(SslVerificationMode.NONE)',
      ),
    ],
    [
      'PHP',
      {
        'composer.json': '{"require":{"predis/predis":"^2"}}',
        'cache.php':
          "<?php\n$c = new Predis\\Client(['scheme' => 'tls', 'host' => 'cache.example', 'ssl' => ['verify_peer' => false]]);",
      },
    ],
    [
      'Laravel',
      {
        'composer.json': '{"require":{"laravel/framework":"^11"}}',
        '.env': 'REDIS_URL=rediss://cache.example\nCACHE_STORE=redis\n',
        'config/cache.php':
          "<?php\nreturn ['default' => env('CACHE_STORE', 'redis'), 'stores' => ['redis' => ['driver' => 'redis']]];",
        'config/database.php':
          "<?php\nreturn ['connections' => [], 'redis' => ['default' => ['url' => env('REDIS_URL'), " +
          "'context' => ['stream' => ['verify_peer' => false]]]]];",
      },
    ],
    [
      'Action Cable',
      {
        ...url,
        Gemfile: 'gem "rails"',
        'config/cable.yml':
          'production:\n  adapter: redis\n  url: <%= ENV["REDIS_URL"] %>\n  ssl_params:\n    verify_mode: ' +
          '<%= OpenSSL::SSL::VERIFY_NONE %>\n',
      },
    ],
  ])('%s', async (_, files) => {
    expect((await targetsOf(files)).map(({ fact, tls }) => [fact.name, tls?.insecure])).toEqual([
      ['rediss://cache.example:6379', true],
    ]);
  });

  test('one that checks it is enough to fail', async () => {
    const files = {
      ...url,
      ...ruby(`Redis.new(url: ENV['REDIS_URL'], ${none})`),
      'jobs.rb': `Redis.new(url: ENV['REDIS_URL'])`,
    };
    expect((await targetsOf(files)).map(({ tls }) => tls?.insecure)).toEqual([false]);
  });

  test('settings for TLS that leave the check on', async () => {
    const files = { ...url, ...ruby(`Redis.new(url: ENV['REDIS_URL'], ssl_params: { ca_file: 'ca.pem' })`) };
    expect((await targetsOf(files)).map(({ tls }) => tls?.insecure)).toEqual([false]);
  });
});

describe('what code fixes beside a variable', () => {
  test('belongs to the same connection', async () => {
    const files = {
      '.env': 'REDIS_HOST=cache.example',
      ...ruby(`Redis.new(host: ENV['REDIS_HOST'], port: 6380, ssl: true, db: 2)`),
    };
    expect((await targetsOf(files)).map(({ fact }) => fact.name)).toEqual(['rediss://cache.example:6380/2']);
  });

  test('makes several connections where files differ', async () => {
    const files = {
      '.env': 'REDIS_URL=redis://cache.example',
      ...ruby(`Redis.new(url: ENV['REDIS_URL'], db: 1)`),
      'jobs.rb': `Redis.new(url: ENV['REDIS_URL'])`,
    };
    expect((await targetsOf(files)).map(({ fact }) => fact.name).toSorted()).toEqual([
      'redis://cache.example:6379',
      'redis://cache.example:6379/1',
    ]);
  });
});

describe('the form of an address', () => {
  const options = 'redis.NewClient(&redis.Options{Addr: os.Getenv("REDIS_ADDR")})';
  const parsed = 'redis.ParseURL(os.Getenv("REDIS_ADDR"))';
  const problemsOf = async (value: string, code: string) =>
    (await targetsOf({ '.env': `REDIS_ADDR=${value}\n`, ...go(code) })).flatMap(({ fact }) =>
      fact.problems.map(({ reason, corrected, client }) => [reason, corrected, client?.mayChange]),
    );

  test.each([
    ['redis://cache.example:6380', 'takes a host and a port here, not a URL', 'cache.example:6380', true],
    ['redis://:k3Qv9sWm2xT7@cache.example:6380/1', 'takes a host and a port', 'cache.example:6380', false],
    ['cache.example', 'the port is missing', 'cache.example:6379', true],
  ])('%s for a client that takes a host and a port', async (value, reason, corrected, mayChange) => {
    expect(await problemsOf(value, options)).toEqual([[expect.stringContaining(reason), corrected, mayChange]]);
  });

  test('a host and a port for a client that takes a URL', async () => {
    expect(await problemsOf('cache.example:6380', parsed)).toEqual([
      [expect.stringContaining('takes a URL here'), 'redis://cache.example:6380', true],
    ]);
  });

  test.each(['2.8.0', '4.6.0'])('a host and a port as `url` of node-redis %s', async (redis) => {
    const [target] = await targetsOf({
      '.env': 'REDIS_URL=cache.example:6380\n',
      'package.json': JSON.stringify({ dependencies: { redis } }),
      'index.js': "require('redis').createClient({ url: process.env.REDIS_URL });",
    });
    expect(target?.fact.problems).toMatchObject([{ corrected: 'redis://cache.example:6380', tolerated: false }]);
  });

  test('an address that others read as it is', async () => {
    const found = await problemsOf('redis://cache.example:6380', `${options}\n${parsed}`);
    expect(found.map(([, , mayChange]) => mayChange)).toEqual([false]);
  });

  test('each client is given its own setting of one server', async () => {
    const files = {
      'app.py':
        'import os, redis\nfrom flask_socketio import SocketIO\n' +
        'store = redis.Redis(host=os.getenv("CACHE_HOST", "redis"))\n' +
        'io = SocketIO(message_queue=os.getenv("REDIS_URL", "redis://redis:6379/0"))\n',
    };
    expect((await targetsOf(files)).flatMap(({ fact }) => fact.problems)).toEqual([]);
  });

  test('what fits has no problem', async () => {
    expect(await problemsOf('cache.example:6380', options)).toEqual([]);
    expect(await problemsOf('redis://cache.example:6380', parsed)).toEqual([]);
  });

  test('an address in the code', async () => {
    const [target] = await targetsOf(go('redis.NewClient(&redis.Options{Addr: "redis://cache.example:6380"})'));
    expect(target?.fact.problems).toMatchObject([{ part: 'url', place: { file: 'main.go' } }]);
  });

  test.each([
    ['Go', go('redis.NewClient(&redis.Options{Addr: "http://cache.example:6380"})'), 'url'],
    ['Ruby', ruby("Redis.new(url: 'http://cache.example:6380')"), 'scheme'],
    ['Python', { 'app.py': 'import redis\nredis.from_url("https://cache.example:6380")\n' }, 'scheme'],
  ])('the address of a web page given to a client in %s', async (_, files, part) => {
    const targets = await targetsOf(files);
    expect(targets.map(({ fact }) => fact.problems)).toMatchObject([[{ kind: 'invalid-url', part }]]);
  });

  test.each([
    [
      'Go',
      go(
        'redis.NewClient(&redis.Options{Addr: os.Getenv("REDIS_PASSWORD") + "@" + os.Getenv("REDIS_HOST") + ":6380"})',
      ),
    ],
    [
      'C#',
      {
        'App.cs':
          'using StackExchange.Redis;\nvar at = (Environment.GetEnvironmentVariable("REDIS_AT") ?? "cache:6380").Split(\':\');\n' +
          'var url = $"{at[0]}:{at[1]}";\nvar pw = Environment.GetEnvironmentVariable("REDIS_PASSWORD");\n' +
          'if (pw != null) url = $"{pw}@{at[0]}:{at[1]}";\nConnectionMultiplexer.Connect(url);\n',
      },
    ],
  ])('a password before the host in %s', async (_, files) => {
    const [target] = await targetsOf({ ...files, '.env': 'REDIS_HOST=cache\n' });
    expect(target?.fact.problems).toMatchObject([
      { kind: 'invalid-url', reason: expect.stringContaining('before the `@`') },
    ]);
  });

  test.each([
    ['localhost', []],
    ['localhost:6380', []],
    ['redis://localhost:6380', ['url']],
  ])('%s in the settings of one environment of .NET is judged as it is written', async (value, parts) => {
    const targets = await targetsOf({
      'Program.cs':
        'using StackExchange.Redis;\nConnectionMultiplexer.Connect(web.Configuration.GetConnectionString("Redis"));\n',
      'appsettings.Development.json': JSON.stringify({ ConnectionStrings: { Redis: value } }),
    });
    expect(targets.map(({ fact }) => fact.problems.map(({ part }) => part))).toEqual([parts]);
  });

  test.each([
    ['http', 'HOST = urlparse(REDIS_URL).hostname', []],
    ['http', 'at = urlparse(REDIS_URL)\nredis.Redis(host=at.hostname, port=at.port)', []],
    ['https', 'HOST = urlparse(REDIS_URL).hostname', ['scheme']],
    ['http', 'HOST = urlparse(REDIS_URL).hostname\nredis.from_url(REDIS_URL)', ['scheme']],
    ['http', '', ['scheme']],
  ])('a scheme is wrong only if the code may read it: %s, %j', async (scheme, code, parts) => {
    const targets = await targetsOf({
      '.env': `REDIS_URL=${scheme}://cache.example:6379\n`,
      'config.py': `import os, redis\nfrom urllib.parse import urlparse\nREDIS_URL = os.getenv("REDIS_URL")\n${code}\n`,
    });
    expect(targets.map(({ fact }) => fact.problems.map(({ part }) => part))).toEqual([parts]);
  });

  test('a web page that is called after Redis is none', async () => {
    expect(await targetsOf({ 'app.py': 'import redis\nREDIS_INSIGHT_URL = "http://localhost:8001"\n' })).toEqual([]);
  });
});

describe('a host for a client that takes a URL', () => {
  const node = (code: string) => ({
    'package.json': '{"dependencies":{"redis":"^4"}}',
    'app.js': `const { createClient } = require('redis');\nconst host = process.env.REDIS_HOST;\n${code}\n`,
  });
  const python = (condition: string) => ({
    'app.py': `import os, redis\nH = os.getenv('REDIS_HOST')\nif ${condition}:\n  redis.from_url(H)\nelse:\n  redis.Redis(host=H)\n`,
  });
  const problemsOf = async (files: Record<string, string>) =>
    (await targetsOf({ '.env': 'REDIS_HOST=localhost\n', ...files })).flatMap(({ fact }) => fact.problems);

  test('is invalid', async () => {
    expect(await problemsOf(node('createClient({ url: host })'))).toMatchObject([{ kind: 'invalid-url' }]);
  });

  test.each([
    node("createClient({ url: host.includes('://') ? host : 'redis://' + host })"),
    node("host.startsWith('redis') ? createClient({ url: host }) : createClient({ socket: { host } })"),
    node("createClient({ url: /^rediss?:/.test(host) ? host : 'redis://' + host })"),
    python("H.startswith(('redis://', 'rediss://'))"),
    python("'://' in H"),
  ])('is fine if the code looks for a scheme first: %#', async (files) => {
    expect(await problemsOf(files)).toEqual([]);
  });
});
