import { describe, expect, test } from 'vitest';
import { read } from './languages.fixture.ts';

describe('a loop makes a client of its own for each item', () => {
  test.each([
    ['py', 'import redis\nfor host in ["a", "b"]:\n    redis.Redis(host=host, port=1)'],
    ['py', 'import redis\nfor host, port in [("a", 1), ("b", 1)]:\n    redis.Redis(host=host, port=port)'],
    ['py', 'import redis\nall = {host: redis.Redis(host=host, port=1) for host in ("a", "b")}'],
    ['js', "import Redis from 'ioredis';\nfor (const host of ['a', 'b']) new Redis({ host, port: 1 });"],
    ['php', "<?php\nforeach (['a', 'b'] as $h) { $all[] = new Predis\\Client(['host' => $h, 'port' => 1]); }"],
    [
      'java',
      'import redis.clients.jedis.Jedis;\n' +
        'class A { void a() { for (String h : List.of("a", "b")) { new Jedis(h, 1); } } }',
    ],
    ['rb', "for host in ['a', 'b'] do\n  Redis.new(host: host, port: 1)\nend"],
  ] as const)('%s %j', (language, text) => {
    expect(read(language, text)).toEqual(['REDIS_HOST=a', 'REDIS_PORT=1', 'REDIS_HOST=b', 'REDIS_PORT=1']);
  });

  test.each([
    ['py', 'import redis\nfor host in ["a", "b"]:\n    redis.from_url(f"redis://{host}:1")'],
    [
      'go',
      'import "github.com/redis/go-redis/v9"\nfunc main() {\n' +
        'for _, a := range []string{"a:1", "b:1"} {\nredis.NewClient(&redis.Options{Addr: a})\n}\n}',
    ],
    [
      'cs',
      'using StackExchange.Redis;\nforeach (var to in new[] { "a:1", "b:1" }) { ConnectionMultiplexer.Connect(to); }',
    ],
    ['rs', 'fn main() { for url in ["redis://a:1", "redis://b:1"] { redis::Client::open(url); } }'],
  ] as const)('%s %j', (language, text) => {
    expect(read(language, text)).toEqual(['REDIS_URL=redis://a:1', 'REDIS_URL=redis://b:1']);
  });
});

describe('a list of nodes stays one client', () => {
  const cluster = 'from redis.cluster import RedisCluster, ClusterNode\n';
  test.each([
    `${cluster}RedisCluster(startup_nodes=[ClusterNode(host, 1) for host in ["a", "b"]])`,
    `${cluster}nodes = [ClusterNode(host, port) for host, port in [("a", 1), ("b", 1)]]\n` +
      `RedisCluster(startup_nodes=nodes)`,
    `${cluster}nodes = [{"host": host, "port": 1} for host in ["a", "b"]]\nRedisCluster(startup_nodes=nodes)`,
  ])('%j', (text) => {
    expect(read('py', text)).toEqual(['REDIS_CLUSTER_NODES=a:1,b:1']);
  });
});

test('a variable that holds several addresses is read once', () => {
  const text = 'import os, redis\nfor url in os.environ["REDIS_URLS"].split(","):\n    redis.from_url(url)';
  expect(read('py', text)).toEqual(['REDIS_URL=$REDIS_URLS']);
});
