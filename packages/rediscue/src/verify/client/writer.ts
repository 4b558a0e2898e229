import { setTimeout as sleep } from 'node:timers/promises';
import { isRediscueError } from '../../common/errors.ts';
import { type Connection, ConnectionLost, RedisError, slotOf, text } from '../../redis/index.ts';
import { CheckFailed } from '../proof.ts';
import type { Subject } from '../subject.ts';
import type { UsedRedis } from '../used-redis.ts';
import { keySeconds, ownKey, type Shard, shardsOf } from './own-keys.ts';

const everyMs = 5;
/** Clients wait a moment before they connect again. */
const retryMs = 50;
/** During a planned failover, a server answers late. */
const answerMs = 30_000;

/** Writes all the time, one write after the other, and connects again as the app does. */
export class Writer implements AsyncDisposable {
  readonly #redis: UsedRedis;
  readonly #key: string;
  readonly #signal: AbortSignal;
  readonly #end = new AbortController();
  readonly #loop: Promise<void>;
  /** Names of the writes that were acknowledged. */
  readonly #acknowledged: string[] = [];
  #last = { sentAt: 0, at: Number.NaN };
  longestMs = 0;
  errors = 0;
  #problem: string | null = null;

  constructor(redis: UsedRedis, shard: Shard, subject: Subject) {
    this.#redis = redis;
    this.#key = ownKey(subject, 'writes', shard);
    this.#signal = AbortSignal.any([subject.signal, this.#end.signal]);
    this.#loop = this.#write();
  }

  get acknowledged(): number {
    return this.#acknowledged.length;
  }

  /** Why it can't write at the moment. */
  get problem(): string {
    return this.#problem ?? 'no answer';
  }

  async #write(): Promise<void> {
    let connection: Connection | null = null;
    for (let count = 0; !this.#signal.aborted; count += 1) {
      const sentAt = performance.now();
      try {
        connection ??= await this.#connect();
        const write = ['HSET', this.#key, String(count), ''];
        const replies = await connection.pipeline([write, ['EXPIRE', this.#key, String(keySeconds)]], {
          timeoutMs: answerMs,
          signal: this.#signal,
        });
        const refusal = replies.find((reply) => reply instanceof RedisError);
        if (refusal !== undefined) throw refusal;
        this.#accept(count, sentAt);
        await sleep(everyMs);
      } catch (error) {
        connection?.close();
        connection = null;
        if (this.#signal.aborted) break;
        this.#problem = reasonOf(error);
        this.errors += 1;
        await sleep(retryMs);
      }
    }
    connection?.close();
  }

  #accept(count: number, sentAt: number): void {
    const at = performance.now();
    if (this.acknowledged > 0) this.longestMs = Math.max(this.longestMs, at - this.#last.at);
    this.#last = { sentAt, at };
    this.#problem = null;
    this.#acknowledged.push(String(count));
  }

  /** To the server that has the key now. */
  async #connect(): Promise<Connection> {
    const slot = slotOf(this.#key);
    const shards = await shardsOf(this.#redis);
    const own = shards.find(({ slots }) => slots.some(([from, to]) => from <= slot && slot <= to)) ?? shards[0];
    return this.#redis.asApp(own?.endpoint);
  }

  /** Waits until a write that is sent from now on is acknowledged. False if none is in time. */
  async goesOn(withinMs: number): Promise<boolean> {
    const since = performance.now();
    while (this.#last.sentAt <= since) {
      this.#signal.throwIfAborted();
      if (performance.now() > since + withinMs) return false;
      await sleep(everyMs);
    }
    return true;
  }

  /** Ends, and counts the acknowledged writes that Redis doesn't have. */
  async lost(): Promise<number> {
    await this[Symbol.asyncDispose]();
    const connection = await this.#connect();
    try {
      const options = { timeoutMs: answerMs };
      const held = await connection.call(['HKEYS', this.#key], options);
      const there = new Set(Array.isArray(held) ? held.map((each) => text(each)) : []);
      await connection.call(['DEL', this.#key], options);
      return this.#acknowledged.filter((each) => !there.has(each)).length;
    } finally {
      connection.close();
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#end.abort();
    await this.#loop;
  }
}

/** What a person can use; any other error is a fault of ours. */
function reasonOf(error: unknown): string {
  if (error instanceof RedisError) return error.text;
  if (error instanceof ConnectionLost || error instanceof CheckFailed || isRediscueError(error)) return error.message;
  throw error;
}
