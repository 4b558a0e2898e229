import { type Imitation, live, liveFields, words } from '../imitation.ts';

/** A proxy with an INFO of its own, which has no `maxmemory`, and a CONFIG with a few settings. */
export const redisCloud: Imitation = {
  title: 'Redis Cloud',
  sources: {
    info: 'outputs of versions 6.2 to 8.2 on GitHub (search for `redis_build_id:` with 40 zeros)',
    commands: '[Redis](https://github.com/redis/docs/tree/main/content/operate/rs/references/compatibility)',
    errors: 'none found',
  },
  guessed: 'the texts of its errors',
  missing: words(`
    acl|deluser acl|genpass acl|load acl|log acl|save acl|setuser bgrewriteaof bgsave client|no-evict client|pause
    cluster config|resetstat config|rewrite debug failover lastsave latency|doctor latency|history latency|latest
    memory|doctor memory|purge memory|stats migrate psync replconf replicaof reset role save shutdown slaveof swapdb
    sync wait`),
  refusal: ([command]) => `ERR unknown command '${command}'`,
  settings: words(
    'activerehashing notify-keyspace-events set-max-intset-entries slowlog-log-slower-than slowlog-max-len',
  ),
  config: { databases: '1' },
  info: ({ field, port }) => ({
    Server: {
      ...liveFields(
        'redis_version redis_mode os arch_bits run_id server_time_usec uptime_in_seconds uptime_in_days hz',
      ),
      redis_git_sha1: '00000000',
      redis_build_id: '0'.repeat(40),
      process_id: 12_133_986,
      tcp_port: port,
      lru_clock: 0,
      config_file: '',
    },
    Clients: { ...liveFields('connected_clients blocked_clients'), maxclients: 30, cluster_connections: 0 },
    Memory: {
      ...liveFields('used_memory used_memory_peak used_memory_lua mem_allocator'),
      used_memory_rss: field('used_memory') ?? 0,
      mem_fragmentation_ratio: 1,
    },
    Persistence: liveFields(`
      loading rdb_changes_since_last_save rdb_bgsave_in_progress rdb_last_save_time rdb_last_bgsave_status aof_enabled
      aof_rewrite_in_progress aof_last_bgrewrite_status aof_last_write_status`),
    Stats: liveFields(`
      total_connections_received total_commands_processed instantaneous_ops_per_sec total_net_input_bytes
      total_net_output_bytes rejected_connections sync_full expired_keys evicted_keys keyspace_hits keyspace_misses
      pubsub_channels pubsub_patterns latest_fork_usec total_forks total_error_replies`),
    Replication: { role: 'master', connected_slaves: 0, master_repl_offset: 0, repl_backlog_active: 0 },
    CPU: { used_cpu_sys: '0.00', used_cpu_user: '0.00' },
    Cluster: { cluster_enabled: 0 },
    Keyspace: live,
  }),
};
