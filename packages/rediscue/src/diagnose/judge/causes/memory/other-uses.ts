/** Adds up those of the INFO fields that are reported. */
export type ReportedSum = (...fields: string[]) => number;

/** Something that takes memory, and is no key. */
export interface OtherUse {
  name: string;
  bytes(sum: ReportedSum): number;
  /** INFO only counts its entries. Their sizes were measured on Redis 7 and 8 and on Valkey, with short names. */
  isEstimate?: boolean;
  /** What makes it smaller, as a clause. */
  advice: string;
}

export const otherUses: readonly OtherUse[] = [
  {
    name: 'client buffers',
    bytes: (sum) => sum('mem_clients_normal'),
    advice: 'find the clients with the most `tot-mem` in CLIENT LIST, and close connections that nobody needs',
  },
  {
    name: 'replica buffers',
    bytes: (sum) => sum('mem_clients_slaves'),
    advice: "find out why a replica doesn't keep up",
  },
  {
    name: 'the replication backlog',
    bytes: (sum) => sum('mem_replication_backlog'),
    advice: 'lower `repl-backlog-size`, if replicas can catch up with less',
  },
  {
    name: 'the buffer of the append-only file',
    bytes: (sum) => sum('mem_aof_buffer'),
    advice: "find out why the disk doesn't keep up",
  },
  {
    name: 'cluster links',
    bytes: (sum) => sum('mem_cluster_links'),
    advice: "find the node that doesn't keep up in CLUSTER LINKS",
  },
  {
    name: 'cached scripts',
    bytes: (sum) => sum('used_memory_scripts') - sum('used_memory_functions'),
    advice: 'pass values to scripts as KEYS and ARGV, so that their text is always the same',
  },
  {
    name: 'functions',
    bytes: (sum) => sum('used_memory_functions'),
    advice: 'check FUNCTION LIST for libraries that no app calls',
  },
  {
    name: 'the tracking table of client-side caching',
    bytes: (sum) => 50 * sum('tracking_total_keys') + 45 * sum('tracking_total_items'),
    isEstimate: true,
    advice: 'let clients keep their connections or track with BCAST, or lower `tracking-table-max-keys`',
  },
  {
    name: 'Pub/Sub subscriptions',
    bytes: (sum) => 175 * sum('pubsub_channels', 'pubsub_patterns', 'pubsubshard_channels'),
    isEstimate: true,
    advice: 'let clients unsubscribe from channels that they no longer need',
  },
  {
    name: 'watched keys',
    bytes: (sum) => 120 * sum('total_watched_keys'),
    isEstimate: true,
    advice: 'let clients follow each WATCH with EXEC or UNWATCH',
  },
];
