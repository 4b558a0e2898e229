import type { ClientLibrary } from './types.ts';

const login = { setPassword: 'password', setUsername: 'username', setDatabase: 'db' };
const redissonLogin = { ...login, setSslVerificationMode: 'verify' };
const standalone = {
  ...login,
  setHostName: 'host',
  setPort: 'port',
  setUseSsl: 'tls',
  setUseSSL: 'tls',
};
const lettuce = {
  withHost: 'host',
  withPort: 'port',
  withPassword: 'password',
  withAuthentication: 'username password',
  withDatabase: 'db',
  withSsl: 'tls',
  withVerifyPeer: 'verify',
  setVerifyPeer: 'verify',
  withSentinel: 'pair:sentinels',
  withSentinelMasterId: 'sentinel_name',
  setHost: 'host',
  setPort: 'port',
  setSsl: 'tls',
  setSentinelMasterId: 'sentinel_name',
  ...login,
};
const jedisConfig = { user: 'username', password: 'password', database: 'db', ssl: 'tls' };

const redisson: ClientLibrary = {
  id: 'redisson',
  sendsEmpty: true,
  from: /redisson/,
  calls: {
    '.useSingleServer': '-',
    '.useClusterServers': '-',
    '.useReplicatedServers': '-',
    '.useSentinelServers': '-',
    '.useMasterSlaveServers': '-',
  },
  makes: {
    '.useSingleServer': 'SingleServerConfig',
    '.useClusterServers': 'ClusterServersConfig',
    '.useReplicatedServers': 'ClusterServersConfig',
    '.useSentinelServers': 'SentinelServersConfig',
    '.useMasterSlaveServers': 'MasterSlaveServersConfig',
  },
  types: {
    SingleServerConfig: { ...redissonLogin, setAddress: 'uri' },
    ClusterServersConfig: { ...redissonLogin, addNodeAddress: 'all:cluster_nodes', setNodeAddresses: 'cluster_nodes' },
    ReplicatedServersConfig: {
      ...redissonLogin,
      addNodeAddress: 'all:cluster_nodes',
      setNodeAddresses: 'cluster_nodes',
    },
    SentinelServersConfig: {
      ...redissonLogin,
      addSentinelAddress: 'all:sentinels',
      setSentinelAddresses: 'sentinels',
      setMasterName: 'sentinel_name',
      setSentinelPassword: 'sentinel_password',
    },
    MasterSlaveServersConfig: { ...redissonLogin, setMasterAddress: 'url' },
  },
};

/** Java's and Kotlin's. */
export const javaLibraries: readonly ClientLibrary[] = [
  {
    id: 'lettuce',
    from: /^io\.lettuce/,
    calls: {
      'RedisClient.create': 'server',
      'RedisURI.create': 'server',
      'RedisURI.builder': '-',
      'RedisURI.Builder.redis': 'server',
      'RedisURI.Builder.sentinel': 'pair:sentinels - sentinel_name',
      RedisURI: 'server',
      'RedisClusterClient.create': 'server',
    },
    types: { RedisURI: lettuce },
  },
  {
    id: 'jedis',
    sendsEmpty: true,
    alone: { address: 'redis://127.0.0.1:6379' },
    from: /^redis\.clients/,
    calls: { Jedis: 'server', JedisPool: 'server', JedisPooled: 'server' },
  },
  {
    id: 'jedis',
    sendsEmpty: true,
    from: /^redis\.clients/,
    calls: {
      UnifiedJedis: 'server',
      JedisShardInfo: 'server',
      JedisSentinelPool: 'sentinel_name sentinels login',
      JedisSentineled: 'sentinel_name - - sentinels',
      JedisCluster: 'cluster_nodes login',
      'RedisClient.create': 'server',
      'RedisClient.builder': '-',
      'DefaultJedisClientConfig.builder': '-',
      JedisPoolConfig: '-',
    },
    types: {
      DefaultJedisClientConfig: jedisConfig,
      RedisClient: { hostAndPort: 'pair:addr', fromURI: 'uri', clientConfig: '-' },
    },
  },
  {
    id: 'spring-data-redis',
    from: /^org\.springframework\.data\.redis/,
    calls: {
      RedisStandaloneConfiguration: 'server',
      LettuceConnectionFactory: 'server',
      JedisConnectionFactory: 'server',
      RedisSentinelConfiguration: 'sentinel_name sentinels',
      RedisClusterConfiguration: 'cluster_nodes',
    },
    types: {
      RedisStandaloneConfiguration: standalone,
      LettuceConnectionFactory: standalone,
      JedisConnectionFactory: standalone,
      RedisSentinelConfiguration: {
        ...login,
        master: 'sentinel_name',
        setMaster: 'sentinel_name',
        sentinel: 'pair:sentinels',
        addSentinel: 'sentinels',
        setSentinelPassword: 'sentinel_password',
      },
      RedisClusterConfiguration: {
        ...login,
        clusterNode: 'pair:cluster_nodes',
        addClusterNode: 'cluster_nodes',
        setClusterNodes: 'cluster_nodes',
      },
    },
  },
  redisson,
  {
    id: 'vertx-redis',
    alone: { address: 'redis://localhost:6379' },
    from: /^io\.vertx\.redis/,
    calls: { 'Redis.createClient': '- server' },
  },
  {
    id: 'vertx-redis',
    from: /^io\.vertx\.redis/,
    calls: { RedisOptions: '-' },
    types: {
      RedisOptions: {
        setConnectionString: 'url',
        addConnectionString: 'url',
        setPassword: 'password',
        setMasterName: 'sentinel_name',
      },
    },
  },
];
