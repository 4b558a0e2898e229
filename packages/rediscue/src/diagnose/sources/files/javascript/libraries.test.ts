import { describe, expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { javascriptReader } from './index.ts';
import { meant, usesOf } from './uses.fixture.ts';

describe('queues', () => {
  test.each([
    [("import { Queue, Worker } from 'bullmq'; const connection = { host: process.env.REDIS_HOST, port: " +
"+process.env.REDIS_PORT }; new Queue('a', { connection }); new Worker('a', async () => {}, { connection });"),
['REDIS_QUEUE_HOST = REDIS_HOST (bullmq)', 'REDIS_QUEUE_PORT = REDIS_PORT (bullmq)']],
    [("import { Worker } from 'bullmq'; import IORedis from 'ioredis'; const connection = new " +
"IORedis(process.env.REDIS_URL, { maxRetriesPerRequest: null }); new Worker('a', './p.js', { connection });"),
['REDIS_QUEUE_URL = REDIS_URL (bullmq)']],
    [`import { Queue } from 'bullmq'; new Queue('a');`, ['REDIS_QUEUE_HOST = ?? localhost (bullmq)']],
    [`import { FlowProducer } from 'bullmq'; new FlowProducer({ connection: { url: process.env.QUEUE_URL } });`, ['REDIS_QUEUE_URL = QUEUE_URL (bullmq)']],
    [`const Queue = require('bull'); new Queue('mail', process.env.REDIS_URL || 'redis://127.0.0.1:6379');`, ['REDIS_QUEUE_URL = REDIS_URL ?? redis://127.0.0.1:6379 (bull)']],
    [`const Queue = require('bull'); new Queue('mail', { redis: { port: 6379, host: 'q', password: 'p' } });`, ['REDIS_QUEUE_PORT = ?? 6379 (bull)', 'REDIS_QUEUE_HOST = ?? q (bull)', 'REDIS_QUEUE_PASSWORD = ?? p (bull)']],
    [("import { BullModule } from '@nestjs/bullmq'; BullModule.forRoot({ connection: { host: 'redis', port: 6379 } " +
'});'), ['REDIS_QUEUE_HOST = ?? redis (bullmq)', 'REDIS_QUEUE_PORT = ?? 6379 (bullmq)']],
    [("import { BullModule } from '@nestjs/bull'; BullModule.forRootAsync({ useFactory: async (configService: " +
"ConfigService) => ({ redis: { host: configService.get<string>('REDIS_HOST', 'localhost'), port: " +
"configService.getOrThrow('REDIS_PORT') } }), inject: [ConfigService] });"),
['REDIS_QUEUE_HOST = REDIS_HOST ?? localhost (bull)', 'REDIS_QUEUE_PORT = REDIS_PORT (bull)']],
  ])('%s', (code, expected) => expect(meant(code)).toEqual(expected)); // biome-ignore format: a table to read
});

describe('settings that a queue passes over', () => {
  const ignoredIn = (code: string) =>
    (javascriptReader.read(['a.js'], filesOf({ 'a.js': code })).uses ?? []).flatMap(({ fallback, ignored }) =>
      ignored ? [`${ignored.name}: ${fallback}`] : [],
    );
  test.each([
    ["import { Queue } from 'bullmq'; new Queue('a', { connection: 'redis://q:1' });", ['connection: localhost']],
    [
      "import { Queue } from 'bullmq'; new Queue('a', { connection: process.env.REDIS_URL });",
      ['connection: localhost'],
    ],
    ["import { Queue } from 'bullmq'; const o = { redis: { host: 'q' } }; new Queue('a', o);", ['redis: localhost']],
    ["import { Queue } from 'bullmq'; new Queue('a', { connection: JSON.parse(process.env.REDIS_CONFIG) });", []],
    ["import { Queue } from 'bullmq'; new Queue('a', { connection: configService.get('REDIS') });", []],
    ["import { Queue } from 'bullmq'; new Queue('a', { redis: { host: 'q' } });", ['redis: localhost']],
    ["import Queue from 'bull'; new Queue('a', { redis: { url: 'redis://q:1' } });", ['url: localhost']],
    ["import Queue from 'bull'; new Queue('a', { connection: { host: 'q' } });", ['connection: localhost']],
    ["import { Queue } from 'bullmq'; new Queue('a', { connection: { url: 'redis://q:1' } });", []],
    ["import { Queue } from 'bullmq'; import { connection } from 'shared'; new Queue('a', { connection });", []],
    ["import Queue from 'bull'; new Queue('a', { redis: 'redis://q:1' });", []],
    ["import Queue from 'bull'; new Queue('a', 'redis://q:1', { redis: { tls: {} } });", []],
    [
      "import { Worker } from 'bullmq'; import { redis } from './r'; new Worker('a', f, { client: redis });",
      ['client: localhost'],
    ],
    [
      "import { Queue } from 'bullmq'; import IORedis from 'ioredis'; new Queue('a', { client: new IORedis('redis://q') });",
      ['client: localhost'],
    ],
    ["import { Worker } from 'bullmq'; new Worker('a', f, { client: 'mail', connection: { host: 'q' } });", []],
    ["import Queue from 'bull'; new Queue('a', { host: 'q', port: 1 });", ['host: localhost']],
    ["import { Queue } from 'bullmq'; new Queue('a', { host: 'q' });", ['host: localhost']],
    ["import { RedisPubSub } from 'graphql-redis-subscriptions'; new RedisPubSub({ host: 'q' });", ['host: localhost']],
    ["import { RedisPubSub } from 'graphql-redis-subscriptions'; new RedisPubSub({ connection: 'redis://q' });", []],
    ["import { RedisPubSub as P } from 'graphql-redis-subscriptions'; new P({ publisher: f(), subscriber: f() });", []],
    ["import { RedisPubSub } from 'graphql-redis-subscriptions'; new RedisPubSub(settings());", []],
    ["import engine from 'expeditious-engine-redis'; engine({ redis: { host: 'q', port: 1 } });", []],
    ["import Redis from 'ioredis'; new Redis({ hostname: 'q' });", ['hostname: localhost']],
    ["import Redis from 'ioredis'; new Redis({ uri: process.env.REDIS_URL });", ['uri: localhost']],
    ["import Redis from 'ioredis'; new Redis(process.env.REDIS_URL, { client: 'x' });", []],
  ])('%s', (code, expected) => {
    expect(ignoredIn(code)).toEqual(expected);
  });
});

describe('node-redis has its host and port in a table from version 4 on', () => {
  const connects = (version: string, options: string) => {
    const found = javascriptReader.read(
      ['api/package.json', 'api/src/a.js'],
      filesOf({
        'api/package.json': JSON.stringify({ dependencies: { redis: version } }),
        'api/src/a.js': `import { createClient } from 'redis'; createClient(${options});`,
      }),
    );
    return (found.uses ?? []).map(({ fallback, ignored }) => `${fallback}${ignored ? ` not ${ignored.name}` : ''}`);
  };
  test.each([
    ['^5.0.0', "{ host: 'cache', port: 6380 }", ['localhost not host']],
    ['~4.7', "{ port: 6380, host: 'cache', password: 'p' }", ['localhost not port', 'p']],
    ['npm:redis@6.4.0', "{ host: 'cache' }", ['localhost not host']],
    ['^5.0.0', "{ socket: { host: 'cache', port: 6380 } }", ['cache', '6380']],
    ['^5.0.0', "{ url: 'redis://cache:1', host: 'other' }", ['redis://cache:1']],
    ['^5.0.0', '{ socket: options() }', []],
    ['^3.1.2', "{ host: 'cache', port: 6380 }", ['cache', '6380']],
    ['latest', "{ host: 'cache', port: 6380 }", ['cache', '6380']],
  ])('%s: %s', (version, options, expected) => {
    expect(connects(version, options)).toEqual(expected);
  });
});

test.each([
  ['cache-manager-redis-store', '^3.0.1', "{ host: 'cache', port: 1 }", ['localhost not host']],
  ['cache-manager-redis-store', '^3.0.1', "{ socket: { host: 'cache', port: 1 } }", ['cache', '1']],
  ['cache-manager-redis-store', '^2.0.0', "{ host: 'cache', port: 1 }", ['cache', '1']],
  ['cache-manager-redis-yet', '^4.1.2', "{ host: 'cache' }", ['localhost not host']],
  ['cache-manager-redis-yet', '^4.1.2', 'options()', []],
])('a store for node-redis: %s %s %s', (name, version, options, expected) => {
  const files = filesOf({
    'package.json': JSON.stringify({ dependencies: { [name]: version } }),
    'a.js': `import { redisStore } from '${name}';\nexport const store = await redisStore(${options});\n`,
  });
  const { uses = [] } = javascriptReader.read(files.paths, files);
  expect(uses.map(({ fallback, ignored }) => `${fallback}${ignored ? ` not ${ignored.name}` : ''}`)).toEqual(expected);
});

describe('the exact change of a setting that is not read', () => {
  const changed = (options: string, from = 'redis', make = 'createClient') => {
    const files = filesOf({
      'package.json': '{"dependencies":{"redis":"5.0.0"}}',
      'a.js': `import { ${make} } from '${from}';\nconst a = new ${make}(${options});`,
    });
    const [ignored] = (javascriptReader.read(files.paths, files).uses ?? []).flatMap((use) => use.ignored ?? []);
    return ignored?.edits?.map(({ line, find, replace }) => `${line}: ${find} -> ${replace}`) ?? [];
  };
  test.each([
    ["{ host: 'q', port: 1 }", ["2: host: 'q', port: 1 -> socket: { host: 'q', port: 1 }"]],
    ["{\n  port: 1,\n  host: 'q',\n  password: p }", ['3: port: -> socket: { port:', "4: host: 'q' -> host: 'q' }"]],
    ["{ host: 'q', password: p, port: 1 }", []],
    ['{ host, port }', []],
    ["{ uri: 'redis://q' }", ['2: uri: -> url:']],
    ["{ host: 'user:secret@q', port: 1 }", []],
  ])('%s', (options, expected) => expect(changed(options)).toEqual(expected));

  test('names the option of a queue', () => {
    expect(changed("{ redis: { host: 'q' } }", 'bullmq', 'FlowProducer')).toEqual(['2: redis: -> connection:']);
  });

  test('is known of a client that others are given', () => {
    const files = filesOf({
      'package.json': '{"dependencies":{"redis":"4.0.1"}}',
      'a.js':
        "const { createAdapter } = require('@socket.io/redis-adapter');\nconst { createClient } = require('redis');\n" +
        "const pub = createClient({ host: 'q' });\ncreateAdapter(pub, pub.duplicate());\n",
    });
    const { uses = [] } = javascriptReader.read(files.paths, files);
    expect(uses.map(({ library, ignored }) => [library, ignored?.by, ignored?.name])).toEqual([
      ['socket.io', 'node-redis', 'host'],
    ]);
  });
});

describe('what a client is given to', () => {
  test.each([
    [
      "import { RedisStore } from 'connect-redis'; import { createClient } from 'redis'; const client = " +
        'createClient({ url: process.env.REDIS_URL }); app.use(session({ store: new RedisStore({ client }) }));',
      ['REDIS_SESSION_URL = REDIS_URL (connect-redis)'],
    ],
    [
      "const session = require('express-session'); const RedisStore = require('connect-redis')(session); const " +
        "redis = require('redis'); const client = redis.createClient({ host: 'redis-server', port: 6379 }); new " +
        'RedisStore({ client });',
      ['REDIS_SESSION_HOST = ?? redis-server (connect-redis)', 'REDIS_SESSION_PORT = ?? 6379 (connect-redis)'],
    ],
    [
      "import { createAdapter } from '@socket.io/redis-adapter'; import { createClient } from 'redis'; const pub " +
        '= createClient({ url: process.env.REDIS_URL }); createAdapter(pub, pub.duplicate());',
      ['REDIS_PUBSUB_URL = REDIS_URL (socket.io)'],
    ],
    [
      "import Redlock from 'redlock'; import Redis from 'ioredis'; const redis = new " +
        'Redis(process.env.REDIS_URL); new Redlock([redis]);',
      ['REDIS_URL = REDIS_URL (ioredis)', 'REDIS_LOCK_URL = REDIS_URL (redlock)'],
    ],
    [
      "import { redisStore } from 'cache-manager-redis-yet'; import { CacheModule } from " +
        "'@nestjs/cache-manager'; CacheModule.registerAsync({ useFactory: async () => ({ store: await redisStore({ " +
        'socket: { host: process.env.REDIS_HOST, port: 6379 } }) }) });',
      ['REDIS_CACHE_HOST = REDIS_HOST (cache-manager)', 'REDIS_CACHE_PORT = ?? 6379 (cache-manager)'],
    ],
    [
      "import * as redisStore from 'cache-manager-redis-store'; import { CacheModule } from '@nestjs/common'; " +
        "CacheModule.register({ store: redisStore, host: 'localhost', port: 6379 });",
      ['REDIS_CACHE_HOST = ?? localhost (cache-manager)', 'REDIS_CACHE_PORT = ?? 6379 (cache-manager)'],
    ],
    [
      "import { CacheModule } from '@nestjs/cache-manager'; CacheModule.register({ ttl: 5, host: 'memory' }); // " +
        'redis one day',
      [],
    ],
    [
      `import Keyv from 'keyv'; new Keyv('redis://k:6379'); new Keyv('sqlite://x.db');`,
      ['REDIS_CACHE_URL = ?? redis://k:6379 (keyv)'],
    ],
    [
      `import KeyvRedis from '@keyv/redis'; new KeyvRedis(process.env.REDIS_URI);`,
      ['REDIS_CACHE_URL = REDIS_URI (keyv)'],
    ],
    [`app.connectMicroservice({ transport: Transport.REDIS, options: { host: 'redis', port: 6379 } });`, ['REDIS_PUBSUB_HOST = ?? redis (nestjs-microservices)', 'REDIS_PUBSUB_PORT = ?? 6379 (nestjs-microservices)']],
    // biome-ignore format: a table to read
  ])('%s', (code, expected) => expect(meant(code).toSorted()).toEqual(expected.toSorted()));

  test('counts across files, and a client that others use stays one of its own', () => {
    const files = {
      'src/redis.js': `const Redis = require('ioredis');\nmodule.exports = new Redis(process.env.REDIS_URL || 'redis://a');`,
      'src/session.js':
        "const client = require('./redis');\nconst { RedisStore } = require('connect-redis');\nnew RedisStore({ " +
        'client });',
    };
    expect(usesOf(files)).toEqual([
      'REDIS_URL = REDIS_URL ?? redis://a (ioredis) src/redis.js:2',
      'REDIS_SESSION_URL = REDIS_URL ?? redis://a (connect-redis) src/redis.js:2',
    ]);
  });
});

describe('dependencies', () => {
  const read = (texts: Record<string, string>) =>
    javascriptReader.read(Object.keys(texts).filter(javascriptReader.detect), filesOf(texts));

  test('are reported with their use and place', () => {
    const text =
      '{\n  "dependencies": {\n    "ioredis": "^5.4.0",\n    "bullmq": "5.1.0",\n    "@upstash/redis": "1",\n    ' +
      '"express": "4"\n  },\n  "devDependencies": { "redis": "4", "@types/redis": "4", "redis-memory-server": "1" ' +
      '}\n}\n';
    expect(read({ 'api/package.json': text }).objects).toEqual([
      {
        kind: 'code-library',
        name: 'ioredis',
        place: { file: 'api/package.json', line: 3, column: 16 },
        data: {
          use: null,
          folder: 'api',
          development: false,
        },
      },
      {
        kind: 'code-library',
        name: 'bullmq',
        place: { file: 'api/package.json', line: 4, column: 15 },
        data: {
          use: 'queue',
          folder: 'api',
          development: false,
        },
      },
      {
        kind: 'code-library',
        name: 'redis',
        place: { file: 'api/package.json', line: 8, column: 33 },
        data: {
          use: null,
          folder: 'api',
          development: true,
        },
      },
    ]);
  });

  test('count as far as a broken file goes, without the login of an address', () => {
    const { objects, problems } = read({
      'package.json': `{ "dependencies": { "ioredis": "git+https://user:hunter2@git.example/x.git", "bull": `,
    });
    expect(objects?.map(({ name }) => name)).toEqual(['ioredis']);
    expect(problems).toHaveLength(1);
    expect(JSON.stringify([objects, problems])).not.toContain('hunter2');
  });

  test('of examples and tests are none', () => {
    expect(
      read({
        'examples/a/package.json': `{"dependencies":{"ioredis":"5"}}`,
        'test/fixtures/package.json': `{"dependencies":{"ioredis":"5"}}`,
      }).objects,
    ).toEqual([]);
  });
});
