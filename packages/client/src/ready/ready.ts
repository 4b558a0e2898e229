import { setTimeout as sleep } from 'node:timers/promises';
import type { ClientAdapter } from '../clients/adapter.ts';
import { adapterOf, type RedisClient } from '../clients/index.ts';
import type { Fault } from '../faults/fault.ts';
import { ProbeFailure, type StepTime } from './attempt.ts';
import { check } from './check.ts';
import { RedisNotReady } from './not-ready.ts';

export interface ReadyOptions {
  /**
   * - `required` (default): rejects if Redis isn't ready in time
   * - `degraded`: starts without Redis, and keeps connecting
   */
  policy?: 'required' | 'degraded';
  /** How long all may take, with new attempts. Default: 7,500. */
  limitMs?: number;
  /** How long one answer may take. Default: 5,000. */
  pingLimitMs?: number;
  /** Whether the application writes (default). The test writes one key, which expires after five seconds. */
  write?: boolean;
  /** Why the application still waits. By default, a warning of the process says so. */
  onWait?(fault: Fault): void;
  /** With `degraded`: Redis is ready now. */
  onReady?(result: Ready): void;
}

export interface Ready {
  ready: true;
  /** How long each step took. */
  steps: readonly StepTime[];
}

export interface NotReady {
  ready: false;
  fault: Fault;
  steps: readonly StepTime[];
}

const maxPauseMs = 1000;
const heard = new WeakSet<ClientAdapter>();

/**
 * Connects the client unless the application has done so, and waits until Redis works. Rejects with `RedisNotReady`,
 * at once if waiting can't help.
 */
export function ready(client: RedisClient, options: ReadyOptions & { policy: 'degraded' }): Promise<Ready | NotReady>;
export function ready(client: RedisClient, options?: ReadyOptions): Promise<Ready>;
export async function ready(client: RedisClient, options: ReadyOptions = {}): Promise<Ready | NotReady> {
  const adapter = adapterOf(client);
  // Without a listener, an error of the connection would end the process.
  if (!heard.has(adapter)) adapter.onError(() => undefined);
  heard.add(adapter);
  try {
    return await (options.policy === 'degraded' ? once(adapter, options) : untilReady(adapter, options));
  } catch (error) {
    // An error of the application's own function.
    if (!(error instanceof ProbeFailure)) throw error;
    if (options.policy !== 'degraded') throw new RedisNotReady(error);
    void keepTrying(adapter, options, error.fault);
    return { ready: false, fault: error.fault, steps: error.steps };
  }
}

async function once(adapter: ClientAdapter, options: ReadyOptions, until = limitOf(options)): Promise<Ready> {
  const { pingLimitMs = 5000, write = true } = options;
  return { ready: true, steps: await check(adapter, { until, pingLimitMs }, write) };
}

/** A little less than promised, so that the answer comes in time. */
const limitOf = ({ limitMs = 7500 }: ReadyOptions): number => performance.now() + limitMs * 0.96;

async function untilReady(adapter: ClientAdapter, options: ReadyOptions): Promise<Ready> {
  const until = limitOf(options);
  const { onWait = warn } = options;
  let last: ProbeFailure | undefined;
  for (let pauseMs = 50; ; pauseMs = Math.min(2 * pauseMs, maxPauseMs)) {
    try {
      return await once(adapter, options, until);
    } catch (error) {
      const failed = error as ProbeFailure;
      const { fault } = failed;
      const isOver = performance.now() + pauseMs >= until;
      // Silence says less than the answer before, above all when time was short.
      if (last === undefined || !(isOver || fault.code === 'network/filtered')) {
        if (fault.meaning !== 'settings' && !isOver && fault.code !== last?.fault.code) onWait(fault);
        last = failed;
      }
      if (fault.meaning === 'settings') throw failed;
      if (isOver) throw last;
      if (fault.meaning === 'moved') adapter.reconnect();
    }
    await sleep(pauseMs);
  }
}

function warn({ code, cause }: Fault): void {
  process.emitWarning(`Waiting for Redis. ${cause}`, { code });
}

/** Until Redis is ready, or the application closes the client. */
async function keepTrying(adapter: ClientAdapter, options: ReadyOptions, first: Fault): Promise<void> {
  let fault = first;
  for (let pauseMs = 50; ; pauseMs = Math.min(2 * pauseMs, maxPauseMs)) {
    await sleep(pauseMs, undefined, { ref: false });
    if (!adapter.isOpen) return;
    // A wrong password that is sent again and again looks like an attack. The client notices when it is right.
    if (fault.meaning === 'settings' && !adapter.isReady) continue;
    try {
      const result = await once(adapter, options);
      return options.onReady?.(result);
    } catch (error) {
      // An error of the application's own function.
      if (!(error instanceof ProbeFailure)) throw error;
      fault = error.fault;
      if (fault.meaning === 'moved') adapter.reconnect();
    }
  }
}
