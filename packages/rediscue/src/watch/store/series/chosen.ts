import { metrics } from '../../../diagnose/judge/causes/alerts/metrics.ts';

/** Metrics that charts show, beyond those of the alert rules. */
const forCharts = [
  'rediscue_answer_seconds',
  'rediscue_queue_waiting_jobs',
  'redis_aof_last_cow_size_bytes',
  'redis_blocked_clients',
  'redis_commands_duration_seconds_total',
  'redis_db_keys',
  'redis_db_keys_expiring',
  'redis_expired_keys_total',
  'redis_exporter_last_scrape_error',
  'redis_master_last_io_seconds_ago',
  'redis_master_repl_offset',
  'redis_mem_fragmentation_ratio',
  'redis_net_input_bytes_total',
  'redis_net_output_bytes_total',
  'redis_rdb_last_cow_size_bytes',
  'redis_slowlog_last_id',
  'redis_total_system_memory_bytes',
];

const names = new Set([...Object.keys(metrics), ...forCharts]);

/** A server gives hundreds of numbers, and each that is kept for 90 days takes its place on the disk. */
export const isKept = (name: string): boolean => names.has(name);
