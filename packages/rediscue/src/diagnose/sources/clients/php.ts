import type { ClientLibrary } from './types.ts';

const login = { username: 'username', user: 'username', password: 'password', pass: 'password' };

/** `dsn`, `stream`, `auth`, `context`, `scheme`, `savepath`: forms of PHP's own. */
export const phpLibraries: readonly ClientLibrary[] = [
  {
    id: 'phpredis',
    from: /^Redis$/,
    calls: { Redis: '' },
    types: {
      Redis: {
        connect: 'stream port - - - - context',
        pconnect: 'stream port - - - - context',
        open: 'stream port - - - - context',
        popen: 'stream port - - - - context',
        auth: 'auth',
        select: 'db',
      },
    },
    options: { host: 'stream', port: 'port', auth: 'auth', ssl: 'tls' },
  },
  {
    id: 'phpredis',
    from: /^Redis(?:Cluster|Sentinel|Array)$/,
    calls: { RedisCluster: '- nodes - - - auth context', RedisSentinel: 'pair:sentinels', RedisArray: 'nodes' },
  },
  { id: 'phpredis', use: 'SESSION', drivers: { 'ini_set session.save_path': 'savepath' } },
  {
    id: 'predis',
    alone: { address: 'redis://127.0.0.1:6379' },
    from: /^Predis\b/,
    calls: { Client: 'dsn', Predis_Client: 'dsn' },
    options: {
      ...login,
      scheme: 'scheme',
      host: 'stream',
      port: 'port',
      path: 'socket',
      database: 'db',
      ssl: 'tls',
      service: 'sentinel_name',
      parameters: 'inner',
    },
  },
  { id: 'credis', from: /^Credis_Client$/, calls: { Credis_Client: 'stream port - - db password' } },
  {
    id: 'enqueue',
    use: 'QUEUE',
    from: /^Enqueue\\Redis\b/,
    calls: { RedisConnectionFactory: 'dsn' },
    options: { ...login, dsn: 'dsn', host: 'stream', port: 'port', database: 'db', scheme: 'scheme' },
  },
  { id: 'clue/redis-react', from: /^Clue\\React\b/, calls: { RedisClient: 'dsn', LazyClient: 'dsn' } },
  {
    id: 'symfony',
    use: 'CACHE',
    from: /(?:^|\\)Redis(?:TagAware)?Adapter$/,
    calls: { 'RedisAdapter.createConnection': 'dsn', 'RedisTagAwareAdapter.createConnection': 'dsn' },
  },
  { id: 'php-resque', use: 'QUEUE', from: /(?:^|\\)Resque$/, calls: { 'Resque.setBackend': 'dsn' } },
  { id: 'amphp', from: /(?:^|\\)createRedisClient$/, calls: { createRedisClient: 'dsn' } },
];

/** Constants by which WordPress' object cache is set, without `WP_REDIS_`. */
export const wordpress = {
  host: 'stream',
  port: 'port',
  database: 'db',
  password: 'auth',
  sentinel: 'sentinel_name',
  servers: 'nodes',
  cluster: 'nodes',
  path: 'socket',
  scheme: 'scheme',
};
