import { describe, expect, test } from 'vitest';
import { pythonReader } from './index.ts';
import { read, summarize, uses } from './uses.fixture.ts';

describe('what code reads of the environment', () => {
  test.each([
    ['import os\nos.environ["REDIS_URL"]', ['REDIS_URL <- REDIS_URL @2:1 null']],
    ['import os\nos.environ.get("REDIS_URL")', ['REDIS_URL <- REDIS_URL @2:16 null']],
    ['import os\nos.environ.get("REDIS_URL", "redis://h:1")', ["REDIS_URL <- REDIS_URL ?? 'redis://h:1' @2:29 null"]],
    [
      'import os\nos.getenv("REDIS_URL", default="redis://h:1")',
      ["REDIS_URL <- REDIS_URL ?? 'redis://h:1' @2:32 null"],
    ],
    ['import os\nos.getenv("REDIS_PASSWORD", "")', ['REDIS_PASSWORD <- REDIS_PASSWORD @2:29 null']],
    ['import os\nos.getenv("REDIS_PASSWORD", None)', ['REDIS_PASSWORD <- REDIS_PASSWORD @2:11 null']],
    [
      'import os as o\nfrom os import environ as e\ne["REDIS_HOST"]\no.environ.get("REDIS_PORT", 6379)',
      ["REDIS_PORT <- REDIS_PORT ?? '6379' @4:29 null", 'REDIS_HOST <- REDIS_HOST @3:1 null'],
    ],
    [
      'from os import getenv\nx = getenv("REDIS_URL") or "redis://h:1"\ndef f(): return x',
      ["REDIS_URL <- REDIS_URL ?? 'redis://h:1' @2:28 null"],
    ],
    [
      'import os\nREDIS_URL = os.getenv("REDIS_URL") or "redis://h:1"',
      ["REDIS_URL <- REDIS_URL ?? 'redis://h:1' @2:39 null"],
    ],
    [
      'import os\nREDIS_URL = os.getenv("REDIS_URL", "") or "redis://h:1"',
      ["REDIS_URL <- REDIS_URL ?? 'redis://h:1' @2:43 null"],
    ],
    [
      'import os\nREDIS_URL = os.getenv("REDIS_URL")\nif REDIS_URL is None:\n    REDIS_URL = "redis://h:1"',
      ["REDIS_URL <- REDIS_URL ?? 'redis://h:1' @4:17 null"],
    ],
    [
      'import os\nREDIS_URL = os.environ["REDIS_URL"] if "REDIS_URL" in os.environ else "redis://h:1"',
      ["REDIS_URL <- REDIS_URL ?? 'redis://h:1' @2:71 null"],
    ],
    [
      'import os\nD = "redis://h:1"\nREDIS_URL = os.getenv("REDIS_URL", D)',
      ["REDIS_URL <- REDIS_URL ?? 'redis://h:1' @2:5 null"],
    ],
    [
      'import environ\nenv = environ.Env(REDIS_DB=(int, 3))\nenv("REDIS_URL", default="redis://h")\n' +
        'env.int("REDIS_DB")',
      ["REDIS_URL <- REDIS_URL ?? 'redis://h' @3:26 null", "REDIS_DB <- REDIS_DB ?? '3' @2:34 null"],
    ],
    [
      'from decouple import config\nconfig("REDIS_PORT", default=6379, cast=int)',
      ["REDIS_PORT <- REDIS_PORT ?? '6379' @2:30 null"],
    ],
    [
      'from starlette.config import Config\nc = Config()\nc("REDIS_DB", cast=int, default=2)',
      ["REDIS_DB <- REDIS_DB ?? '2' @3:33 null"],
    ],
    [
      'from environs import Env\nenv = Env()\nwith env.prefixed("REDIS_"):\n    REDIS_HOST = env.str("HOST", "h")',
      ["REDIS_HOST <- REDIS_HOST ?? 'h' @4:34 null"],
    ],
    [
      'import os\nfrom distutils.util import strtobool\nON = strtobool(os.getenv("REDIS_ENABLED", "true"))',
      ["REDIS_ENABLED <- REDIS_ENABLED ?? 'true' @3:43 null"],
    ],
    [
      'import os\nUSE_REDIS = os.getenv("USE_REDIS", "no").lower() in ("1", "true", "yes")',
      ["REDIS_ENABLED <- USE_REDIS ?? 'no' @2:36 null"],
    ],
    [
      'import click\n@click.option("--redis-url", envvar="REDIS_URL", default="redis://h")\ndef main(redis_url): pass',
      ["REDIS_URL <- REDIS_URL ?? 'redis://h' @2:58 null"],
    ],
  ])('%j', (text, expected) => {
    expect(uses(text).toSorted()).toEqual(expected.toSorted());
  });

  test('helpers of the project are followed', () => {
    expect(
      uses({
        'app/env.py':
          'import os\ndef env(name, default=None):\n    value = os.getenv(name)\n    if value is None:\n        ' +
          'return default\n    return value\n',
        'app/settings.py': 'from .env import env\nREDIS_HOST = env("CACHE_SERVER", "localhost")\n',
      }),
    ).toEqual(["REDIS_HOST <- CACHE_SERVER ?? 'localhost' @app/settings.py:2:34 null"]);
  });
});

