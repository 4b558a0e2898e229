import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { RedisUnavailable } from '../breaker/unavailable.ts';
import { tagged } from './names.ts';
import { type Duration, maxTimerMs, milliseconds } from './options.ts';
import { Outbox } from './outbox.ts';
import { type Connection, connectionOf, hasWritten, prefixOf, type Redis } from './redis.ts';
import { isDenial } from './refusals.ts';

export interface LockOptions {
  /** After a crash, the lock is free again after this time. Until then it is renewed. Default: 30 seconds. */
  ttl?: Duration;
  /** How long to wait for a lock that is already held. Default: not at all. */
  wait?: Duration;
  /** While Redis is away: fail, or run without a lock. Default: `fail`. */
  withoutRedis?: 'fail' | 'run';
}

/** The lock already has another holder. */
export class LockTakenError extends Error {
  override readonly name = 'LockTakenError';
}

/** How far the work of `run` has come. */
type Progress<T> = { work: 'not-started' } | { work: 'failed'; cause: unknown } | { work: 'finished'; result: T };

const progressTexts = {
  'not-started': ' The work was not started.',
  failed: ' The work was started, and did not finish.',
  finished: ' The work has finished, but somebody else may have had the lock meanwhile.',
};

/** The lock may have another holder now. `run` fails with this error, and it is the reason of `signal`. */
export class LockLostError<T = unknown> extends Error {
  override readonly name = 'LockLostError';
  /** The outcome of the work of `run`. If it has `failed`, `cause` is its error. Not set in the reason of `signal`. */
  readonly work: 'not-started' | 'failed' | 'finished' | undefined;
  /** The work's return value, if it has `finished`. */
  readonly result: T | undefined;

  constructor(message?: string, options: ErrorOptions | Progress<T> = {}) {
    super('work' in options ? message + progressTexts[options.work] : message, options as ErrorOptions);
    this.work = 'work' in options ? options.work : undefined;
    this.result = 'result' in options ? options.result : undefined;
  }
}

/**
 * Returns the fencing number, or false. The client may send it twice after a broken connection. It reads first, so that
 * a server that refuses writes still says that the lock is taken.
 */
const acquire = `
local owner, last = redis.call('GET', KEYS[1]), redis.call('GET', KEYS[2])
if owner and owner ~= ARGV[1] then return false end
if owner and last then return last end
local fence = string.format('%.0f', math.max(tonumber(last or 0) + 1, tonumber(ARGV[3])))
redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
redis.call('SET', KEYS[2], fence, 'PX', ARGV[4])
return fence`;

const renew = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('PEXPIRE', KEYS[1], ARGV[2]) or 0`;
const release = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) == 1 and 'released' or 0`;

/** Numbers begin with the clock, so that they also grow after Redis has forgotten the last one. */
const fenceMs = 86_400_000;

export const createLocks = (redis: Redis, options: LockOptions = {}): Locks => new Locks(redis, options);

export class Locks {
  readonly #connection: Connection;
  readonly #prefix: string;
  readonly #options: LockOptions;
  readonly #releases: Outbox;

  constructor(redis: Redis, options: LockOptions) {
    this.#connection = connectionOf(redis);
    this.#releases = new Outbox(this.#connection, 2 ** 20);
    this.#prefix = prefixOf(redis, 'lock');
    this.#options = options;
  }

