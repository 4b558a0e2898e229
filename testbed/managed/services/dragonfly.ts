import { type Imitation, live, liveFields, words } from '../imitation.ts';

/** INFO has no run ID, and `max_clients` for `maxclients`. It accepts REPLCONF, and has no PSYNC. */
export const dragonfly: Imitation = {
  title: 'Dragonfly',
  sources: {
    info: '[dragonfly#4693](https://github.com/dragonflydb/dragonfly/issues/4693)',
    commands: '[dragonfly#2662](https://github.com/dragonflydb/dragonfly/issues/2662), for replication only',
    errors: 'the same',
  },
  guessed: 'other commands, and `INFO` after its section on memory, are those of Redis',
  missing: words('psync sync'),
  refusal: ([command]) => `ERR unknown command \`${command?.toUpperCase()}\``,
  config: { maxmemory: '1gb' },
  info: ({ port }) => ({
    Server: {
      redis_version: '6.2.11',
      dragonfly_version: 'df-v1.21.2',
      ...liveFields('redis_mode arch_bits os uptime_in_seconds uptime_in_days'),
      multiplexing_api: 'iouring',
      tcp_port: port,
      thread_count: 4,
    },
    Clients: { ...liveFields('connected_clients blocked_clients'), max_clients: 64_000, pipeline_queue_length: 0 },
    Memory: liveFields('used_memory used_memory_peak used_memory_rss maxmemory used_memory_lua'),
    Stats: live,
    Replication: live,
    Cluster: live,
    Keyspace: live,
  }),
};
