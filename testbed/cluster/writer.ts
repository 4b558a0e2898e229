import { setTimeout as sleep } from 'node:timers/promises';
import { Redis, type RedisOptions } from 'ioredis';
import { eventually } from '../eventually.ts';

let writers = 0;

/** An app that writes a new key 50 times a second, with ioredis, and remembers which writes were acknowledged. */
export class Writer {
  /** How often each error occurred, by its first word. */
  readonly errors: Record<string, number> = {};
  readonly #prefix = `writer-${process.pid}-${++writers}`;
  readonly #client: Redis;
  readonly #acknowledged: string[] = [];
  readonly #writing: Promise<void>;
  #isStopped = false;
  #lastAt = performance.now();
  #longestGapMs = 0;

  constructor(options: Omit<RedisOptions, 'replyMapping'>) {
    this.#client = new Redis({
      ...options,
      failoverDetector: true,
      connectTimeout: 1000,
      commandTimeout: 5000,
      sentinelCommandTimeout: 1000,
      retryStrategy: () => 50,
      sentinelRetryStrategy: () => 50,
      reconnectOnError: ({ message }: Error) => message.startsWith('READONLY'),
      maxRetriesPerRequest: null,
    });
    // A write that fails because of it is counted.
    this.#client.on('error', () => {});
    this.#writing = this.#write();
  }

  get keys(): readonly string[] {
    return this.#acknowledged;
  }

  /** Waits until writes work, and returns the longest time between two of them since the last call. */
  async longestGapMs(): Promise<number> {
    const goal = this.#acknowledged.length + 10;
    await eventually('writes are acknowledged', () => this.#acknowledged.length >= goal, { withinMs: 180_000 });
    const gap = Math.round(this.#longestGapMs);
    this.#longestGapMs = 0;
    return gap;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#writing;
    this.#client.disconnect();
  }

  async #write(): Promise<void> {
    for (let number = 0; !this.#isStopped; number += 1) {
      const key = `${this.#prefix}:${number}`;
      try {
        await this.#client.set(key, '1');
        this.#acknowledged.push(key);
        this.#longestGapMs = Math.max(this.#longestGapMs, performance.now() - this.#lastAt);
        this.#lastAt = performance.now();
      } catch (error) {
        const [kind = ''] = (error as Error).message.split(' ');
        this.errors[kind] = (this.errors[kind] ?? 0) + 1;
      }
      await sleep(20);
    }
  }
}
