import { join } from 'node:path';

/** What happens to a stack, in this order: the alerts that page at the end of each stage, and its `writeState`. */
export const stages = {
  healthy: { pages: [], writeState: 0 },
  full: { pages: ['RedisWritesRefused'], writeState: 2 },
  emptied: { pages: [], writeState: 0 },
  'one server lost': { pages: [], writeState: 0 },
  'all servers lost': { pages: ['RedisUnavailable'], writeState: 1 },
} as const;

export type Stage = keyof typeof stages;

/** `RedisMemoryFull` depends on a few bytes: a full server may be just below its limit when it is scraped. */
export const paging = 'group by (alertname) (ALERTS{wake="page", alertstate="firing", alertname!="RedisMemoryFull"})';
export const serversDown = 'count(ALERTS{alertname="RedisServerDown", alertstate="firing"})';
/** A healthy server refuses nothing that the exporter sends. */
export const failing = 'increase(redis_total_error_replies{job="redis"}[1m]) > 0';

export interface Recording {
  exporter: string;
  /** The second at which each stage ends. */
  ends: Partial<Record<Stage, number>>;
  /** A value for every `probeSeconds`, in the notation of `promtool test rules`. */
  series: Record<string, string>;
}

export const recordingOf = (server: string): string => join(import.meta.dirname, 'recorded', `${server}.json`);
