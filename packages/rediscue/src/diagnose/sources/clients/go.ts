import type { ClientLibrary } from './types.ts';

const login = { Username: 'username', Password: 'password', DB: 'db', TLSConfig: 'tls' } as const;
const sentinel = {
  MasterName: 'sentinel_name',
  SentinelAddrs: 'sentinels',
  SentinelUsername: 'sentinel_username',
  SentinelPassword: 'sentinel_password',
  ...login,
} as const;
const alone = { address: 'redis://localhost:6379' };
const goRedis = /^github\.com\/(redis\/go-redis|go-redis\/redis)(\/v\d+)?$|^gopkg\.in\/redis\.v\d+$/;
const rueidis = {
  calls: { ParseURL: 'uri', MustParseURL: 'uri' },
  types: {
    ClientOption: { InitAddress: 'addr', Username: 'username', Password: 'password', SelectDB: 'db', TLSConfig: 'tls' },
    SentinelOption: { MasterSet: 'sentinel_name', Username: 'sentinel_username', Password: 'sentinel_password' },
  },
} as const;

export const goLibraries: readonly ClientLibrary[] = [
  { id: 'go-redis', alone, from: goRedis, types: { Options: { Addr: 'addr', ...login } } },
  {
    id: 'go-redis',
    from: goRedis,
    calls: { ParseURL: 'uri', ParseClusterURL: 'uri', ParseFailoverURL: 'uri' },
    types: {
      UniversalOptions: { Addrs: 'url', ...sentinel },
      FailoverOptions: sentinel,
      ClusterOptions: { Addrs: 'cluster_nodes', ...login },
    },
  },
  {
    id: 'redigo',
    from: /^github\.com\/(gomodule|garyburd)\/redigo\/redis$/,
    calls: {
      Dial: '- addr',
      DialTimeout: '- addr',
      DialContext: '- - addr',
      DialURL: 'uri',
      DialURLContext: '- uri',
      DialPassword: 'password',
      DialUsername: 'username',
      DialDatabase: 'db',
      DialUseTLS: 'tls',
      DialTLSConfig: 'tls_params',
      DialTLSSkipVerify: 'skip_verify',
    },
  },
  {
    id: 'radix',
    from: /^github\.com\/mediocregopher\/radix(\/v\d+)?$/,
    calls: {
      NewPool: '- url',
      Dial: '- url',
      NewCluster: 'cluster_nodes',
      DialAuthPass: 'password',
      DialAuthUser: 'username password',
      DialSelectDB: 'db',
    },
  },
  { id: 'rueidis', from: /^github\.com\/redis\/rueidis$/, ...rueidis },
  { id: 'valkey-go', from: /^github\.com\/valkey-io\/valkey-go$/, ...rueidis },
  {
    id: 'asynq',
    use: 'QUEUE',
    alone,
    from: /^github\.com\/hibiken\/asynq$/,
    types: { RedisClientOpt: { Addr: 'addr', ...login } },
  },
  {
    id: 'asynq',
    use: 'QUEUE',
    from: /^github\.com\/hibiken\/asynq$/,
    calls: { ParseRedisURI: 'uri' },
    types: {
      RedisFailoverClientOpt: sentinel,
      RedisClusterClientOpt: { Addrs: 'cluster_nodes', ...login },
    },
  },
  {
    id: 'go-workers',
    use: 'QUEUE',
    from: /^github\.com\/[\w-]+\/go-workers$/,
    calls: { Configure: '' },
    options: { server: 'addr', password: 'password', database: 'db' },
  },
  {
    id: 'fiber-storage',
    from: /^github\.com\/gofiber\/storage\/(redis|rueidis|valkey)(\/v\d+)?$/,
    types: {
      Config: {
        Host: 'host',
        Port: 'port',
        Username: 'username',
        Password: 'password',
        Database: 'db',
        URL: 'url',
        Addrs: 'cluster_nodes',
        MasterName: 'sentinel_name',
        TLSConfig: 'tls',
      },
    },
  },
  {
    id: 'redistore',
    use: 'SESSION',
    from: /^github\.com\/(gin-contrib\/sessions\/redis|boj\/redistore)$/,
    calls: { NewStore: '- - url password', NewStoreWithDB: '- - url password db', NewRediStore: '- - url password' },
  },
  {
    id: 'go-zero',
    from: /^github\.com\/zeromicro\/go-zero\/core\/stores\/redis$/,
    types: { RedisConf: { Host: 'url', User: 'username', Pass: 'password' } },
  },
];
