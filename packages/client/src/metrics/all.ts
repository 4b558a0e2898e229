import { protectedStates } from '../protect/index.ts';
import { Counter, Histogram, type Measure, type Sample } from './measures.ts';

// The PURE marks let bundlers leave all this out of an application that uses no metrics.

/** The parts that this package uses of a pool that `createClientPool` of node-redis returns. */
export interface Pool {
  readonly clientsInUse: number;
  readonly idleClients: number;
}

export const attempts = /* @__PURE__ */ new Counter(
  'redis_client_connection_attempts_total',
  'Connections to Redis that were tried.',
);
export const failures = /* @__PURE__ */ new Counter(
  'redis_client_connection_failures_total',
  'Connections to Redis that failed, by the code of rediscue explain.',
  'reason',
);
export const connectTime = /* @__PURE__ */ new Histogram(
  'db_client_connection_create_time_seconds',
  'How long connecting took.',
);
export const operationTime = /* @__PURE__ */ new Histogram(
  'db_client_operation_duration_seconds',
  'How long commands took, with their way through the client.',
  'operation',
);
export const hits = /* @__PURE__ */ new Counter('cache_hits_total', 'Values that were in the cache.', 'type');
export const misses = /* @__PURE__ */ new Counter(
  'cache_misses_total',
  'Values that were not in the cache, or too old.',
  'type',
);
const aiRequests = /* @__PURE__ */ new Counter('ai_requests_total', 'Requests to language models.', 'model');

/** Counts a request to a language model, for `ai_requests_total`. */
export const countAiRequest = (model: string): void => aiRequests.add(model);

const pools = new Map<string, { pool: Pool; maximum: number }>();

/** Shows how many connections of a pool are in use. `maximum` is the one of the pool: its default is 100. */
export function countPool(pool: Pool, { name = 'main', maximum = 100 } = {}): void {
  pools.set(name, { pool, maximum });
}

const gauge = (name: string, help: string, read: () => Sample[]): Measure => ({
  name,
  help,
  type: 'gauge',
  get samples() {
    return read();
  },
});

const breakerValues = { closed: 0, open: 1, 'half-open': 2 };

export const measures: readonly Measure[] = [
  attempts,
  failures,
  connectTime,
  operationTime,
  hits,
  misses,
  aiRequests,
  /* @__PURE__ */ gauge(
    'circuit_breaker_state',
    '0: closed, 1: open, so that commands fail at once, 2: half-open.',
    () =>
      [...protectedStates()].map(([service, { breaker }]) => ({ labels: { service }, value: breakerValues[breaker] })),
  ),
  /* @__PURE__ */ gauge(
    'redis_client_fault_since_timestamp_seconds',
    "Since when Redis can't be used, and why: the code of rediscue explain.",
    () =>
      [...protectedStates()].flatMap(([service, { fault, since }]) =>
        fault && since ? [{ labels: { service, code: fault.code }, value: since.getTime() / 1000 }] : [],
      ),
  ),
  /* @__PURE__ */ gauge('db_client_connection_count', 'Connections of pools.', () =>
    [...pools].flatMap(([name, { pool }]) => [
      { labels: { pool: name, db_client_connection_state: 'used' }, value: pool.clientsInUse },
      { labels: { pool: name, db_client_connection_state: 'idle' }, value: pool.idleClients },
    ]),
  ),
  /* @__PURE__ */ gauge('db_client_connection_max', 'The most connections that a pool may have.', () =>
    [...pools].map(([name, { maximum }]) => ({ labels: { pool: name }, value: maximum })),
  ),
];
