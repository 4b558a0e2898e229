import { describe, expect, test } from 'vitest';
import { read, summarize } from './uses.fixture.ts';

test('Celery has the primary and the login of the Sentinels beside its URL', () => {
  expect(
    summarize({
      'celeryconfig.py':
        'broker_url = "sentinel://:a@watch:26379/0"\nbroker_transport_options = {"master_name": "main", ' +
        '"sentinel_kwargs": {"password": "b"}}\n',
    }),
  ).toEqual([
    "REDIS_QUEUE_URL <- CELERY_BROKER_URL ?? 'sentinel://:a@watch:26379/main'",
    "REDIS_QUEUE_SENTINEL_PASSWORD <- null ?? 'b'",
  ]);
});

describe('settings classes', () => {
  test('fields are variables, with prefix, alias and default; clients join them over files', () => {
    const found = read({
      'app/core/config.py': [
        'from functools import lru_cache',
        'from pydantic import Field, RedisDsn, SecretStr, AliasChoices',
        'from pydantic_settings import BaseSettings, SettingsConfigDict',
        'class Settings(BaseSettings):',
        '    """REDIS_HOST: documented here"""',
        '    model_config = SettingsConfigDict(env_prefix="APP_", env_file=".env")',
        '    redis_host: str = "localhost"',
        '    redis_port: int = Field(default=6379, ge=1)',
        '    redis_password: SecretStr | None = None',
        '    cache_dsn: RedisDsn = Field("redis://c:1", validation_alias=AliasChoices("CACHE_A", "CACHE_B"))',
        '    name: str = "redis"',
        '    @property',
        '    def redis_url(self) -> str:',
        '        return f"redis://:{self.redis_password.get_secret_value()}@{self.redis_host}:{self.redis_port}/0"',
        '@lru_cache',
        'def get_settings() -> Settings:',
        '    return Settings()',
      ].join('\n'),
      'app/cache.py':
        'import redis.asyncio as redis\nfrom app.core.config import get_settings\nclient = ' +
        'redis.from_url(get_settings().redis_url)\n',
    });
    expect(found.uses).toMatchObject([
      {
        means: 'REDIS_HOST',
        variable: 'APP_REDIS_HOST',
        fallback: 'localhost',
        place: { file: 'app/core/config.py', line: 7, column: 23 },
        library: 'redis-py',
      },
      {
        means: 'REDIS_PORT',
        variable: 'APP_REDIS_PORT',
        fallback: '6379',
        place: { file: 'app/core/config.py', line: 8, column: 37 },
        library: 'redis-py',
      },
      {
        means: 'REDIS_PASSWORD',
        variable: 'APP_REDIS_PASSWORD',
        fallback: null,
        place: { file: 'app/core/config.py', line: 9, column: 5 },
        library: 'redis-py',
      },
      {
        means: 'REDIS_DB',
        variable: null,
        fallback: '0',
        place: { file: 'app/core/config.py', line: 14, column: 16 },
        library: 'redis-py',
      },
      {
        means: 'REDIS_CACHE_URL',
        variable: 'CACHE_A',
        fallback: null,
        place: { file: 'app/core/config.py', line: 10, column: 5 },
        library: null,
      },
      {
        means: 'REDIS_CACHE_URL',
        variable: 'CACHE_B',
        fallback: 'redis://c:1',
        place: { file: 'app/core/config.py', line: 10, column: 33 },
        library: null,
        after: [{ variable: 'CACHE_A', yields: 'unset' }],
      },
    ]);
  });

  test.each([
    [
      'version 1, with env',
      'from pydantic import BaseSettings, Field\nclass S(BaseSettings):\n    redis_url: str = Field("redis://h", ' +
        'env="CACHE_DSN")',
      ["REDIS_URL <- CACHE_DSN ?? 'redis://h'"],
    ],
    [
      'version 1, with class Config',
      'from pydantic import BaseSettings\nclass S(BaseSettings):\n    url: str\n    class Config:\n        ' +
        'env_prefix = "redis_"',
      ['REDIS_URL <- REDIS_URL'],
    ],
    [
      'named after Redis',
      'from pydantic_settings import BaseSettings\nclass RedisSettings(BaseSettings):\n    host: str = "h"\n    ' +
        'timeout: int = 5',
      ["REDIS_HOST <- HOST ?? 'h'"],
    ],
    [
      'derived',
      'from pydantic_settings import BaseSettings\nclass Base(BaseSettings):\n    x: int = 1\nclass S(Base):\n   ' +
        ' REDIS_HOST: str',
      ['REDIS_HOST <- REDIS_HOST'],
    ],
    [
      'nested',
      'from pydantic import BaseModel\nfrom pydantic_settings import BaseSettings\nclass R(BaseModel):\n    ' +
        'host: str = "h"\nclass S(BaseSettings):\n    model_config = {"env_nested_delimiter": "__"}\n    redis: R ' +
        '= R()',
      ["REDIS_HOST <- REDIS__HOST ?? 'h'"],
    ],
    [
      'a dataclass',
      'import os\nfrom dataclasses import dataclass, field\n@dataclass\nclass RedisConfig:\n    host: str = ' +
        'field(default_factory=lambda: os.getenv("RH", "h"))\n    port: int = 6379',
      ["REDIS_HOST <- RH ?? 'h'", "REDIS_PORT <- null ?? '6379'"],
    ],
    [
      'constants of a class',
      'import os\nclass Config:\n    REDIS_URL = os.environ.get("REDIS_URL")\nclass TestConfig(Config):\n    ' +
        'REDIS_URL = "redis://test"',
      ['REDIS_URL <- REDIS_URL'],
    ],
  ])('%s', (_, text, expected) => {
    expect(summarize(text)).toEqual(expected);
  });
});

