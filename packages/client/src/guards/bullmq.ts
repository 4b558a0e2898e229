import { missingMethods } from '../clients/unsupported.ts';
import { within } from '../common/within.ts';
import { type QueueClient, queueClientOf } from './queue-client.ts';

/**
 * What this package uses of a BullMQ worker. BullMQ is no dependency: the application brings it.
 *
 * BullMQ has no public function for some of it. `missingParts` checks that, and `test/matrix/` runs each version.
 */
export interface BullWorker {
  readonly name: string;
  concurrency: number;
  // biome-ignore lint/suspicious/noExplicitAny: workers of every version and with any job fit.
  on(event: any, listener: (...args: any[]) => void): unknown;
  // biome-ignore lint/suspicious/noExplicitAny: the same.
  off(event: any, listener: (...args: any[]) => void): unknown;
  run(): Promise<unknown>;
  pause(doNotWaitActive?: boolean): Promise<void>;
  resume(): unknown;
  close(force?: boolean): Promise<void>;
  isPaused(): boolean;
  isRunning(): boolean;
}

interface WorkerOptions {
  autorun?: boolean;
  concurrency?: number;
  connection?: unknown;
  limiter?: { max?: number };
}

interface Connections {
  readonly connection?: { _client?: unknown };
  readonly blockingConnection?: { _client?: unknown };
}

interface Internals extends BullWorker, Connections {
  readonly opts: WorkerOptions;
  readonly closing?: Promise<void>;
  /** Since BullMQ 6. */
  getBackend?(): Connections;
  readonly backendFactory?: unknown;
  processFn?: unknown;
  childPool?: unknown;
  processJob(...args: unknown[]): Promise<unknown>;
  waitUntilReady(): Promise<unknown>;
  rateLimit?(ms: number): Promise<void>;
  cancelJob?(...args: unknown[]): unknown;
  cancelAllJobs?(...args: unknown[]): unknown;
  toKey(type: string): string;
  emit(event: string, ...args: unknown[]): boolean;
  eventNames(): (string | symbol)[];
  rawListeners(event: string | symbol): ((...args: unknown[]) => void)[];
  removeAllListeners(event: string): unknown;
}

const inside = (worker: BullWorker) => worker as Internals;

export const isClosing = (worker: BullWorker): boolean => inside(worker).closing !== undefined;
export const startsItself = (worker: BullWorker): boolean => inside(worker).opts.autorun !== false;
export const jobsPerPeriod = (worker: BullWorker): number | undefined => inside(worker).opts.limiter?.max;
export const keyOf = (worker: BullWorker, type: string): string => inside(worker).toKey(type);

/** Early versions of BullMQ 5 have no getter for it. */
export const concurrencyOf = (worker: BullWorker): number =>
  worker.concurrency ?? inside(worker).opts?.concurrency ?? 1;

/** BullMQ 6 has moved them to a backend. Their public `client` is a promise, which waits while Redis is away. */
const connectionsOf = (worker: BullWorker): Connections => inside(worker).getBackend?.() ?? inside(worker);

/** The parts that the guard needs and this worker lacks, as a text for people. Empty if it has all. */
export function missingParts(worker: BullWorker): string {
  const methods = missingMethods(worker, ['processFn', 'processJob', 'toKey', 'isRunning', 'isPaused']);
  if (methods) return methods;
  if (!inside(worker).opts) return '`opts`';
  const { connection, blockingConnection } = connectionsOf(worker);
  return [connection, blockingConnection].every((one) => queueClientOf(one?._client))
    ? ''
    : 'a connection of ioredis, iovalkey or node-redis';
}

/** The connection for all commands, and the one that waits for new jobs. Only for a worker without `missingParts`. */
export function clientsOf(worker: BullWorker): { main: QueueClient; blocking: QueueClient; isShared: boolean } {
  const { connection, blockingConnection } = connectionsOf(worker);
  return {
    main: queueClientOf(connection?._client) as QueueClient,
    blocking: queueClientOf(blockingConnection?._client) as QueueClient,
    // The application has passed a client, and not options.
    isShared: !missingMethods(inside(worker).opts.connection, ['duplicate']),
  };
}

/** Calls these functions around each job: from its start until BullMQ has stored its result. */
export function aroundJobs(worker: BullWorker, start: () => void, end: () => void): void {
  const self = inside(worker);
  const process = self.processJob;
  self.processJob = async (...args) => {
    start();
    try {
      return await process.apply(self, args);
    } finally {
      end();
    }
  };
}

export const reportError = (worker: BullWorker, error: unknown): boolean => inside(worker).emit('error', error);

/** A new worker like this one, with its listeners. It doesn't run yet. */
export function successorOf(worker: BullWorker): BullWorker {
  const old = inside(worker);
  const Worker = old.constructor as new (...args: unknown[]) => Internals;
  const next = new Worker(old.name, old.processFn, { ...old.opts, autorun: false }, old.backendFactory);
  // Processes that run jobs: the old worker would end them when it is closed.
  if (old.childPool) next.childPool = old.childPool;
  old.childPool = undefined;
  for (const event of old.eventNames())
    for (const listener of old.rawListeners(event)) next.on(event as string, listener);
  // For the application, nothing is closed. Jobs in progress still report to its listeners.
  for (const event of ['closing', 'closed']) old.removeAllListeners(event);
  return next;
}

const startsWithinMs = 1000;

/** Makes the old worker's methods control the current worker. */
export function forward(
  worker: BullWorker,
  current: () => BullWorker,
  earlier: () => Promise<unknown>,
  concurrency: { limit: number },
): void {
  Object.defineProperty(worker, 'concurrency', {
    get: () => concurrency.limit,
    set: (limit: number) => {
      concurrency.limit = limit;
    },
  });
  // A job may run on either worker. Older versions of BullMQ can't cancel one.
  for (const name of ['cancelJob', 'cancelAllJobs'] as const) {
    const own = inside(worker)[name]?.bind(worker);
    const next = inside(current());
    if (own) inside(worker)[name] = (...args) => own(...args) || next[name]?.(...args);
  }
  const listen = (how: 'on' | 'off') => (event: string, listener: () => void) => {
    current()[how](event, listener);
    return worker;
  };
  Object.assign(worker, {
    on: listen('on'),
    off: listen('off'),
    run: () => current().run(),
    pause: (doNotWaitActive?: boolean) => current().pause(doNotWaitActive),
    rateLimit: (ms: number) => inside(current()).rateLimit?.(ms),
    resume: () => current().resume(),
    close: async (force?: boolean) => {
      // BullMQ 5 has an unhandled rejection if a worker on node-redis is closed while it starts. The application can't
      // know when its worker is replaced.
      await within(startsWithinMs, inside(current()).waitUntilReady()).catch(() => undefined);
      await Promise.all([current().close(force), force || earlier()]);
    },
    isPaused: () => current().isPaused(),
    isRunning: () => current().isRunning(),
  });
}
