import { describe, expect, test } from 'vitest';
import { processLayer, targetsFromLayers } from './index.ts';
import { groupsOf } from './names.ts';

const targetsFromEnvironment = (environment: Record<string, string>) => targetsFromLayers([processLayer(environment)]);
const targets = (environment: Record<string, string>) => targetsFromEnvironment(environment).map(({ fact }) => fact);
const names = (environment: Record<string, string>) => targets(environment).map(({ name }) => name);

describe('a URL of a Redis counts under any name', () => {
  test.each([
    ['PAPERLESS_REDIS', 'redis://broker:6379', 'redis://broker:6379'],
    ['PENPOT_REDIS_URI', 'redis://penpot-redis/0', 'redis://penpot-redis:6379/0'],
    ['AIRFLOW__CELERY__BROKER_URL', 'redis://:@redis:6379/0', 'redis://redis:6379/0'],
    ['BROKER', 'rediss://h:6380', 'rediss://h:6380'],
    ['CELERY_BROKER_URL', 'redis://:pw@broker:6379/1', 'redis://:***@broker:6379/1'],
    ['QUEUE', 'valkey://cache', 'valkey://cache:6379'],
    ['BROKER_URL', 'redis+sentinel://s:26379/main', 'sentinel://s:26379/main'],
    ['MESSENGER_TRANSPORT_DSN', 'redis://queue:6379/messages', 'redis://queue:6379'],
    ['DJANGO_CACHE_URL', 'rediscache://c:6379/2', 'redis://c:6379/2'],
    ['GITEA__cache__HOST', 'redis://r:6379/0', 'redis://r:6379/0'],
    ['ORDER_SERVICE_REDIS_URL', 'redis://o', 'redis://o:6379'],
    ['REDIS', 'redis:6379', 'redis://redis:6379'],
    ['REDIS_QUEUE', 'redis-queue:6379', 'redis://redis-queue:6379'],
    ['APP_REDIS', 'redis:6379', 'redis://redis:6379'],
    ['REDIS_URL', '//redis:6379', 'redis://redis:6379'],
    ['ConnectionStrings__Redis', 'redis:6379', 'redis://redis:6379'],
    ['ConnectionStrings__Cache', 'redis:6379,abortConnect=false', 'redis://redis:6379'],
    ['CUSTOMCONNSTR_Redis', 'redis:6380,password=enough,ssl=True', 'rediss://:***@redis:6380'],
    ['STORE', 'a:1,b:2,serviceName=main', 'sentinel://a:1,b:2/main'],
  ])('%s', (name, value, expected) => {
    expect(targets({ [name]: value })).toMatchObject([{ name: expected, sources: [{ name }] }]);
    expect(targets({ [name]: value })[0]?.problems.filter(({ tolerated }) => !tolerated)).toEqual([]);
  });

  test('of Celery, TLS options count', () => {
    const [target] = targetsFromEnvironment({ CELERY_BROKER_URL: 'rediss://h:6380/0?ssl_cert_reqs=CERT_NONE' });
    expect(target?.tls?.insecure).toBe(true);
  });
});

