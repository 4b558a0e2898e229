import { describe, expect, test } from 'vitest';
import { read } from './languages.fixture.ts';

const ioredis = "import Redis from 'ioredis';\n";
const goRedis = 'import "github.com/redis/go-redis/v9"\nfunc main() {\n';

describe('an option that a variable may replace later falls back to its first value', () => {
  test.each([
    [
      'js',
      `${ioredis}const o = { host: 'a' };\nif (process.env.REDIS_HOST) o.host = process.env.REDIS_HOST;\nnew Redis(o);`,
    ],
    ['js', `${ioredis}const o = { host: 'a' };\nif (x) o['host'] = process.env.REDIS_HOST;\nnew Redis(o);`],
    [
      'js',
      `${ioredis}const o = { host: 'a' };\nif (x) Object.assign(o, { host: process.env.REDIS_HOST });\nnew Redis(o);`,
    ],
    ['js', `${ioredis}let o = { host: 'a' };\nif (x) o = { ...o, host: process.env.REDIS_HOST };\nnew Redis(o);`],
    ['js', `${ioredis}new Redis({ host: 'a', ...(x && { host: process.env.REDIS_HOST }) });`],
    [
      'js',
      "import { createClient } from 'redis';\nconst o = { socket: { host: 'a' } };\n" +
        'if (x) o.socket.host = process.env.REDIS_HOST;\ncreateClient(o);',
    ],
    ['py', 'import os, redis\no = {"host": "a"}\nif x:\n    o["host"] = os.environ["REDIS_HOST"]\nredis.Redis(**o)'],
    [
      'py',
      'import os, redis\no = dict(host="a")\nif x:\n    o.update(host=os.environ["REDIS_HOST"])\nredis.Redis(**o)',
    ],
    ['py', 'import os, redis\no = {"host": "a"}\nif x:\n    o |= {"host": os.environ["REDIS_HOST"]}\nredis.Redis(**o)'],
    [
      'py',
      'import os, redis\nclass A:\n    def __init__(self):\n        self.o = {"host": "a"}\n' +
        '        if x:\n            self.o["host"] = os.environ["REDIS_HOST"]\n        redis.Redis(**self.o)',
    ],
    ['rb', "o = { host: 'a' }\no[:host] = ENV['REDIS_HOST'] if x\nRedis.new(o)"],
    ['rb', "o = { host: 'a' }\no.merge!(host: ENV['REDIS_HOST']) if x\nRedis.new(**o)"],
    ['php', "<?php\n$o = ['host' => 'a'];\nif ($x) { $o['host'] = getenv('REDIS_HOST'); }\nnew Predis\\Client($o);"],
    ['exs', 'o = [host: "a"]\no = Keyword.put(o, :host, System.get_env("REDIS_HOST"))\nRedix.start_link(o)'],
    ['exs', 'o = [host: "a"]\no = Keyword.merge(o, host: System.get_env("REDIS_HOST"))\nRedix.start_link(o)'],
    [
      'java',
      'import io.lettuce.core.*;\nclass A { void a() {\nvar b = RedisURI.builder().withHost("a");\n' +
        'if (x) b.withHost(System.getenv("REDIS_HOST"));\nRedisClient.create(b.build()); } }',
    ],
  ] as const)('%s %j', (language, text) => {
    expect(read(language, text)).toEqual(['REDIS_HOST=$REDIS_HOST=a']);
  });

  test('Go', () => {
    const text =
      `${goRedis}o := &redis.Options{Addr: "a:1"}\n` +
      `if x { o.Addr = os.Getenv("REDIS_ADDR") }\nredis.NewClient(o)\n}`;
    expect(read('go', text)).toEqual(['REDIS_URL=$REDIS_ADDR=redis://a:1']);
  });
});

describe('an option that something unknown may replace is not known', () => {
  test.each([
    ['js', `${ioredis}const o = { host: 'a' };\no.host = await find();\nnew Redis(o);`],
    ['js', `${ioredis}const o = { host: 'a' };\nfor (const name of names) o[name] = find(name);\nnew Redis(o);`],
    ['js', `${ioredis}new Redis({ host: 'a', ...load() });`],
    ['js', `${ioredis}new Redis(Object.assign({ host: 'a' }, load()));`],
    ['js', `${ioredis}let o = { host: 'a' };\nif (x) o = load();\nnew Redis(o);`],
    ['py', 'import redis\no = {"host": "a"}\no.update(load())\nredis.Redis(**o)'],
    ['py', 'import redis\nredis.Redis(**{"host": "a", **load()})'],
    ['rb', "Redis.new({ host: 'a' }.merge(load_settings))"],
    ['php', "<?php\nnew Predis\\Client(array_merge(['host' => 'a'], load()));"],
    ['go', `${goRedis}o := &redis.Options{Addr: "a:1"}\no.Addr = find()\nredis.NewClient(o)\n}`],
  ] as const)('%s %j', (language, text) => {
    expect(read(language, text)).toEqual([]);
  });
});

describe('what cannot replace an option leaves it as it is', () => {
  test.each([
    ['js', `${ioredis}const o = { host: 'a' };\no.keyPrefix = find();\no.retryStrategy = () => 5;\nnew Redis(o);`],
    ['js', `${ioredis}const o = {};\no.host = 'a';\nnew Redis(o);`],
    ['js', `${ioredis}const make = (o = {}) => new Redis({ host: 'a', ...o });\nmake();`],
    ['js', `${ioredis}new Redis({ ...load(), host: 'a' });`],
    // A name that is given twice is an error there.
    ['py', 'import redis\ndef make(**more):\n    return redis.Redis(host="a", **more)'],
    ['py', 'import redis\no = {"host": "a"}\no.setdefault("host", find())\nredis.Redis(**o)'],
    ['rb', "o = { host: 'a' }\no[:timeout] = find\nRedis.new(o)"],
  ] as const)('%s %j', (language, text) => {
    expect(read(language, text)).toEqual(['REDIS_HOST=a']);
  });
});
