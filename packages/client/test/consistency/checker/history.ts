/** What a run records, and the checker reads. Times are milliseconds on one monotonic clock for all processes. */

export const counterKinds = ['command', 'script', 'failing-script', 'transaction', 'pipeline'] as const;
export const appendKinds = ['update', 'compare-and-set', 'watch'] as const;
export const operationKinds = [
  ...counterKinds,
  ...appendKinds,
  ...(['read', 'lock', 'login', 'visit', 'change', 'logout'] as const),
];
export type CounterKind = (typeof counterKinds)[number];
export type OperationKind = (typeof operationKinds)[number];

export const appFaultKinds = ['lost-answer', 'cut', 'cut-off', 'silence', 'pause-app', 'kill-app'] as const;
export const serverFaultKinds = ['kill-server', 'pause-server', 'full-memory', 'failover', 'lossy-failover'] as const;
export type AppFaultKind = (typeof appFaultKinds)[number];
export type ServerFaultKind = (typeof serverFaultKinds)[number];
export type FaultKind = AppFaultKind | ServerFaultKind;

export interface Result {
  /** The list that a state returned as current. Lists only grow, so this identifies it. */
  list?: { length: number; last: string | null };
  /** A visit got its session. */
  isAlive?: boolean;
  /** The `trustMemory` of a visit's process. */
  trustMs?: number;
  /** `stateOf` had no fault before the call, and none after it. */
  isHealthy?: boolean;
}

export interface Operation {
  id: string;
  app: string;
  /** An app that was killed comes back as another process. */
  process: string;
  kind: OperationKind;
  key: string;
  start: number;
  /** Infinity if its process was killed first. */
  end: number;
  /** What the app was told. Only `mayHaveRun: true`, or no answer at all, makes it `unknown`. */
  outcome: 'ok' | 'failed' | 'unknown';
  error?: string;
  result?: Result;
}

/** What a lock said to its work. `at` is read first, so a lock that is held was also held at that time. */
export interface LockSample {
  operation: string;
  at: number;
  fence: number | null;
  isHeld: boolean;
  isAborted: boolean;
}

export interface Fault {
  kind: FaultKind;
  /** Null if it hits all apps. */
  app: string | null;
  start: number;
  end: number;
  detail?: string;
}

/** The sessions on the primary, read past the library, and never during a fault. */
export interface StoredSessions {
  start: number;
  end: number;
  ids: string[];
}

/** What the primary has at the end. */
export interface FinalData {
  /** By operation: how often each of its increments ran. A transaction has two. */
  counts: Record<string, number[]>;
  /** By key: the operations that appended to it, in order. */
  lists: Record<string, string[]>;
}

/** Each list is in the order of time. */
export interface History {
  operations: Operation[];
  lockSamples: LockSample[];
  faults: Fault[];
  storedSessions: StoredSessions[];
  final: FinalData;
}

export type Rule =
  | 'ran-twice'
  | 'failed-but-ran'
  | 'acknowledged-but-lost'
  | 'half-a-transaction'
  | 'wrong-read'
  | 'two-holders'
  | 'fence-order'
  | 'lost-lock-unreported'
  | 'ended-session-accepted'
  | 'ended-session-stored'
  | 'no-recovery';

export interface Violation {
  rule: Rule;
  text: string;
  /** The one that broke the rule comes first. */
  operations: Operation[];
}

type Span = Pick<Operation, 'start' | 'end'>;

export const overlap = (one: Span, other: Span): boolean => one.start <= other.end && other.start <= one.end;

/** Whether Redis itself may have lost what it did in this time: the primary had writes that its successor never got. */
export const mayBeLost = ({ faults }: History, span: Span): boolean =>
  faults.some((fault) => fault.kind === 'lossy-failover' && overlap(fault, span));

/** Whether a read in this time may have reached a former primary. */
export const mayBeStale = ({ faults }: History, span: Span): boolean =>
  faults.some((fault) => (fault.kind === 'failover' || fault.kind === 'lossy-failover') && overlap(fault, span));

export const faultsDuring = ({ faults }: History, app: string, span: Span): Fault[] =>
  faults.filter((fault) => (fault.app ?? app) === app && overlap(fault, span));

export const operationsOf = ({ operations }: History, kinds: readonly OperationKind[]): Operation[] =>
  operations.filter(({ kind }) => kinds.includes(kind));