describe('frameworks', () => {
  test('Django', () => {
    expect(
      summarize({
        'shop/settings/base.py': [
          'import environ',
          'env = environ.Env()',
          'CACHES = {',
          '  "default": {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": env("REDIS_URL", ' +
            'default="redis://h/1"), "OPTIONS": {"PASSWORD": env("RW")}},',
          '  "local": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache", "LOCATION": "x"},',
          '  "api": {"BACKEND": "django.core.cache.backends.redis.RedisCache", "LOCATION": ["redis://a", ' +
            '"redis://b"]},',
          '}',
          'SESSION_ENGINE = "django.contrib.sessions.backends.cache"',
          'CHANNEL_LAYERS = {"default": {"BACKEND": "channels_redis.core.RedisChannelLayer", "CONFIG": {"hosts": ' +
            '[("h", 6379)]}}}',
          'RQ_QUEUES = {"default": {"HOST": "q", "PORT": 6379, "DB": 3}}',
          'CELERY_BROKER_URL = env("BROKER", default="redis://b:6379/0")',
          'CELERY_RESULT_BACKEND = "django-db"',
        ].join('\n'),
      }),
    ).toEqual([
      "REDIS_CACHE_URL <- REDIS_URL ?? 'redis://h/1'",
      'REDIS_CACHE_PASSWORD <- RW',
      "REDIS_SESSION_URL <- REDIS_URL ?? 'redis://h/1'",
      'REDIS_SESSION_PASSWORD <- RW',
      "REDIS_CACHE_URL <- null ?? 'redis://a'",
      "REDIS_CACHE_REPLICA_URL <- null ?? 'redis://b'",
      "REDIS_CHANNELS_HOST <- null ?? 'h'",
      "REDIS_CHANNELS_PORT <- null ?? '6379'",
      "REDIS_QUEUE_HOST <- null ?? 'q'",
      "REDIS_QUEUE_PORT <- null ?? '6379'",
      "REDIS_QUEUE_DB <- null ?? '3'",
      "REDIS_QUEUE_URL <- BROKER ?? 'redis://b:6379/0'",
    ]);
  });

  test.each([
    [
      'from celery import Celery\nCelery("a", broker="redis://h:1/0", backend="redis://h:1/1")',
      [
        "REDIS_QUEUE_URL <- CELERY_BROKER_URL ?? 'redis://h:1/0'",
        "REDIS_RESULT_URL <- CELERY_RESULT_BACKEND ?? 'redis://h:1/1'",
      ],
    ],
    ['from celery import Celery\nCelery("a", broker="amqp://guest@h//", backend="rpc://")', []],
    ['import os\nfrom celery import Celery\nCelery("a", broker=os.getenv("BROKER", "amqp://h"))', []],
    [
      'import os\nfrom celery import Celery\nCelery("a", broker=os.environ["REDIS_URL"])',
      ['REDIS_QUEUE_URL <- REDIS_URL'],
    ],
    [
      'from celery import Celery\napp = Celery()\napp.conf.broker_url = "redis://h"\n' +
        'app.conf.update(result_backend="redis://r")',
      [
        "REDIS_QUEUE_URL <- CELERY_BROKER_URL ?? 'redis://h'",
        "REDIS_RESULT_URL <- CELERY_RESULT_BACKEND ?? 'redis://r'",
      ],
    ],
    [
      'from flask import Flask\napp = Flask("a")\napp.config["CACHE_REDIS_URL"] = "redis://h"\n' +
        'app.config.from_mapping(SESSION_REDIS_HOST="s")',
      ["REDIS_CACHE_URL <- null ?? 'redis://h'", "REDIS_SESSION_HOST <- null ?? 's'"],
    ],
    [
      'CELERY = {"broker_url": "redis://h", "result_backend": "rpc://"}',
      ["REDIS_QUEUE_URL <- CELERY_BROKER_URL ?? 'redis://h'"],
    ],
    [
      'REDIS = {"tasks": {"HOST": "t", "PORT": 1}, "caching": {"HOST": "c"}}',
      ["REDIS_CACHE_HOST <- null ?? 'c'", "REDIS_TASKS_HOST <- null ?? 't'", "REDIS_TASKS_PORT <- null ?? '1'"],
    ],
    ['import os\nAMQP = os.getenv("AMQP_URL")\nCELERY_BROKER_URL = AMQP or "amqp://h"', []],
    [
      'OPTIONS["redis.servers"] = {"queue": {"nodes": [], "hosts": {"a": {"host": "q", "port": 1}}}}',
      ["REDIS_QUEUE_HOST <- null ?? 'q'", "REDIS_QUEUE_PORT <- null ?? '1'"],
    ],
    ['OPTIONS["redis.timeouts"] = {"read": {"host": 3}}', []],
    ['import redis\nSESSION_REDIS = redis.from_url("redis://s")', ["REDIS_SESSION_URL <- null ?? 'redis://s'"]],
    ['RATELIMIT_STORAGE_URI = "redis+cluster://a:1"', ["REDIS_RATELIMIT_URL <- null ?? 'cluster://a:1'"]],
  ])('%j', (text, expected) => {
    expect(summarize(text).toSorted()).toEqual(expected.toSorted());
  });
  test('celeryconfig.py', () => {
    expect(
      summarize({ 'worker/celeryconfig.py': 'broker_url = "redis://h/0"\nresult_backend = "redis://h/1"\n' }),
    ).toEqual([
      "REDIS_QUEUE_URL <- CELERY_BROKER_URL ?? 'redis://h/0'",
      "REDIS_RESULT_URL <- CELERY_RESULT_BACKEND ?? 'redis://h/1'",
    ]);
  });
});

