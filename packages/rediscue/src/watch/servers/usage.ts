import type { Member } from '../agent/members.ts';
import { hasSteadyReads } from '../charts/hit-rate.ts';
import { SeriesGrid } from '../charts/series-grid.ts';
import type { Store } from '../store/index.ts';
import { remembered } from '../store/remembered.ts';
import type { SeriesPoints } from '../store/series/read.ts';
import type { Usage } from './contract.ts';
import { numberOf } from './measurements.ts';

const counters = {
  operations: 'redis_commands_processed_total',
  hits: 'redis_keyspace_hits_total',
  misses: 'redis_keyspace_misses_total',
  bytesIn: 'redis_net_input_bytes_total',
  bytesOut: 'redis_net_output_bytes_total',
} as const;
type Counter = keyof typeof counters;

/** How fast the counters of each server grew in a second, by its address. Null: too few samples. */
export type Rates = ReadonlyMap<string, Readonly<Record<Counter, number | null> & { isRarelyRead?: boolean }>>;

const windowMs = 60_000;
const keptMs = 5_000;

/** The rates of the last minute. Open pages share one answer. */
export const recentRates = (store: Pick<Store, 'series'>, now: number): Promise<Rates> =>
  remembered(store, ['rates', Math.floor(now / keptMs)], async () => {
    const span = { from: now - windowMs, to: now };
    const name = Object.values(counters);
    return ratesOf(await store.series({ subject: { kind: 'server' }, name, ...span, maxPoints: 61 }), span);
  });

function ratesOf(series: readonly SeriesPoints[], span: { from: number; to: number }): Rates {
  const servers = [...Map.groupBy(series, ({ subject }) => subject.instance)];
  return new Map(
    servers.map(([instance, own]) => {
      const measured = new SeriesGrid(own, span);
      const rates = Object.entries(counters).map(([counter, metric]) => [counter, average(measured.rate(metric))]);
      const isRarelyRead = !hasSteadyReads(measured.rate(counters.hits), measured.rate(counters.misses));
      return [instance, { ...Object.fromEntries(rates), isRarelyRead }];
    }),
  );
}

function average(values: readonly (number | null)[]): number | null {
  const known = values.filter((value) => value !== null);
  return known.length === 0 ? null : known.reduce((sum, value) => sum + value, 0) / known.length;
}

/** The sum of some servers. A number that one of them doesn't give is unknown: the rest would look like a drop. */
export function usageOf(members: readonly Pick<Member, 'planned' | 'last'>[], rates: Rates): Usage {
  const total = (read: (member: (typeof members)[number]) => number | null): number | null => {
    const values = members.map((member) => (member.last?.samples.length ? read(member) : null));
    if (values.length === 0 || values.includes(null)) return null;
    return values.reduce<number>((sum, value) => sum + (value ?? 0), 0);
  };
  const gauge = (metric: string) => total(({ last }) => numberOf(last?.samples ?? [], metric));
  const rate = (counter: Counter) =>
    total(({ planned, last }) => (last?.isUp ? (rates.get(planned.subject.instance)?.[counter] ?? null) : null));
  const [hits, misses] = [rate('hits'), rate('misses')];
  const isRarelyRead = members.every(({ planned }) => rates.get(planned.subject.instance)?.isRarelyRead);
  const lookups = hits === null || misses === null ? null : hits + misses;
  return {
    keys: gauge('redis_db_keys'),
    expiringKeys: gauge('redis_db_keys_expiring'),
    memoryBytes: gauge('redis_memory_used_bytes'),
    // 0 is no limit, and then the sum has none.
    maxMemoryBytes: total(({ last }) => numberOf(last?.samples ?? [], 'redis_memory_max_bytes') || null),
    clients: gauge('redis_connected_clients'),
    blockedClients: gauge('redis_blocked_clients'),
    operationsPerSecond: rate('operations'),
    lookupsPerSecond: lookups,
    hitRate: hits === null || !lookups || isRarelyRead ? null : hits / lookups,
    bytesInPerSecond: rate('bytesIn'),
    bytesOutPerSecond: rate('bytesOut'),
  };
}
