export {
  type Cache,
  type CacheOptions,
  createCache,
  type GetOptions,
  type JsonCache,
  type Loader,
} from './blocks/cache.ts';
export { expressStore } from './blocks/express.ts';
export { type Conversation, createHistory, type History, type HistoryOptions } from './blocks/history.ts';
export { JournalFullError } from './blocks/journal.ts';
export type { AsJson } from './blocks/json-type.ts';
export {
  createLocks,
  type Lock,
  LockLostError,
  type LockOptions,
  type Locks,
  LockTakenError,
} from './blocks/locks.ts';
export type { Codec, Duration } from './blocks/options.ts';
export type { Redis } from './blocks/redis.ts';
export { createSessions, type SessionOptions, type Sessions } from './blocks/sessions.ts';
export { createState, type Known, type State, type StateOptions } from './blocks/state.ts';
export { type ExportedKey, type Tenant, tenant } from './blocks/tenant.ts';
export { type CopyOptions, type CopyResult, copyUnprefixedKeys } from './blocks/unprefixed-keys.ts';
export { onStateChange, type RedisState, RedisUnavailable, stateOf } from './breaker/index.ts';
export type { RedisClient } from './clients/index.ts';
export type { Fault, Meaning, Step } from './faults/fault.ts';
export { faultOf } from './faults/of-error.ts';
export { type Flag, type FlagReader, flag, setFlagSource } from './flags.ts';
export { guardSockets, type SocketGuard, type SocketGuardOptions } from './guards/sockets.ts';
export { guard, type WorkerGuard, type WorkerGuardOptions } from './guards/worker.ts';
export { type HealthHandler, type HealthOptions, health } from './health/handler.ts';
export {
  countAiRequest,
  countPool,
  type MetricsOptions,
  metrics,
  type OpenTelemetryApi,
  type Pool,
  useOpenTelemetry,
} from './metrics/index.ts';
export { type ProtectOptions, protect } from './protect/index.ts';
export { RedisNotReady } from './ready/not-ready.ts';
export { type NotReady, type Ready, type ReadyOptions, ready } from './ready/ready.ts';
