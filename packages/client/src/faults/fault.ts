/** The steps to a working Redis, in order. */
export type Step = 'resolve' | 'connect' | 'tls' | 'speak' | 'authenticate' | 'select' | 'write' | 'ping';

/**
 * What an application can do about a fault:
 * - `away`: nothing answers; try again with growing pauses
 * - `wait`: the server is there and will be ready soon (LOADING, BUSY)
 * - `moved`: another server is the primary now (READONLY); connect again
 * - `full`: reads work, writes don't (OOM, MISCONF, NOREPLICAS)
 * - `settings`: trying again won't help until a person changes something (NOAUTH, WRONGPASS, TLS)
 */
export type Meaning = 'away' | 'wait' | 'moved' | 'full' | 'settings';

/** Why Redis can't be used. Codes are those of `rediscue explain`. */
export interface Fault {
  code: string;
  step: Step;
  meaning: Meaning;
  /** The root cause in one sentence, without secrets. */
  cause: string;
  /** The same without the server's address, for answers that strangers may read. */
  publicCause: string;
  /** What to do about it, in one sentence. */
  fix: string;
}

/** The server that a fault is about: `cache:6379`, and its host alone. */
export interface Subject {
  name: string;
  host: string;
}