  /** Fails with `LockTakenError`, or with `RedisUnavailable`. */
  async acquire(name: string, options: LockOptions = {}): Promise<Lock> {
    const { ttl = '30s', wait = 0, withoutRedis = 'fail' } = { ...this.#options, ...options };
    const ttlMs = milliseconds(ttl);
    const until = performance.now() + milliseconds(wait, 0);
    const key = this.#prefix + tagged(name);
    const token = randomUUID();
    const releaseLater = (): void => {
      const send = () => this.#connection.script(release, [key], [token]);
      this.#releases
        .write(key + token, null, (error) => (isDenial(error) ? 'fail' : 'wait'), send)
        .catch(() => undefined);
    };
    const claim = { connection: this.#connection, key, token, ttl: ttlMs, releaseLater };
    // The wait for the first connection must not use up the TTL.
    await this.#connection.started();
    try {
      for (;;) {
        const askedAt = performance.now();
        const words = [token, ttlMs, Date.now() * 1000, Math.max(fenceMs, ttlMs)];
        const fence = await this.#connection.script(acquire, [key, `${key}:fence`], words);
        if (fence !== null) return new Lock(claim, Number(fence), askedAt);
        if (performance.now() >= until) throw new LockTakenError(`Somebody else has the lock ${JSON.stringify(name)}.`);
        await sleep(50 + 50 * Math.random());
      }
    } catch (error) {
      if (!(error instanceof RedisUnavailable)) throw error;
      // Redis may have given us the lock, or will when the client sends the script again. Without this, it would never
      // be released.
      if (error.mayHaveRun) releaseLater();
      if (withoutRedis === 'fail' || !this.#connection.isOutage(error)) throw error;
      return new Lock(claim, null, performance.now());
    }
  }

  /**
   * Runs `work` with the lock, and releases it. `work` has to stop when `lock.signal` is aborted. If the lock was lost,
   * it fails with a `LockLostError`, which says what became of the work.
   */
  async run<T>(name: string, work: (lock: Lock) => Promise<T> | T, options: LockOptions = {}): Promise<T> {
    const lock = await this.acquire(name, options);
    let progress: Progress<T> = { work: 'not-started' };
    try {
      if (!lock.signal.aborted) progress = { work: 'finished', result: await work(lock) };
    } catch (cause) {
      progress = { work: 'failed', cause };
    }
    await lock.release();
    if (progress.work === 'not-started' || lock.signal.aborted)
      throw new LockLostError((lock.signal.reason as Error).message, progress);
    if (progress.work === 'failed') throw progress.cause;
    return progress.result;
  }
}

interface Claim {
  readonly connection: Connection;
  readonly key: string;
  readonly token: string;
  readonly ttl: number;
  /** Frees the lock if Redis still has it for us, now or when Redis is back. */
  releaseLater(): void;
}

const tooLate = 'it could not be renewed in time';
const missing = 'Redis no longer has it for this process';

export class Lock {
  /** Grows with each owner. A store that refuses lower numbers than it has seen is safe from an owner that was late. */
  readonly fence: number | null;
  readonly token: string;
  readonly #claim: Claim;
  readonly #lost = new AbortController();
  /** Null once it is released or lost. */
  #validUntil: number | null = null;
  #renewal: NodeJS.Timeout | undefined;
  #end: NodeJS.Timeout | undefined;
  #releasing: Promise<boolean> | undefined;

  /** Without a fencing number, it is no lock: Redis is away. */
  constructor(claim: Claim, fence: number | null, askedAt: number) {
    this.#claim = claim;
    this.token = claim.token;
    this.fence = fence;
    if (fence !== null) this.#hold(askedAt + claim.ttl);
    // After a long pause of the process, its work continues before any timer runs. So the signal reads the clock
    // itself.
    const { signal } = this.#lost;
    for (const name of ['aborted', 'reason', 'throwIfAborted'])
      Object.defineProperty(signal, name, {
        get: () => {
          this.#checkTime();
          return Reflect.get(AbortSignal.prototype, name, signal);
        },
      });
  }

  /** Whether the lock is ours, as far as this process can know. False if it runs without Redis. */
  get isHeld(): boolean {
    this.#checkTime();
    return this.#validUntil !== null;
  }

  /** Is aborted when the lock may have another holder. */
  get signal(): AbortSignal {
    return this.#lost.signal;
  }

  /** Returns whether it was still ours. While Redis is away, it becomes free when Redis is back, or after its TTL. */
  async release(): Promise<boolean> {
    if (this.#releasing) return this.#releasing.then(() => false);
    this.#checkTime();
    if (this.#validUntil === null) return false;
    this.#releasing = this.#release(this.#validUntil);
    return this.#releasing;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.release();
  }

  async #release(validUntil: number): Promise<boolean> {
    const { connection, key, token, releaseLater } = this.#claim;
    this.#stop();
    try {
      if (hasWritten(await connection.once(key)(release, [key], [token]))) return true;
      // After its TTL, a missing lock says nothing about the time before the release.
      if (performance.now() < validUntil) this.#lose(missing);
    } catch {
      releaseLater();
    }
    return false;
  }

  #hold(until: number): void {
    this.#stop();
    this.#validUntil = until;
    const leftMs = Math.max(0, until - performance.now());
    this.#end = setTimeout(() => this.#expire(), Math.min(leftMs, maxTimerMs)).unref();
    this.#renewLater(this.#claim.ttl / 3);
  }

  #stop(): void {
    this.#validUntil = null;
    clearTimeout(this.#end);
    clearTimeout(this.#renewal);
  }

  #checkTime(): void {
    if (this.#validUntil !== null && performance.now() >= this.#validUntil) this.#expire();
  }

  #expire(): void {
    this.#lose(tooLate);
    // Redis may have renewed it, with an answer that was lost or late.
    this.#claim.releaseLater();
  }

  #lose(why: string): void {
    this.#stop();
    this.#lost.abort(new LockLostError(`The lock ${this.#claim.key} was lost: ${why}.`));
  }

  #renewLater(ms: number): void {
    this.#renewal = setTimeout(() => void this.#renew(), Math.min(ms, maxTimerMs)).unref();
  }

  async #renew(): Promise<void> {
    const askedAt = performance.now();
    const { connection, key, token, ttl } = this.#claim;
    const isRenewed = await connection.script(renew, [key], [token, ttl]).then(
      (count) => Number(count) === 1,
      () => null,
    );
    // It was released or lost meanwhile.
    if (!this.isHeld) return;
    if (isRenewed) this.#hold(askedAt + ttl);
    else if (isRenewed === false) this.#lose(missing);
    // While Redis is away, the lock is still ours until its TTL is over.
    else this.#renewLater(ttl / 10);
  }
}
