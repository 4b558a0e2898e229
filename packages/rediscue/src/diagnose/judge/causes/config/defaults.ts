/**
 * No command asks a server for its defaults. These are values with their settings, as CONFIG GET shows them without a
 * configuration file. Measured on Redis 6.2, 7.0 and 8.8, and Valkey 9.1.
 */
const shared: readonly (readonly [string, string])[] = [
  ['-2', 'list-max-listpack-size'],
  [
    '0',
    'cluster-announce-bus-port cluster-announce-port cluster-announce-tls-port cluster-link-sendbuf-limit ' +
      'latency-monitor-threshold list-compress-depth maxmemory maxmemory-clients min-replicas-to-write ' +
      'repl-diskless-sync-max-replicas replica-announce-port timeout',
  ],
  ['1', 'active-defrag-cycle-min active-expire-effort cluster-migration-barrier lfu-decay-time'],
  ['5', 'maxmemory-samples repl-diskless-sync-delay'],
  [
    '10',
    'active-defrag-threshold-lower cluster-replica-validity-factor hz lfu-log-factor ' +
      'maxmemory-eviction-tenacity min-replicas-max-lag repl-ping-replica-period shutdown-timeout',
  ],
  ['16', 'databases'],
  ['25', 'active-defrag-cycle-max'],
  ['60', 'repl-timeout'],
  ['64', 'hash-max-listpack-value zset-max-listpack-value'],
  ['100', 'active-defrag-threshold-upper auto-aof-rewrite-percentage replica-priority stream-node-max-entries'],
  ['128', 'acllog-max-len slowlog-max-len zset-max-listpack-entries'],
  ['300', 'tcp-keepalive'],
  ['512', 'hash-max-listpack-entries set-max-intset-entries'],
  ['1000', 'active-defrag-max-scan-fields'],
  ['3000', 'hll-sparse-max-bytes'],
  ['3600', 'repl-backlog-ttl'],
  ['4096', 'stream-node-max-bytes'],
  ['5000', 'busy-reply-threshold lua-time-limit'],
  ['10000', 'maxclients slowlog-log-slower-than'],
  ['15000', 'cluster-node-timeout'],
  ['1000000', 'tracking-table-max-keys'],
  ['67108864', 'auto-aof-rewrite-min-size'],
  ['104857600', 'active-defrag-ignore-bytes'],
  ['536870912', 'proto-max-bulk-len'],
  ['1073741824', 'client-query-buffer-limit'],
  ['', 'bind-source-addr cluster-announce-hostname cluster-announce-ip notify-keyspace-events replica-announce-ip'],
  ['0 200 800', 'oom-score-adj-values'],
  ['3600 1 300 100 60 10000', 'save'],
  ['50 99 99.9', 'latency-tracking-info-percentiles'],
  ['default', 'shutdown-on-sigint shutdown-on-sigterm'],
  ['disabled', 'repl-diskless-load'],
  ['dump.rdb', 'dbfilename'],
  ['everysec', 'appendfsync'],
  ['ignore', 'propagation-error-behavior'],
  ['ip', 'cluster-preferred-endpoint-type'],
  [
    'no',
    'activedefrag aof-timestamp-enabled appendonly cluster-allow-reads-when-down cluster-replica-no-failover ' +
      'no-appendfsync-on-rewrite oom-score-adj rdb-del-sync-files repl-disable-tcp-nodelay ' +
      'replica-ignore-disk-write-errors sanitize-dump-payload',
  ],
  ['noeviction', 'maxmemory-policy'],
  ['normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60', 'client-output-buffer-limit'],
  ['notice', 'loglevel'],
  [
    'yes',
    'activerehashing aof-load-truncated aof-rewrite-incremental-fsync aof-use-rdb-preamble ' +
      'cluster-allow-pubsubshard-when-down cluster-allow-replica-migration cluster-require-full-coverage ' +
      'crash-log-enabled crash-memcheck-enabled dynamic-hz jemalloc-bg-thread latency-tracking protected-mode ' +
      'rdb-save-incremental-fsync rdbcompression replica-announced replica-ignore-maxmemory replica-read-only ' +
      'replica-serve-stale-data stop-writes-on-bgsave-error',
  ],
  ['{title} {listen-addr} {server-mode}', 'proc-title-template'],
];

const lazyFreeing =
  'lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del lazyfree-lazy-user-del ' +
  'lazyfree-lazy-user-flush replica-lazy-flush';

/** The known defaults of a server, by setting. `info` gives a field of its INFO. */
export function defaultsOf(info: (field: string) => string | undefined): ReadonlyMap<string, string> {
  const major = (field: string) => Number.parseInt(info(field) ?? '', 10);
  const [isBefore7, isValkey8] = [major('redis_version') < 7, major('valkey_version') >= 8];
  const all: typeof shared = [
    ...shared,
    [isBefore7 ? 'allchannels' : 'resetchannels', 'acl-pubsub-default'],
    [isBefore7 ? 'no' : 'yes', 'repl-diskless-sync'],
    [isValkey8 ? 'yes' : 'no', lazyFreeing],
    [isValkey8 ? '10485760' : '1048576', 'repl-backlog-size'],
  ];
  return new Map(all.flatMap(([value, names]) => names.split(' ').map((name) => [name, value] as const)));
}
