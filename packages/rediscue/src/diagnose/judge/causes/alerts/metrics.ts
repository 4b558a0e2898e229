/** The component that exposes a metric. */
export type Source =
  | 'scrape'
  | 'probe'
  | 'server'
  | 'sentinel'
  | 'host'
  | 'certificate'
  | 'application'
  | 'agent'
  /** Only the agent knows these metrics, from its diagnoses and probes. Prometheus doesn't have them. */
  | 'diagnosis'
  | 'alertmanager';

interface Metric {
  source: Source;
  /**
   * One subject has several series of it, distinguished by these labels. They are added up unless a rule keeps them.
   */
  split?: readonly string[];
}

/**
 * Every metric that an alert rule may use: names of redis_exporter, node exporter, blackbox exporter and OpenTelemetry,
 * so that a misspelt one is a type error. `rediscue:unavailable` is 1 while no server of a group takes commands as its
 * primary; the program that runs the rules provides it from its own probes, every `probeSeconds`.
 */
export const metrics = {
  up: { source: 'scrape' },
  'rediscue:unavailable': { source: 'probe' },

  redis_up: { source: 'server' },
  redis_instance_info: { source: 'server' },
  redis_start_time_seconds: { source: 'server' },
  redis_exporter_last_scrape_ping_time_seconds: { source: 'server' },
  redis_memory_used_bytes: { source: 'server' },
  redis_memory_max_bytes: { source: 'server' },
  redis_mem_not_counted_for_eviction_bytes: { source: 'server' },
  redis_memory_used_rss_bytes: { source: 'server' },
  redis_evicted_keys_total: { source: 'server' },
  redis_keyspace_hits_total: { source: 'server' },
  redis_keyspace_misses_total: { source: 'server' },
  redis_connected_clients: { source: 'server' },
  redis_max_clients: { source: 'server' },
  redis_rejected_connections_total: { source: 'server' },
  redis_total_error_replies: { source: 'server' },
  redis_errors_total: { source: 'server', split: ['err'] },
  redis_commands_processed_total: { source: 'server' },
  redis_cpu_sys_main_thread_seconds_total: { source: 'server' },
  redis_cpu_user_main_thread_seconds_total: { source: 'server' },
  redis_latest_fork_seconds: { source: 'server' },
  redis_aof_delayed_fsync: { source: 'server' },
  redis_aof_last_write_status: { source: 'server' },
  redis_aof_last_bgrewrite_status: { source: 'server' },
  redis_rdb_last_bgsave_status: { source: 'server' },
  redis_loading_dump_file: { source: 'server' },
  redis_master_link_up: { source: 'server', split: ['master_host', 'master_port'] },
  redis_master_sync_in_progress: { source: 'server', split: ['master_host', 'master_port'] },
  redis_connected_slaves: { source: 'server' },
  redis_connected_slave_lag_seconds: { source: 'server', split: ['slave_ip', 'slave_port', 'slave_state'] },
  redis_replica_resyncs_full: { source: 'server' },
  redis_cluster_enabled: { source: 'server' },
  redis_cluster_state: { source: 'server' },

  redis_sentinel_master_status: { source: 'sentinel', split: ['master_name', 'master_address', 'master_status'] },
  redis_sentinel_master_ckquorum_status: { source: 'sentinel', split: ['master_name', 'message'] },
  redis_sentinel_master_ok_slaves: { source: 'sentinel', split: ['master_name', 'master_address'] },
  redis_sentinel_tilt: { source: 'sentinel' },

  node_memory_MemAvailable_bytes: { source: 'host' },
  node_memory_MemTotal_bytes: { source: 'host' },
  node_filesystem_avail_bytes: { source: 'host', split: ['device', 'fstype', 'mountpoint'] },
  node_filesystem_size_bytes: { source: 'host', split: ['device', 'fstype', 'mountpoint'] },
  node_vmstat_oom_kill: { source: 'host' },

  probe_ssl_earliest_cert_expiry: { source: 'certificate' },

  redis_client_connection_attempts_total: { source: 'application', split: ['reason'] },
  redis_client_connection_failures_total: { source: 'application', split: ['reason'] },
  db_client_connection_create_time_seconds_sum: { source: 'application', split: ['pool'] },
  db_client_connection_create_time_seconds_count: { source: 'application', split: ['pool'] },
  db_client_connection_count: { source: 'application', split: ['db_client_connection_state'] },
  db_client_connection_max: { source: 'application', split: ['pool'] },
  db_client_operation_duration_seconds_sum: { source: 'application', split: ['operation'] },
  db_client_operation_duration_seconds_count: { source: 'application', split: ['operation'] },
  http_server_request_duration_seconds_sum: { source: 'application', split: ['http_route'] },
  http_server_request_duration_seconds_count: { source: 'application', split: ['http_route'] },
  circuit_breaker_state: { source: 'application', split: ['service'] },
  redis_client_fault_since_timestamp_seconds: { source: 'application', split: ['service', 'code'] },

  alertmanager_notifications_failed_total: { source: 'alertmanager', split: ['integration', 'reason'] },

  rediscue_queue_problem: { source: 'diagnosis', split: ['library', 'queue', 'problem'] },
  rediscue_stalls_total: { source: 'diagnosis' },
  rediscue_memory_limit_bytes: { source: 'diagnosis' },
  rediscue_backup_last_success_timestamp_seconds: { source: 'agent' },
  rediscue_backup_last_verified_timestamp_seconds: { source: 'agent' },
  rediscue_backup_due_timestamp_seconds: { source: 'agent' },
  rediscue_backup_verification_due_timestamp_seconds: { source: 'agent' },
} as const satisfies Record<string, Metric>;

export type MetricName = keyof typeof metrics;

/** How often `rediscue:unavailable` is measured. Error budgets count its samples. */
export const probeSeconds = 5;
