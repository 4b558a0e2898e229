import { RedisUnavailable } from '../breaker/unavailable.ts';
import type { Slot } from '../clients/slot.ts';
import { bytesOf } from './memory.ts';
import type { Connection } from './redis.ts';
import { isRefusal } from './refusals.ts';

interface Write {
  /** The new value, or null for a deletion. */
  readonly text: string | null;
  readonly send: () => Promise<unknown>;
}

/** Decides on a write that Redis can't take now. With `fail-and-wait`, the caller also gets the error. */
export type Policy = (error: RedisUnavailable) => 'wait' | 'fail' | 'fail-and-wait';

/**
 * Sends writes, and keeps those in memory that have to wait until Redis is back. A later write with the same name
 * replaces the earlier one. Pending writes are lost when the process exits.
 *
 * A name begins with the key of its write, or is a pattern that ends with `*`. In a cluster, each slot has its own
 * queue, so that a shard that is away holds back nothing for the others.
 */
export class Outbox {
  readonly #connection: Connection;
  readonly #maxBytes: number;
  readonly #waiting = new Map<string, Write>();
  readonly #queues = new Map<Slot, Map<string, Write>>();
  readonly #flushing = new Map<Slot, Promise<void>>();
  readonly #latest = new Map<string, Write>();
  #bytes = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(connection: Connection, maxBytes: number) {
    this.#connection = connection;
    this.#maxBytes = maxBytes;
  }

  /** Also fails if the write is wrong, or if too much waits already. */
  async write(name: string, text: string | null, policy: Policy, send: Write['send']): Promise<void> {
    const write = { text, send };
    this.#latest.set(name, write);
    try {
      await send();
      if (this.#latest.get(name) === write) this.remove(name);
    } catch (error) {
      if (!(error instanceof RedisUnavailable)) throw error;
      const next = policy(error);
      if (next !== 'fail' && this.#latest.get(name) === write) this.#keep(name, write, error);
      if (next !== 'wait') throw error;
    } finally {
      if (this.#latest.get(name) === write) this.#latest.delete(name);
    }
  }

  /** The pending write under this name; `undefined` if there is none. */
  get(name: string): string | null | undefined {
    return this.#waiting.get(name)?.text;
  }

  /** Sends what waits and may change this key, in order, before the key is read. Fails while its server is away. */
  async flush(key: string): Promise<void> {
    if (this.#waiting.size === 0) return;
    for (const slot of new Set([undefined, this.#slotOf(key)])) await this.#flushQueue(slot);
  }

  #slotOf(name: string): Slot {
    return name.endsWith('*') ? undefined : this.#connection.slotOf(name);
  }

  #flushQueue(slot: Slot): Promise<void> {
    const flushing = this.#flushing.get(slot) ?? this.#sendAll(slot).finally(() => this.#flushing.delete(slot));
    this.#flushing.set(slot, flushing);
    return flushing;
  }

  async #sendAll(slot: Slot): Promise<void> {
    let refusal: unknown;
    for (const [name, write] of this.#queues.get(slot) ?? []) {
      // A later write is already on its way.
      if (this.#latest.has(name)) continue;
      // A server that refuses new values may still take deletions.
      if (refusal && write.text !== null) continue;
      try {
        await write.send();
      } catch (error) {
        if (isRefusal(error) && write.text !== null) {
          refusal = error;
          continue;
        }
        if (error instanceof RedisUnavailable) throw error;
        process.emitWarning(`Redis refused a write that had waited: ${(error as Error).message}`, 'RediscueWarning');
      }
      if (this.#waiting.get(name) === write) this.remove(name);
    }
    if (refusal) throw refusal;
  }

  #keep(name: string, write: Write, cause: RedisUnavailable): void {
    const bytes = sizeOf(name, write);
    if (this.#bytes - sizeOf(name, this.#waiting.get(name)) + bytes > this.#maxBytes) {
      const { size } = this.#waiting;
      const waiting = size === 1 ? '1 write already waits' : `${size} writes already wait`;
      const fault = { ...cause.fault, cause: `${cause.fault.cause} ${waiting} for it.` };
      throw new RedisUnavailable({ fault, since: performance.now(), cause, mayHaveRun: cause.mayHaveRun });
    }
    this.remove(name);
    this.#waiting.set(name, write);
    const slot = this.#slotOf(name);
    this.#queues.set(slot, (this.#queues.get(slot) ?? new Map()).set(name, write));
    this.#bytes += bytes;
    this.#flushLater();
  }

  /** Drops the pending write under this name. */
  remove(name: string): void {
    this.#bytes -= sizeOf(name, this.#waiting.get(name));
    if (this.#waiting.delete(name)) this.#queues.get(this.#slotOf(name))?.delete(name);
  }

  #flushLater(): void {
    this.#timer ??= setTimeout(async () => {
      for (const [slot, { size }] of this.#queues) {
        if (size === 0) this.#queues.delete(slot);
        else if (!this.#connection.isAway(slot)) await this.#flushQueue(slot).catch(() => undefined);
      }
      this.#timer = undefined;
      if (this.#queues.size > 0) this.#flushLater();
    }, 500).unref();
  }
}

const sizeOf = (name: string, write?: Write): number => (write ? bytesOf(name, write.text ?? '') : 0);
