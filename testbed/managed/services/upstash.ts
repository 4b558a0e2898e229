import { type Imitation, live, liveFields, words } from '../imitation.ts';

/** INFO has no role, run ID or uptime. The size of the data is in `total_data_size`. */
export const upstash: Imitation = {
  title: 'Upstash',
  sources: {
    info: 'outputs of versions 1.13 and 1.19 on GitHub (search for `upstash_version:`)',
    commands: '[Upstash](https://github.com/upstash/docs/tree/main/redis/commands)',
    errors: '[Upstash](https://github.com/upstash/docs/tree/main/redis/troubleshooting)',
  },
  guessed: '`DUMP` has the format of Redis',
  missing: words(`
    bgrewriteaof bgsave client|kill client|no-evict client|pause cluster config|resetstat config|rewrite debug failover
    lastsave latency memory|doctor memory|purge memory|stats migrate module object psync replconf replicaof role save
    shutdown slaveof slowlog swapdb sync`),
  refusal: (name) => `ERR Command is not available: '${name.join(' ').toUpperCase()}'`,
  hasOneInfoArgument: true,
  settings: ['notify-keyspace-events'],
  config: { databases: '1' },
  info: ({ field }) => ({
    Server: { upstash_version: '1.19.8', redis_version: '8.4.0', redis_mode: 'standalone' },
    Clients: { connected_clients: live, maxclients: 10_000 },
    Memory: { used_memory: 0, maxmemory: 67_108_864, maxmemory_policy: 'noeviction' },
    Persistence: {
      total_keys: /keys=(\d+)/.exec(field('db0') ?? '')?.[1] ?? 0,
      total_data_size: field('used_memory_dataset') ?? 0,
      max_data_size: 268_435_456,
    },
    Stats: {
      ...liveFields('total_connections_received total_commands_processed instantaneous_ops_per_sec'),
      ...liveFields('expired_keys evicted_keys keyspace_hits keyspace_misses'),
      max_ops_per_sec: 10_000,
    },
    Keyspace: live,
    Cluster: { cluster_enabled: 0 },
  }),
};
