import type { ClientLibrary } from './types.ts';

const options = {
  url: 'url',
  host: 'host',
  port: 'port',
  path: 'socket',
  db: 'db',
  username: 'username',
  password: 'password',
  ssl: 'tls',
  ssl_params: 'tls_params',
  sentinels: 'sentinels',
  name: 'sentinel_name',
  sentinel_username: 'sentinel_username',
  sentinel_password: 'sentinel_password',
};
const clusters = { ...options, nodes: 'cluster_nodes', cluster: 'cluster_nodes' };
const stores = { ...options, servers: 'inner', redis: 'inner', redis_server: 'inner', redis_url: 'url' };
const byVariable = { variable: 'REDIS_URL', address: 'redis://localhost:6379' };
const own = /^$/;

export const rubyLibraries: readonly ClientLibrary[] = [
  {
    id: 'redis-rb',
    alone: byVariable,
    from: own,
    calls: { 'Redis.new': '', 'Redis.connect': '', 'Redis.Cluster.new': '', 'Redis.Distributed.new': 'url' },
    options: clusters,
  },
  {
    id: 'redis-client',
    alone: { address: 'redis://localhost:6379' },
    from: own,
    calls: { 'RedisClient.config': '', 'RedisClient.new': '', 'RedisClient.sentinel': '', 'RedisClient.cluster': '' },
    options: clusters,
  },
  {
    id: 'redis-store',
    from: own,
    calls: { 'Redis.Store.new': 'url', 'Redis.Store.Factory.create': 'url' },
    options: stores,
  },
  { id: 'redic', from: own, calls: { 'Redic.new': 'url' } },
  { id: 'em-hiredis', from: own, calls: { 'EM.Hiredis.connect': 'url' } },
  { id: 'redlock', use: 'LOCK', from: own, calls: { 'Redlock.Client.new': 'url' }, options },
  {
    id: 'sidekiq',
    use: 'QUEUE',
    alone: byVariable,
    from: own,
    calls: { 'Sidekiq.RedisConnection.create': '' },
    given: {
      'Sidekiq.redis': 'url',
      'Sidekiq.configure_server.redis': 'url',
      'Sidekiq.configure_client.redis': 'url',
    },
    options,
  },
  { id: 'resque', use: 'QUEUE', from: own, given: { 'Resque.redis': 'resque' }, options },
  {
    id: 'message_bus',
    use: 'PUBSUB',
    from: own,
    calls: { 'MessageBus.configure': '' },
    given: { 'MessageBus.redis_config': 'url' },
    options,
  },
  {
    id: 'rails-cache',
    use: 'CACHE',
    alone: byVariable,
    from: own,
    calls: { 'ActiveSupport.Cache.RedisCacheStore.new': '' },
    drivers: { 'cache_store redis_cache_store': 'url' },
    options,
  },
  {
    id: 'redis-store',
    use: 'CACHE',
    from: own,
    calls: { 'ActiveSupport.Cache.RedisStore.new': 'url' },
    drivers: { 'cache_store redis_store': 'url', 'cache_store readthis_store': 'url' },
    options: stores,
  },
  {
    id: 'rails-session',
    use: 'SESSION',
    from: own,
    drivers: { 'session_store redis_store': 'url', 'session_store redis_session_store': 'url' },
    options: stores,
  },
  {
    id: 'redis-rack',
    use: 'SESSION',
    alone: byVariable,
    from: own,
    drivers: { 'use Rack.Session.Redis': 'url' },
    options: stores,
  },
];