describe('clients', () => {
  test('each argument is reported with its place', () => {
    expect(
      uses(
        'import os, redis\nr = redis.Redis(host=os.getenv("RH", "localhost"), port=int(os.getenv("RP", "6379")), ' +
          'db=2, password=os.environ["RW"], ssl=True)',
      ),
    ).toEqual([
      "REDIS_HOST <- RH ?? 'localhost' @2:38 redis-py",
      "REDIS_PORT <- RP ?? '6379' @2:77 redis-py",
      "REDIS_DB <- null ?? '2' @2:90 redis-py",
      'REDIS_PASSWORD <- RW @2:102 redis-py',
      "REDIS_TLS <- null ?? 'true' @2:124 redis-py",
    ]);
  });

  test.each([
    ['import redis\nredis.Redis()', ["REDIS_URL <- null ?? 'redis://localhost:6379'"]],
    ['import redis\nredis.Redis(connection_pool=pool)', []],
    ['import redis\nredis.Redis(**options)', []],
    [
      'import redis\nO = {"host": "h", "port": 1}\nredis.Redis(**O)',
      ["REDIS_HOST <- null ?? 'h'", "REDIS_PORT <- null ?? '1'"],
    ],
    [
      'import redis\nredis.StrictRedis("h", 1, 2)',
      ["REDIS_HOST <- null ?? 'h'", "REDIS_PORT <- null ?? '1'", "REDIS_DB <- null ?? '2'"],
    ],
    ['import redis\ndef f(host): return redis.Redis(host=host, port=6379)', []],
    ['import redis\ndef f(host="h"): return redis.Redis(host=host)', ["REDIS_HOST <- null ?? 'h'"]],
    ['import redis\ndef f(host="h"): return redis.Redis(host=host)\nf("other")', ["REDIS_HOST <- null ?? 'other'"]],
    ['import redis.asyncio as redis\nredis.from_url("redis://h:1/2")', ["REDIS_URL <- null ?? 'redis://h:1/2'"]],
    ['from redis.asyncio import Redis\nRedis.from_url("rediss://h:1")', ["REDIS_URL <- null ?? 'rediss://h:1'"]],
    ['from redis import ConnectionPool as P\nP.from_url(url="redis://h")', ["REDIS_URL <- null ?? 'redis://h'"]],
    ['import valkey\nvalkey.Valkey(host="h")', ["REDIS_HOST <- null ?? 'h'"]],
    [
      'import redis\nredis.Redis(unix_socket_path="/run/redis.sock")',
      ["REDIS_URL <- null ?? 'unix:///run/redis.sock'"],
    ],
    [
      'import aioredis\nasync def f():\n    return await aioredis.create_redis_pool(("h", 2))',
      ["REDIS_HOST <- null ?? 'h'", "REDIS_PORT <- null ?? '2'"],
    ],
    [
      'from redis.sentinel import Sentinel\ns = Sentinel([("a", 1), ("b", 2)])\ns.master_for("m")',
      ["REDIS_SENTINELS <- null ?? 'a:1,b:2'", "REDIS_SENTINEL_NAME <- null ?? 'm'"],
    ],
    [
      'from redis.cluster import RedisCluster, ClusterNode\nRedisCluster(startup_nodes=[ClusterNode("a", 1), ' +
        'ClusterNode("b", 2)])',
      ["REDIS_CLUSTER_NODES <- null ?? 'a:1,b:2'"],
    ],
    [
      'import os\nfrom redis.sentinel import Sentinel\nSentinel([tuple(n.split(":")) for n in ' +
        'os.environ["SENTINELS"].split(",")])',
      ['REDIS_SENTINELS <- SENTINELS'],
    ],
    [
      'from arq.connections import RedisSettings\nRedisSettings(host="h", database=2)',
      ["REDIS_QUEUE_HOST <- null ?? 'h'", "REDIS_QUEUE_DB <- null ?? '2'"],
    ],
    [
      'from dramatiq.brokers.redis import RedisBroker\nRedisBroker(url="redis://h")',
      ["REDIS_QUEUE_URL <- null ?? 'redis://h'"],
    ],
    ['from flask_limiter import Limiter\nLimiter(storage_uri="memory://")', []],
    [
      'import os, redis\nredis.from_url(os.getenv("CACHE_URL") or os.getenv("REDIS_URL", "redis://h"))',
      ['REDIS_CACHE_URL <- CACHE_URL', "REDIS_CACHE_URL <- REDIS_URL ?? 'redis://h'"],
    ],
    [
      'from langchain_redis import RedisChatMessageHistory\nRedisChatMessageHistory("s", redis_url="redis://h")',
      ["REDIS_URL <- null ?? 'redis://h'"],
    ],
    [
      'from glide import GlideClientConfiguration, NodeAddress, ServerCredentials\nGlideClientConfiguration(' +
        '[NodeAddress("h", 6380)], use_tls=True, credentials=ServerCredentials(password="p"))',
      ["REDIS_URL <- null ?? 'rediss://h:6380'", "REDIS_TLS <- null ?? 'true'", "REDIS_PASSWORD <- null ?? 'p'"],
    ],
    ['from fakeredis import FakeRedis\nFakeRedis(host="h")', []],
    ['import redis, urllib\ndef f(url):\n    return redis.Redis(host=urlparse(url).hostname or "localhost")', []],
    ['import os, psycopg, redis\npsycopg.connect(os.environ["DATABASE_URL"])', []],
  ])('%j', (text, expected) => {
    expect(summarize(text)).toEqual(expected);
  });

  test('a URL that is put together is reported by its parts', () => {
    expect(
      uses(
        'import os, redis\nHOST = os.getenv("RH", "h")\nPORT = 6379\nPASSWORD = os.environ.get("RW")\nAUTH = ' +
          'f":{PASSWORD}@" if PASSWORD else ""\nredis.from_url(f"rediss://{AUTH}{HOST}:{PORT}/3")\n',
      ),
    ).toEqual([
      "REDIS_HOST <- RH ?? 'h' @2:24 redis-py",
      "REDIS_PORT <- null ?? '6379' @3:8 redis-py",
      'REDIS_PASSWORD <- RW @4:27 redis-py',
      "REDIS_DB <- null ?? '3' @6:16 redis-py",
      "REDIS_TLS <- null ?? 'true' @6:16 redis-py",
    ]);
  });

  test.each([
    '"redis://%s:%s" % (H, P)',
    '"redis://{}:{}".format(H, P)',
    '"redis://" + H + ":" + str(P)',
    '"redis://{h}:{p}".format(h=H, p=P)',
  ])('%s', (row) => {
    expect(summarize(`import os, redis\nH = os.environ["RH"]\nP = os.environ["RP"]\nredis.from_url(${row})`)).toEqual([
      'REDIS_HOST <- RH',
      'REDIS_PORT <- RP',
    ]);
  });
});

