import { type Imitation, live, liveFields, unknownCommand, words } from '../imitation.ts';

/** With nodes, and cluster mode off. */
export const elasticache: Imitation = {
  title: 'ElastiCache',
  sources: {
    info: 'outputs of versions 3.2 to 6.2 on GitHub (search for `os:Amazon ElastiCache`)',
    commands: '[AWS](https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/SupportedCommands.html)',
    errors: '[dragonfly#1753](https://github.com/dragonflydb/dragonfly/issues/1753)',
  },
  guessed: 'the sections of `INFO` after the first are those of Redis',
  missing: words(`
    acl|deluser acl|load acl|save acl|setuser bgrewriteaof bgsave cluster|failover cluster|links config debug migrate
    psync replicaof save shutdown slaveof sync`),
  refusal: unknownCommand,
  config: { maxmemory: '384mb', 'maxmemory-policy': 'volatile-lru' },
  info: () => ({
    Server: {
      ...liveFields('redis_version redis_mode arch_bits multiplexing_api run_id server_time_usec'),
      ...liveFields('uptime_in_seconds uptime_in_days hz configured_hz lru_clock'),
      redis_git_sha1: 0,
      redis_git_dirty: 0,
      redis_build_id: 0,
      os: 'Amazon ElastiCache',
      gcc_version: '0.0.0',
      process_id: 1,
      tcp_port: 6379,
      executable: '-',
      config_file: '-',
    },
    ...Object.fromEntries(
      words('Clients Memory Persistence Stats Replication CPU Commandstats Errorstats Cluster Keyspace').map(
        (title) => [title, live],
      ),
    ),
  }),
};