describe('a variable whose name says what it holds', () => {
  test.each([
    [{ REDIS_URI: 'redis://h' }, 'redis://h:6379'],
    [{ REDIS_DSN: 'redis://h/1' }, 'redis://h:6379/1'],
    [{ REDIS_CONNECTION_STRING: 'redis://h' }, 'redis://h:6379'],
    [{ REDIS_ADDR: 'h:6380' }, 'redis://h:6380'],
    [{ REDIS_ADDR: ':6380' }, 'redis://localhost:6380'],
    [{ REDIS_ADDRESS: 'h' }, 'redis://h:6379'],
    [{ REDIS_ENDPOINT: 'h:6380', REDIS_TLS: 'true' }, 'rediss://h:6380'],
    [{ REDIS_ENDPOINTS: 'a:1,b:2' }, 'cluster://a:1,b:2'],
    [{ REDIS_SERVER: 'h', REDIS_PORT: '6380' }, 'redis://h:6380'],
    [{ REDIS_HOSTNAME: 'h', REDIS_DBINDEX: '3' }, 'redis://h:6379/3'],
    [{ REDIS_HOST: 'h', REDIS_HOST_PORT: '6380', REDIS_HOST_PASSWORD: 'enough' }, 'redis://:***@h:6380'],
    [{ REDISHOST: 'h', REDISPORT: '6380', REDISPASSWORD: 'enough' }, 'redis://:***@h:6380'],
    [{ AUTHENTIK_REDIS__HOST: 'h', AUTHENTIK_REDIS__DB: '1' }, 'redis://h:6379/1'],
    [{ adapters__cache__Redis__host: 'h', adapters__cache__Redis__port: '6380' }, 'redis://h:6380'],
    [{ 'redis.host': 'h', 'redis.port': '6380' }, 'redis://h:6380'],
    [{ redis_host: 'h' }, 'redis://h:6379'],
    [{ VALKEY_HOSTNAME: 'h' }, 'redis://h:6379'],
    [{ REDIS_HOST: '/run/redis.sock' }, 'unix:///run/redis.sock'],
    [{ REDIS_SOCKET: '/run/redis.sock' }, 'unix:///run/redis.sock'],
    [{ REDIS_SENTINEL_HOST: 's', REDIS_SENTINEL_PORT: '26380' }, 'sentinel://s:26380/mymaster'],
    [{ REDIS_CLUSTER_ENDPOINT: 'h:6379' }, 'cluster://h:6379'],
  ] as [Record<string, string>, string][])('%o', (environment, expected) => {
    expect(names(environment)).toEqual([expected]);
    expect(targets(environment)[0]?.problems).toEqual([]);
  });

  test('the usual one of two counts', () => {
    expect(names({ REDIS_HOSTNAME: 'other', REDIS_HOST: 'h' })).toEqual(['redis://h:6379']);
    expect(names({ REDIS_HOST: 'h', REDIS_HOSTNAME: 'other' })).toEqual(['redis://h:6379']);
  });
});

test.each([
  { REDIS_EXPORTER_ADDR: 'h:9121', REDIS_EXPORTER_REDIS_ADDR: 'redis://h' },
  { REDIS_ARGS: '--requirepass x' },
  { REDIS_EXTRA_FLAGS: '--maxmemory 1gb' },
  { TEST_REDIS_URL: 'redis://h', REDIS_TEST_HOST: 'h' },
  { REDIS_SERVICE_HOST: '10.0.0.1', REDIS_PORT_6379_TCP_ADDR: '10.0.0.1', REDIS_PORT: 'tcp://10.0.0.1:6379' },
  { REDIS_VERSION: '7.2', REDIS_DOWNLOAD_URL: 'http://download.redis.io/redis-7.2.tar.gz' },
  { REDIS_HOSTS: 'local:redis:6379', REDIS_SERVERS: 'redis:6379:0:secret' },
  { REDIS_IMAGE: 'redis:7', REDIS_MAX_CONNECTIONS: '10', REDIS_KEY_PREFIX: 'a:' },
  { DATABASE_URL: 'postgres://h', AMQP_URL: 'amqp://h', DOCKER_HOST: 'unix:///var/run/docker.sock' },
  { REDIS: 'yes', USE_REDIS: 'true' },
])('no Redis of the application: %o', (environment) => {
  expect(names(environment)).toEqual([]);
});

describe('Redis is switched off', () => {
  test.each([
    { REDIS: 'false' },
    { USE_REDIS: 'no' },
    { ENABLE_REDIS: '0' },
    { REDIS_ENABLED: 'False' },
    { REDIS_DISABLED: 'true' },
    { DISABLE_REDIS: '1' },
  ])('%o', (switches) => {
    const [target] = targets({ REDIS_HOST: 'localhost', ...switches });
    expect(target?.problems).toMatchObject([{ kind: 'disabled', text: Object.keys(switches)[0] }]);
  });
});

test('names for one use are one group', () => {
  expect(groupsOf({ REDIS_CACHE_HOSTNAME: 'h', CACHE_REDIS_PASS: 'p' })).toMatchObject([
    {
      use: 'cache',
      names: new Map([
        ['HOST', 'REDIS_CACHE_HOSTNAME'],
        ['PASSWORD', 'CACHE_REDIS_PASS'],
      ]),
    },
  ]);
});
