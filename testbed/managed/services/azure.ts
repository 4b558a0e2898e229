import { type Imitation, live, liveFields, unknownCommand, words } from '../imitation.ts';

/** The tiers Basic, Standard and Premium, which run Redis 6.0. */
export const azure: Imitation = {
  title: 'Azure Cache for Redis',
  sources: {
    info: 'an output of version 6.0.14 on GitHub (search for `maxfragmentationmemory_reservation:`)',
    commands: '[Microsoft](https://learn.microsoft.com/azure/azure-cache-for-redis/cache-configure)',
    errors: '[RedisShake#606](https://github.com/tair-opensource/RedisShake/issues/606)',
  },
  guessed: 'the commands of Redis 6.2 and later are missing in the same way',
  missing: [
    ...words('acl bgrewriteaof bgsave config debug migrate psync replconf replicaof save shutdown slaveof sync'),
    // Newer than Redis 6.0.
    ...words('client|info client|no-evict copy eval_ro expiretime failover fcall function getex pexpiretime reset'),
  ],
  refusal: (name, args) => (/^replconf$/i.test(name[0] ?? '') ? 'ERR Command disallowed' : unknownCommand(name, args)),
  hasOneInfoArgument: true,
  config: { maxmemory: '6100000000', 'maxmemory-policy': 'volatile-lru' },
  info: () => ({
    Server: {
      redis_version: '6.0.14',
      os: 'Windows',
      multiplexing_api: 'winsock_IOCP',
      ...liveFields('redis_mode arch_bits run_id uptime_in_seconds uptime_in_days hz'),
    },
    Clients: { maxclients: 7500, ...liveFields('connected_clients blocked_clients tracking_clients') },
    Memory: {
      ...liveFields('used_memory used_memory_rss used_memory_peak used_memory_overhead used_memory_startup'),
      ...liveFields('used_memory_dataset used_memory_lua maxmemory maxmemory_policy mem_allocator'),
      maxmemory_reservation: 638_000_000,
      maxfragmentationmemory_reservation: 638_000_000,
    },
    Stats: {
      ...liveFields('total_connections_received total_commands_processed instantaneous_ops_per_sec'),
      ...liveFields('rejected_connections expired_keys evicted_keys keyspace_hits keyspace_misses'),
      ...liveFields('pubsub_channels pubsub_patterns'),
      total_oom_messages: 0,
    },
    Replication: { role: 'master' },
    CPU: { ...liveFields('used_cpu_sys used_cpu_user'), server_load: 0.75 },
    Cluster: { cluster_enabled: 0, cluster_myself_name: '' },
    Keyspace: live,
  }),
};
