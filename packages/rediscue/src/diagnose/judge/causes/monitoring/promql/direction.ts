import type { Query } from './parse.ts';

interface Measure {
  /** Whether a rising number is good or bad. */
  direction: 'good' | 'bad';
  /** `switch`: 1 is healthy and 0 is not; `share`: of 1, or of `scale`; `count`: of something that should not be. */
  kind: 'switch' | 'share' | 'count';
  /** The value that means all of a share: 1 or 100. 0 if it is unknown. */
  scale: number;
  what: string;
}

/** Measures that are 1 when all is healthy. */
const switches = new RegExp(
  '^(redis_up|valkey_up|up|probe_success|redis_master_link_up|redis_rdb_last_bgsave_status|' +
    'redis_aof_last_bgrewrite_status|redis_aof_last_write_status|redis_cluster_state|redis_sentinel_master_status)$',
);
const hits = /(^|[_:])(keyspace_)?(cache_)?hits?(_total)?($|[_:])/;
const misses = /(^|[_:])(keyspace_)?(cache_)?miss(es)?(_total)?($|[_:])/;
const hitShare = /(^|[_:])hit_?(rate|ratio|percent(age)?|share)($|[_:])/;
const missShare = /(^|[_:])miss_?(rate|ratio|percent(age)?|share)($|[_:])/;
/** Counters of what should not happen. */
const faults =
  /^redis_(rejected_connections|rejected_connections_total|blocked_by_oom_total|acl_access_denied_\w+_total)$/;

const hitRate = { direction: 'good', kind: 'share', scale: 1, what: 'the hit rate' } as const;
const missRate = { direction: 'bad', kind: 'share', scale: 1, what: 'the miss rate' } as const;

/** Resources with a limit: the metric of their use, the metric of their limit, and their name. */
const limited: readonly [RegExp, RegExp, string][] = [
  [/^redis_memory_used(_rss|_dataset)?_bytes$/, /^redis_(memory_max_bytes|config_maxmemory)$/, 'memory in use'],
  [/^redis_connected_clients$/, /^redis_config_maxclients$/, 'clients of the limit'],
];

/** Functions that leave the meaning of a share or a switch as it is. */
const keeping = new RegExp(
  '^(sum|avg|min|max|(avg|min|max|last)_over_time|i?rate|increase|delta|round|floor|' +
    'ceil|clamp_(max|min)|sort|abs|label_replace)$',
);

/** Names of all metrics in an expression. */
export function metricsOf(query: Query): string[] {
  if (query.kind === 'metric') return [query.name];
  if (query.kind === 'call') return query.args.flatMap(metricsOf);
  return query.kind === 'binary' ? [...metricsOf(query.left), ...metricsOf(query.right)] : [];
}

/** The direction of a measure, where its parts say it for certain; null for any other. */
export function measureOf(query: Query): Measure | null {
  if (query.kind === 'metric') return ofMetric(query);
  if (query.kind === 'binary') return ofCalculation(query);
  if (query.kind !== 'call' || !keeping.test(query.name)) return null;
  const inner = query.args.find((arg) => arg.kind !== 'number' && arg.kind !== 'string');
  const measure = inner ? measureOf(inner) : null;
  // A sum of switches or shares is no longer a share, and their rate never is.
  const isTurned =
    (measure?.kind === 'switch' && !/^(avg|min|max|(avg|min|max|last)_over_time)$/.test(query.name)) ||
    (measure?.kind === 'share' && /rate|increase|delta|sum/.test(query.name));
  return isTurned ? null : measure;
}

function ofMetric({ name, labels }: Extract<Query, { kind: 'metric' }>): Measure | null {
  // `up` and `probe_success` are everybody's: only those of a Redis.
  const isOfRedis =
    !/^(up|probe_success)$/.test(name) ||
    labels.some(({ value, operator }) => /redis|valkey/i.test(value) && /^=~?$/.test(operator));
  if (switches.test(name)) return isOfRedis ? { direction: 'good', kind: 'switch', scale: 1, what: name } : null;
  const scale = /percent/.test(name) ? 100 : 0;
  if (hitShare.test(name)) return { ...hitRate, scale };
  if (missShare.test(name)) return { ...missRate, scale };
  return faults.test(name) ? { direction: 'bad', kind: 'count', scale: 1, what: name } : null;
}

function ofCalculation(query: Extract<Query, { kind: 'binary' }>): Measure | null {
  const { operator, left, right } = query;
  const scaled = (of: Query, factor: number): Measure | null => {
    const measure = factor > 0 ? measureOf(of) : null;
    return measure && { ...measure, scale: measure.scale * factor };
  };
  if (operator === '*') {
    const { factor, rest } = withoutFactor(query);
    return rest === query ? null : scaled(rest, factor);
  }
  if (operator === '/') {
    // `100 * hits / all` is read from the left.
    const { factor, rest } = withoutFactor(left);
    const share = factor > 0 ? ofShare(rest, right) : null;
    if (share) return { ...share, scale: factor };
    return right.kind === 'number' ? scaled(left, 1 / right.value) : null;
  }
  if (operator !== '-' || left.kind !== 'number') return null;
  const measure = measureOf(right);
  if (measure?.kind !== 'share' || (measure.scale !== 0 && measure.scale !== left.value)) return null;
  const opposite = measure.direction === 'good' ? missRate : hitRate;
  const isOfHits = [hitRate.what, missRate.what].some((what) => what === measure.what);
  return { ...measure, direction: opposite.direction, what: isOfHits ? opposite.what : measure.what };
}

function withoutFactor(query: Query): { factor: number; rest: Query } {
  if (query.kind === 'binary' && query.operator === '*') {
    if (query.left.kind === 'number') return { factor: query.left.value, rest: query.right };
    if (query.right.kind === 'number') return { factor: query.right.value, rest: query.left };
  }
  return { factor: 1, rest: query };
}

/** Hits of hits and misses, used of its limit. */
function ofShare(part: Query, whole: Query): Measure | null {
  const [above, below] = [metricsOf(part), metricsOf(whole)];
  if (!isPlain(part) || !isPlain(whole) || above.length === 0 || below.length === 0) return null;
  const all = (names: readonly string[], ...patterns: RegExp[]) =>
    names.every((name) => patterns.some((pattern) => pattern.test(name)));
  const isOfReads = all(below, hits, misses) && [hits, misses].every((one) => below.some((name) => one.test(name)));
  if (isOfReads && all(above, misses)) return missRate;
  if (isOfReads && all(above, hits)) return above.some((name) => misses.test(name)) ? null : hitRate;
  const [, , what] = limited.find(([used, limit]) => all(above, used) && all(below, limit)) ?? [];
  return what === undefined ? null : { direction: 'bad', kind: 'share', scale: 1, what };
}

/** Sums and rates of metrics, and nothing that turns their meaning. */
function isPlain(query: Query): boolean {
  if (query.kind === 'metric' || query.kind === 'number') return true;
  if (query.kind === 'call')
    return keeping.test(query.name) && query.args.every((arg) => arg.kind === 'string' || isPlain(arg));
  return query.kind === 'binary' && query.operator === '+' && isPlain(query.left) && isPlain(query.right);
}