describe('decoys', () => {
  test.each([
    'tests/conftest.py',
    'app/tests/redis.py',
    'test_redis.py',
    'app/redis_test.py',
    'examples/app.py',
    'app/migrations/0001_x.py',
    '.venv/lib/python3.12/site-packages/redis/client.py',
    'venv/x.py',
    'settings_test.py',
    'config/settings/test.py',
    'settings.example.py',
    'docs/conf.py',
    'setup.py',
    'readme.md',
  ])('%s is not read', (path) => {
    // biome-ignore format: a list to read
    expect(pythonReader.detect(path)).toBe(false);
  });
  test.each([
    'app/main.py',
    'env/settings.py',
    'src/redis/client.py',
    'manage.py',
    'config/settings/local.py',
    'contest.py',
  ])('%s is read', (path) => {
    expect(pythonReader.detect(path)).toBe(true);
  });
  test.each([
    '# REDIS_URL = "redis://old"\n',
    '"""\nREDIS_URL = os.getenv("REDIS_URL", "redis://doc")\n"""\n',
    'REDIS_KEY_PREFIX = "x"\nREDIS_TTL = 5\nREDIS_MAX_CONNECTIONS = 3\n',
    'REDIS_HOST = "REDIS_HOST"\nCONF_REDIS_HOST = "redis_host"\n',
    'DEFAULT_REDIS_URL = "redis://localhost"\n',
    'import os\nos.environ["TEST_REDIS_URL"]\n',
    'import os\nos.environ["UPSTASH_REDIS_REST_URL"]\n',
    'REDIS_PORT = 6379\n',
    'def f():\n    redis_url = "redis://local"\n',
    'MESSAGE = "set REDIS_URL to redis://localhost:6379"\n',
    'class Redis:\n    def __init__(self, host="localhost", port=6379): pass\nRedis()\n',
  ])('%j declares nothing', (text) => {
    expect(uses(text)).toEqual([]);
  });
  test('a constant that is a fallback is no declaration of its own', () => {
    expect(summarize('import os\nREDIS_HOST = "h"\nCACHE = os.getenv("REDIS_HOST", REDIS_HOST)\n')).toEqual([
      "REDIS_HOST <- REDIS_HOST ?? 'h'",
    ]);
  });
  test('a broken file is reported, and the rest of it counts', () => {
    const found = read({
      'a.py': 'import os\nREDIS_URL = os.getenv("REDIS_URL", "redis://h")\ndef redis(:\n  x = = "1\n',
    });
    expect(found.uses).toHaveLength(1);
    expect(found.problems).toMatchObject([{ place: { file: 'a.py', line: 4 } }]);
  });
});
