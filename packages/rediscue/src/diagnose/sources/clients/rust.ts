import type { ClientLibrary } from './types.ts';

const localhost = 'redis://127.0.0.1:6379';

export const rustLibraries: readonly ClientLibrary[] = [
  {
    id: 'redis-rs',
    from: /^redis$/,
    calls: {
      'Client.open': 'uri',
      'ClusterClient.new': 'cluster_nodes',
      'ClusterClientBuilder.new': 'cluster_nodes',
      'Sentinel.build': 'sentinels',
      'SentinelClient.build': 'sentinels sentinel_name',
    },
    types: {
      ConnectionInfo: { addr: 'addr' },
      RedisConnectionInfo: { db: 'db', username: 'username', password: 'password' },
    },
  },
  {
    id: 'deadpool-redis',
    alone: { address: localhost },
    from: /^deadpool_redis$/,
    calls: { 'Config.from_url': 'uri', 'Manager.new': 'uri', 'Config.default': '-' },
    types: { Config: { url: 'uri' } },
  },
  {
    id: 'bb8-redis',
    from: /^(?:bb8_redis|bb8_redis_cluster|mobc_redis|r2d2_redis|sidekiq)$/,
    calls: { 'RedisConnectionManager.new': 'uri' },
  },
  {
    id: 'fred',
    alone: { address: localhost },
    from: /^fred$/,
    calls: {
      'RedisConfig.from_url': 'uri',
      'Config.from_url': 'uri',
      'RedisConfig.default': '-',
      'Config.default': '-',
      'ServerConfig.new_centralized': 'server',
    },
    types: { Config: { server: '-', username: 'username', password: 'password', database: 'db' } },
  },
  {
    id: 'actix-session',
    use: 'SESSION',
    from: /^actix_session$/,
    calls: { 'RedisSessionStore.new': 'uri', 'RedisActorSessionStore.new': 'addr' },
  },
  {
    id: 'actix-redis',
    from: /^actix_redis$/,
    calls: { 'RedisSession.new': 'addr', 'RedisActor.start': 'addr' },
  },
  { id: 'apalis-redis', use: 'QUEUE', from: /^apalis(?:_redis)?$/, calls: { connect: 'uri', 'redis.connect': 'uri' } },
];
