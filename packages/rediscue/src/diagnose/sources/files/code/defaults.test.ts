import { expect, test } from 'vitest';
import { read } from './languages.fixture.ts';

const jedis = (made: string) => `import redis.clients.jedis.*;\nclass A { void a() { ${made}; } }`;
const vertx = (made: string) => `import io.vertx.redis.client.*;\nclass A { void a() { ${made}; } }`;
const go = (module: string, made: string) => `package main\nimport "${module}"\nfunc main() { ${made} }`;
const glide = 'from glide import *\nfrom glide import GlideClientConfiguration, NodeAddress, ServerCredentials\n';

test.each([
  ['go', go('github.com/redis/go-redis/v9', 'redis.NewClient(&redis.Options{})'), 'REDIS_URL=redis://localhost:6379'],
  [
    'go',
    go('github.com/hibiken/asynq', 'asynq.NewClient(asynq.RedisClientOpt{})'),
    'REDIS_QUEUE_URL=redis://localhost:6379',
  ],
  ['java', jedis('new Jedis()'), 'REDIS_URL=redis://127.0.0.1:6379'],
  ['java', jedis('new JedisPool(new JedisPoolConfig())'), 'REDIS_URL=redis://127.0.0.1:6379'],
  ['java', vertx('Redis.createClient(vertx)'), 'REDIS_URL=redis://localhost:6379'],
  ['java', vertx('Redis.createClient(vertx, new RedisOptions())'), 'REDIS_URL=redis://localhost:6379'],
  ['py', 'from aiocache import Cache\nCache(Cache.REDIS)', 'REDIS_CACHE_URL=redis://localhost:6379'],
  ['py', `${glide}GlideClientConfiguration([NodeAddress()])`, 'REDIS_URL=redis://localhost:6379'],
] as const)('a client without an address takes its default: %s %j', (language, text, use) => {
  expect(read(language, text)).toEqual([use]);
});

const goRedis = 'github.com/redis/go-redis/v9';
const asynq = 'github.com/hibiken/asynq';

test.each([
  ['go', go(goRedis, 'o := &redis.Options{}; json.Unmarshal(text, o); redis.NewClient(o)')],
  ['go', go(goRedis, 'o := &redis.Options{DB: 1}; flag.StringVar(&o.Addr, "addr", "", ""); redis.NewClient(o)')],
  ['go', go(goRedis, 'c := Config{Redis: &redis.Options{}}; viper.Unmarshal(&c); redis.NewClient(c.Redis)')],
  ['go', go(goRedis, 'if *o == (redis.Options{}) { return }')],
  ['go', go(goRedis, 'redis.NewFailoverClient(&redis.FailoverOptions{MasterName: find()})')],
  ['go', go(asynq, 'return asynq.RedisClientOpt{}, err')],
  ['java', vertx('Redis.createClient(vertx, new RedisOptions(config()))')],
  ['py', 'from arq.connections import RedisSettings\ns = RedisSettings()\ns.host = find()'],
  ['py', 'from aiocache import RedisCache\nc = RedisCache()\nc.endpoint = find()'],
] as const)('no default counts for settings that may be filled before they are used: %s %j', (language, text) => {
  expect(read(language, text).filter((use) => use.includes('localhost'))).toEqual([]);
});

test.each([
  ['java', jedis('new Jedis(a, b)')],
  ['java', jedis('new Jedis(find())')],
  ['go', go('github.com/redis/go-redis/v9', 'redis.NewClient(&redis.Options{Addr: find()})')],
  ['py', 'from aiocache import Cache\nCache(Cache.MEMORY)\nCache()'],
] as const)('no default counts where an address may be given, or for another store: %s %j', (language, text) => {
  expect(read(language, text)).toEqual([]);
});

test('arguments without names are read in their order', () => {
  expect(
    read('py', `${glide}GlideClientConfiguration([NodeAddress("a", 1)], False, ServerCredentials("k3Qv", "me"))`),
  ).toEqual(['REDIS_URL=redis://a:1', 'REDIS_TLS=false', 'REDIS_PASSWORD=k3Qv', 'REDIS_USERNAME=me']);
  expect(read('py', 'from arq.connections import RedisSettings\nRedisSettings("a", 1, None, 2, "me", "k3Qv")')).toEqual(
    [
      'REDIS_QUEUE_HOST=a',
      'REDIS_QUEUE_PORT=1',
      'REDIS_QUEUE_DB=2',
      'REDIS_QUEUE_USERNAME=me',
      'REDIS_QUEUE_PASSWORD=k3Qv',
    ],
  );
  expect(read('go', go('github.com/mediocregopher/radix/v3', 'radix.NewPool("tcp", "a:1", 10)'))).toEqual([
    'REDIS_URL=redis://a:1',
  ]);
});

test('Bun asks for VALKEY_URL first', () => {
  expect(read('js', "import { RedisClient } from 'bun';\nnew RedisClient();")).toEqual([
    'REDIS_URL=$VALKEY_URL',
    'REDIS_URL=$REDIS_URL=redis://localhost:6379',
  ]);
});

test('a client that is made where no variable is set shows what others fall back to', () => {
  const url = 'process.env.REDIS_URL';
  const text = `import Redis from 'ioredis';\nconst r = ${url} ? new Redis(${url}) : new Redis();`;
  expect(read('js', text)).toEqual(['REDIS_URL=$REDIS_URL=redis://localhost:6379']);
});

test.each([
  ['py', 'import redis\nredis.Redis(port=6392, db=2)', 'localhost'],
  ['rb', 'require "redis"\nRedis.new(port: 6392, db: 2)', 'localhost'],
  ['php', "<?php new Predis\\Client(['port' => 6392, 'database' => 2]);", '127.0.0.1'],
] as const)('a client with a port and no host takes only the default host: %s', (language, text, host) => {
  expect(read(language, text)).toEqual([`REDIS_HOST=${host}`, 'REDIS_PORT=6392', 'REDIS_DB=2']);
});

test('no default counts beside a port that the files do not show', () => {
  expect(read('py', 'import redis\nredis.Redis(port=find())')).toEqual([]);
  expect(read('js', "import Redis from 'ioredis';\nnew Redis({ port: find() });")).toEqual([]);
});
