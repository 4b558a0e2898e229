import { upperFirst } from '../../common/text/letter-case.ts';
import { oddlyNamed } from './fields.ts';

/** The type of a metric in Prometheus and OpenTelemetry. */
type MetricKind = 'counter' | 'gauge' | 'summary';

export interface Family {
  /** A summary has several metrics: `x`, `x_sum` and `x_count`. */
  name: string;
  kind: MetricKind;
  help: string;
}

const summary = 'redis_latency_percentiles_usec';

const known = new Map<string, Family>();
const maxCachedFamilies = 5000;

/** By the metric's name alone: counters end in `_total`, but for some of redis_exporter's. */
export function familyOf(metric: string): Family {
  let family = known.get(metric);
  if (family === undefined) {
    family = describe(metric);
    if (known.size < maxCachedFamilies) known.set(metric, family);
  }
  return family;
}

function describe(metric: string): Family {
  if (metric.startsWith(summary)) return { name: summary, kind: 'summary', help: help(summary) };
  const kind = oddlyNamed.get(metric) ?? (metric.endsWith('_total') ? 'counter' : 'gauge');
  return { name: metric, kind, help: help(metric) };
}

const helps: Readonly<Record<string, string>> = {
  redis_up: 'Whether the server answers.',
  redis_instance_info: 'What runs there, as labels.',
  redis_start_time_seconds: 'When the server started, in seconds since 1970.',
  redis_latency_percentiles_usec: 'Time that a command took inside the server, by percentile, in microseconds.',
  redis_exporter_last_scrape_error: 'Whether the last probe failed, and why.',
  redis_exporter_last_scrape_ping_time_seconds: 'Time until a PING was answered.',
  rediscue_acl_log_entries: 'Refusals that ACL LOG holds.',
  rediscue_stalls_total: 'Times that a probe waited 200 ms longer than usual, or got no answer.',
  rediscue_queue_problem: 'Whether the last diagnosis found this problem with the queue.',
  probe_ssl_earliest_cert_expiry: 'When the first certificate of the chain expires, in seconds since 1970.',
};

/** Without a text of its own, the name in words. */
const help = (metric: string): string => {
  const words = metric.replace(/^[a-z]+_/, '').replaceAll('_', ' ');
  return helps[metric] ?? `${upperFirst(words)}.`;
};