describe('a certificate that is not checked', () => {
  test.each([
    ['import redis\nredis.Redis(host="h", ssl=True, ssl_cert_reqs=None)', ['REDIS']],
    ['import redis, ssl\nredis.from_url("rediss://h", ssl_cert_reqs=ssl.CERT_NONE)', ['REDIS']],
    [
      'import ssl\nfrom arq.connections import RedisSettings\nRedisSettings(host="h", ssl_cert_reqs="none")',
      ['REDIS_QUEUE'],
    ],
    [
      'CACHES = {"default": {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": "rediss://h", "OPTIONS": ' +
        '{"CONNECTION_POOL_KWARGS": {"ssl_cert_reqs": None}}}}',
      ['REDIS_CACHE'],
    ],
    [
      'import ssl\nIS_TLS = True\nCELERY_BROKER_URL = "rediss://h"\nCELERY_BROKER_USE_SSL = {"ssl_cert_reqs": ' +
        'ssl.CERT_NONE} if IS_TLS else None',
      ['REDIS_QUEUE'],
    ],
    [
      'import ssl\nfrom celery import Celery\napp = Celery("a", broker="rediss://h")\n' +
        'app.conf.update(broker_use_ssl={"ssl_cert_reqs": ssl.CERT_NONE})',
      ['REDIS_QUEUE'],
    ],
    ['import redis\nredis.Redis(host="h", ssl=True)', []],
    ['import redis, ssl\nredis.Redis(host="h", ssl=True, ssl_cert_reqs=ssl.CERT_REQUIRED)', []],
    ['import ssl\nCELERY_BROKER_URL = "rediss://h"\nCELERY_BROKER_USE_SSL = {"ssl_cert_reqs": ssl.CERT_REQUIRED}', []],
  ])('%j', (text, expected) => {
    const unchecked = summarize(text).filter((line) => line.includes('_TLS_INSECURE'));
    expect(unchecked).toEqual(expected.map((name) => `${name}_TLS_INSECURE <- null ?? 'true'`));
  });
});
