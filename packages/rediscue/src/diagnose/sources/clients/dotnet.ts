import type { ClientLibrary } from './types.ts';

const settings = {
  EndPoints: 'endpoints',
  User: 'username',
  Password: 'password',
  Ssl: 'tls',
  DefaultDatabase: 'db',
  ServiceName: 'sentinel_name',
} as const;
const byName = Object.fromEntries(Object.entries(settings).map(([name, takes]) => [name.toLowerCase(), takes]));

export const dotnetLibraries: readonly ClientLibrary[] = [
  {
    id: 'stackexchange-redis',
    from: /\bStackExchange\.Redis\b/,
    calls: {
      'ConnectionMultiplexer.Connect': 'endpoint',
      'ConnectionMultiplexer.ConnectAsync': 'endpoint',
      'ConnectionMultiplexer.SentinelConnect': 'endpoint',
      'ConnectionMultiplexer.SentinelConnectAsync': 'endpoint',
      'ConfigurationOptions.Parse': 'endpoint',
      ConfigurationOptions: '-',
    },
    types: { ConfigurationOptions: { ...settings, 'EndPoints.Add': 'server' } },
    options: byName,
  },
  {
    id: 'aspnet-redis-cache',
    use: 'CACHE',
    given: {
      '.AddStackExchangeRedisCache.Configuration': 'endpoint',
      '.AddDistributedRedisCache.Configuration': 'endpoint',
      '.AddStackExchangeRedisOutputCache.Configuration': 'endpoint',
    },
  },
  {
    id: 'signalr-redis',
    use: 'SIGNALR',
    alone: { address: 'redis://127.0.0.1:6379' },
    calls: { '.AddStackExchangeRedis': 'endpoint' },
    options: {},
  },
  {
    id: 'hangfire-redis',
    use: 'QUEUE',
    alone: { address: 'redis://localhost:6379' },
    calls: { '.UseRedisStorage': 'endpoint' },
    options: {},
  },
  {
    id: 'masstransit-redis',
    use: 'SAGA',
    calls: { '.RedisRepository': 'endpoint', '.DatabaseConfiguration': 'endpoint' },
    options: {},
  },
  {
    id: 'aspire-redis',
    calls: {
      '.AddRedisClient': 'connection_name',
      '.AddRedisClientBuilder': 'connection_name',
      '.AddKeyedRedisClient': 'connection_name',
      '.AddRedisDistributedCache': 'connection_name',
      '.AddRedisOutputCache': 'connection_name',
    },
  },
  { id: 'freeredis', from: /\bFreeRedis\b/, calls: { RedisClient: 'endpoint' } },
  { id: 'csredis', from: /\bCSRedis\b/, calls: { CSRedisClient: 'endpoint' } },
  {
    id: 'servicestack-redis',
    from: /\bServiceStack(?:\.Redis)?\b/,
    calls: {
      RedisManagerPool: 'url',
      PooledRedisClientManager: 'url',
      BasicRedisClientManager: 'url',
      RedisClient: 'server',
    },
  },
];

/** It takes `host:port,option=value`, and no code can make it read a URL. */
export const takesConnectionString = (library: string): boolean =>
  dotnetLibraries.some(({ id, calls = {} }) => id === library && !Object.values(calls).includes('url'));
