import type { EventEmitter } from 'node:events';
import type { AroundCommand } from './adapter.ts';
import { batchOf, transaction } from './batches.ts';
import { replaceAutoPipelining } from './ioredis-pipelining.ts';
import { limitResends } from './ioredis-resends.ts';
import type { Slot } from './slot.ts';
import { reportUnsupported } from './unsupported.ts';

/** The parts that this package uses of the clients `Redis` and `Cluster` of ioredis. */
export interface IoredisClient {
  readonly status: string;
  // biome-ignore lint/suspicious/noExplicitAny: `Redis` of every version of ioredis fits.
  sendCommand(command: any, stream?: any): any;
  call(name: string, ...words: (string | Buffer)[]): Promise<unknown>;
  callBuffer(name: string, ...words: (string | Buffer)[]): Promise<unknown>;
  connect(): Promise<unknown>;
  disconnect(reconnect?: boolean): void;
  // biome-ignore lint/suspicious/noExplicitAny: the same.
  on(event: 'error', listener: (error: any) => void): unknown;
}

interface Command {
  name: string;
  args: (string | Buffer)[];
  promise: Promise<unknown>;
  resolve(reply: unknown): unknown;
  reject(error: Error): void;
  getSlot?(): number | null;
}

interface Batch {
  _queue?: Command[];
  /** How many MULTI wait for their EXEC. */
  _transactions?: number;
  exec(callback?: (error: Error | null, results?: unknown) => void): Promise<unknown>;
}

/** The internals of ioredis that are used besides its public methods. */
interface Internals {
  isCluster?: boolean;
  options?: { retryDelayOnFailover?: number };
  flushQueue?(error: Error, options: { offlineQueue: boolean }): void;
  refreshSlotsCache?(done: (error?: Error) => void): void;
  pipeline(...args: unknown[]): Batch;
  multi(...args: unknown[]): Batch | Promise<unknown>;
}

/**
 * The library sends these for each new connection. If they were refused, the client would never connect again. And QUIT
 * must not wait for a connection.
 */
const setup = /^(hello|auth|client|select|info|cluster|readonly|quit)$/i;

/**
 * ioredis settles the promise of a command by itself, and callbacks wait for that. So it is only settled when `run` has
 * an answer, which may take several attempts.
 */
export function runAround(client: IoredisClient, run: AroundCommand): void {
  const send = client.sendCommand;
  const { isCluster } = client as unknown as Internals;
  const beforeCommand = replaceAutoPipelining(client);
  const isStarting = followStart(client);
  const known = new WeakSet<Command>();
  const failed = new WeakSet<Command>();
  client.sendCommand = function (this: IoredisClient, command: Command, stream?: unknown, ...rest: unknown[]) {
    const pass = () => {
      beforeCommand?.();
      return (send as (...all: unknown[]) => unknown).call(this, command, stream, ...rest);
    };
    // It comes back from the client's own queue. After its deadline it must not be sent any more.
    if (known.has(command)) return failed.has(command) ? command.promise : pass();
    // ioredis 5 doesn't catch the errors of the commands with which it restores a connection.
    if (this.status === 'ready' && isStarting()) command.promise.catch(() => undefined);
    // Parts of a batch are written together. And what the library itself sends has the password in it.
    if (stream !== undefined || (isStarting() && setup.test(command.name))) return pass();
    known.add(command);
    const { promise, resolve, reject } = command;
    let attempt: { done(reply: unknown): void; failed(error: Error): void };
    command.resolve = (reply) => {
      resolve(reply);
      promise.then(attempt.done, attempt.failed);
    };
    command.reject = (error) => attempt.failed(error);
    const sendOnce = () =>
      new Promise((done, fail) => {
        attempt = { done, failed: fail };
        pass();
      });
    run([command.name, ...command.args], sendOnce, isCluster ? slotOfCommand(command) : undefined).catch((error) => {
      failed.add(command);
      reject(error);
    });
    return promise;
  };
  runAroundBatches(client as unknown as Internals, run);
  neverResend(client);
  limitResends(client);
}

const slotOfCommand = (command: Command): Slot => command.getSlot?.() ?? undefined;

/** Whether the client is setting up a connection. ioredis 5 restores its database just before the event `ready`. */
function followStart(client: IoredisClient): () => boolean {
  const events = client as unknown as EventEmitter;
  let hasStarted = client.status === 'ready';
  for (const event of ['ready', 'close'])
    events.prependListener(event, () => {
      hasStarted = event === 'ready';
    });
  return () => !hasStarted || client.status !== 'ready';
}

function runAroundBatches(client: Internals, run: AroundCommand): void {
  for (const name of ['pipeline', 'multi'] as const) {
    const begin = client[name];
    client[name] = function (this: Internals, ...args: unknown[]) {
      const batch = begin.apply(this, args) as Batch;
      const { exec } = batch;
      // `multi({ pipeline: false })` returns a promise.
      if (typeof exec !== 'function') return batch;
      let isSent = false;
      batch.exec = (...all) => {
        const [callback] = all;
        // It also ends a transaction inside a pipeline, and a cluster client calls it again to follow a redirection.
        if (isSent || (name === 'pipeline' && batch._transactions)) return exec.apply(batch, all);
        const send = () => {
          isSent = true;
          return exec.call(batch);
        };
        const slot = client.isCluster ? batch._queue?.map(slotOfCommand).find((one) => one !== undefined) : undefined;
        const results = run(name === 'multi' ? transaction : batchOf(batch._queue), send, slot);
        if (callback) results.then((all) => callback(null, all), callback);
        return results;
      };
      return batch;
    };
  }
}

/** ioredis would repeat commands that were under way when the connection broke. Redis may have executed them. */
function neverResend(client: IoredisClient): void {
  const { isCluster, options, flushQueue } = client as unknown as Internals;
  if (isCluster) {
    Object.assign(options ?? {}, { retryDelayOnFailover: 0 });
    // It would have asked for the new primary before that attempt. Without it, iovalkey stays with the dead one.
    (client.on as (event: string, listener: () => void) => void)('-node', () => {
      // If the other nodes go too, the client connects again by itself.
      setTimeout(refreshSlots, 100, client).unref();
    });
  } else if (flushQueue === undefined)
    reportUnsupported(client, 'an ioredis without `flushQueue`', 'a write whose answer is lost may run twice');
  else
    (client.on as (event: string, listener: () => void) => void)('close', () =>
      flushQueue.call(client, new Error('Connection is closed.'), { offlineQueue: false }),
    );
}

export function refreshSlots(client: IoredisClient): void {
  if (client.status !== 'ready') return;
  (client as unknown as Internals).refreshSlotsCache?.((error) => {
    // An older client that has begun to connect meanwhile relies on this answer, and would wait for ever.
    if (error && client.status === 'connecting') client.disconnect(true);
  });
}
