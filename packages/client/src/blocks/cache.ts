import { channel } from 'node:diagnostics_channel';
import { setTimeout as sleep } from 'node:timers/promises';
import { flag } from '../flags.ts';
import { CacheKeys, type Entry, type LoadLock, loadLock, renewalMs } from './cache-keys.ts';
import type { AsJson } from './json-type.ts';
import { bytesOf, Memory } from './memory.ts';
import { type Codec, type Duration, json, maxTimerMs, milliseconds } from './options.ts';
import type { Redis } from './redis.ts';
import { isRefusal } from './refusals.ts';

export interface CacheOptions {
  /** Begins the names of its keys. Default: `cache`. */
  name?: string;
  /** How long a value is fresh. Default: 5 minutes. */
  ttl?: Duration;
  /** How long a value can replace a new one that can't be had. Default: 1 hour after its TTL. */
  stale?: Duration;
  /** How long a value is served from memory before Redis is asked again. Default: 1 second. */
  memoryTtl?: Duration;
  /** Default: 16 MiB. */
  memoryBytes?: number;
  /** After this time, a stale value is served while the loader continues. Default: 500 ms. */
  softTimeout?: Duration;
  /** After this time, the loader is given up. Default: 10 seconds. */
  hardTimeout?: Duration;
  codec?: Codec;
}

export interface GetOptions extends Pick<CacheOptions, 'ttl' | 'stale' | 'softTimeout' | 'hardTimeout'> {
  /** `deleteTag` deletes all values with this tag. */
  tags?: readonly string[];
}

/** Gets the current value, from a database for example. The signal is aborted when no caller waits any more. */
export type Loader<T> = (signal: AbortSignal) => Promise<T> | T;

/** Between two checks for a value that another process loads. */
const maxPauseMs = 200;

type CacheResult = 'hit' | 'miss' | 'stale';
const events = channel('rediscue:cache');

interface LocalEntry extends Entry {
  /** Until then, Redis isn't asked. */
  readonly trustedUntil: number;
}

interface Answer {
  readonly text: string | undefined;
  readonly result: CacheResult;
}

/** The default and the lowest value of each time. */
const times = {
  ttl: [300_000, 1],
  stale: [3_600_000, 0],
  memoryTtl: [1000, 0],
  softTimeout: [500, 0],
  hardTimeout: [10_000, 1],
} as const;
type Limits = Record<keyof typeof times, number>;

const limitsFrom = (given: CacheOptions, defaults?: Limits): Limits =>
  Object.fromEntries(
    Object.entries(times).map(([key, [usual, least]]) => {
      const name = key as keyof Limits;
      return [name, milliseconds(given[name] ?? defaults?.[name] ?? usual, least)];
    }),
  ) as Limits;

interface Call extends Limits {
  readonly key: string;
  readonly load: Loader<unknown>;
  readonly tags: readonly string[];
  answer?: Promise<Answer>;
  /** Then its value must not be remembered. */
  isDeleted?: boolean;
}

/** A cache whose values are typed as JSON returns them. */
export interface JsonCache extends Pick<Cache, 'delete' | 'deleteTag' | 'deletePrefix'> {
  get<T>(key: string, load: Loader<T>, options?: GetOptions): Promise<AsJson<T>>;
}

/** With `jsonTypes`, `get` is typed as what JSON makes of the loader's result: a `Date` is a `string`. */
export function createCache(redis: Redis, options: CacheOptions & { jsonTypes: true; codec?: never }): JsonCache;
export function createCache(redis: Redis, options?: CacheOptions): Cache;
export function createCache(redis: Redis, options: CacheOptions = {}): Cache | JsonCache {
  return new Cache(redis, options);
}

export class Cache {
  readonly #name: string;
  readonly #limits: Limits;
  readonly #codec: Codec;
  readonly #keys: CacheKeys;
  readonly #memory: Memory<LocalEntry>;
  /** One for all who want the same value. It stays until its loader has settled. */
  readonly #calls = new Map<string, Call>();

  constructor(redis: Redis, options: CacheOptions) {
    const { name = 'cache', codec = json, memoryBytes = 16 * 2 ** 20 } = options;
    this.#name = name;
    this.#codec = codec;
    this.#limits = limitsFrom(options);
    this.#memory = new Memory(memoryBytes);
    this.#keys = new CacheKeys(redis, name);
  }

  /**
   * The cached value, or what the loader returns. Each caller gets a copy of its own, made by the codec: with JSON,
   * a `Date` comes back as a string, whatever `T` says. The option `jsonTypes` corrects the type.
   */
  async get<T>(key: string, load: Loader<T>, { tags = [], ...limits }: GetOptions = {}): Promise<T> {
    const call: Call = { ...limitsFrom(limits, this.#limits), key, load, tags };
    if (flag('ENABLE_CACHE_LAYER')) {
      const { text } = await this.#answer(call);
      try {
        return this.#decode(text);
      } catch {
        // Another version of the application has stored it.
        await this.delete(key);
      }
    }
    return this.#decode(this.#codec.encode(await loaded(call)));
  }

  /** While Redis is away, deletions wait in memory until it is back. */
  async delete(key: string): Promise<void> {
    this.#memory.delete(key);
    this.#outdate(this.#calls.get(key));
    await this.#keys.delete(key);
  }

  async deleteTag(tag: string): Promise<void> {
    this.#memory.deleteIf((_, { tags }) => tags.some(([name]) => name === tag));
    for (const call of this.#calls.values()) if (call.tags.includes(tag)) this.#outdate(call);
    await this.#keys.deleteTag(tag);
  }

  /** Deletes the values of all keys that begin like this. Redis goes through all its keys for it: tags are faster. */
  async deletePrefix(prefix: string): Promise<void> {
    this.#memory.deleteIf((key) => key.startsWith(prefix));
    for (const call of this.#calls.values()) if (call.key.startsWith(prefix)) this.#outdate(call);
    await this.#keys.deletePrefix(prefix);
  }

  #outdate(call: Call | undefined): void {
    if (!call) return;
    call.isDeleted = true;
    this.#calls.delete(call.key);
  }

  async #answer(call: Call): Promise<Answer> {
    const known = this.#memory.get(call.key);
    let result: CacheResult = 'miss';
    try {
      const answer = known && Date.now() < known.trustedUntil ? answerOf(known) : await this.#shared(call);
      result = answer.result;
      return answer;
    } finally {
      events.publish({ cache: this.#name, result });
    }
  }

  /** All who want the same value at the same time get the answer to the first call. */
  #shared(call: Call): Promise<Answer> {
    const running = this.#calls.get(call.key)?.answer;
    if (running) return running;
    this.#calls.set(call.key, call);
    call.answer = this.#find(call);
    return call.answer;
  }

  async #find(call: Call): Promise<Answer> {
    const { key, stale, hardTimeout } = call;
    const lock = loadLock(key, hardTimeout + 1000);
    const until = performance.now() + lock.ttl;
    let entry: Entry | null = null;
    let isLocked = false;
    let hasRead = false;
    try {
      // If another process loads it, its value comes, or its lock becomes free.
      for (let pauseMs = 25; isLocked || performance.now() < until; pauseMs = Math.min(2 * pauseMs, maxPauseMs)) {
        entry = await this.#keys.read(key);
        hasRead = true;
        // It may have been stored just before we got the lock.
        if (isFresh(entry) && isLocked) void this.#keys.unlock(lock, null, 0).catch(() => undefined);
        if (isFresh(entry)) return this.#found(call, entry);
        if (isLocked) break;
        isLocked = await this.#keys.lock(lock);
        if (isLocked) continue;
        if (entry) return this.#found(call, entry);
        await sleep(pauseMs);
      }
    } catch (error) {
      // If Redis only refuses the lock, its answer counts: another process may have deleted the value in our memory.
      if (!(hasRead && isRefusal(error))) {
        const known = this.#memory.get(key);
        entry = known && Date.now() < known.freshUntil + stale ? known : null;
        if (isFresh(entry)) return this.#found(call, entry);
      }
    }
    const loading = this.#load(call, isLocked ? lock : null);
    return entry ? this.#orOld(call, loading, entry) : { text: await loading, result: 'miss' };
  }

  #found(call: Call, entry: Entry): Answer {
    this.#forget(call);
    return answerOf(this.#remember(call, entry));
  }

  /** The new value. If that fails or takes long, the old one. */
  async #orOld(call: Call, loading: Promise<string | undefined>, old: Entry): Promise<Answer> {
    const stop = new AbortController();
    const late = sleep(Math.min(call.softTimeout, maxTimerMs), null, stop).catch(() => null);
    const text = await Promise.race([loading.then((value) => ({ value })), late]).catch(() => null);
    stop.abort();
    return text ? { text: text.value, result: 'miss' } : answerOf(this.#remember(call, old));
  }

  /** Calls the loader, and stores its value where it is still wanted. */
  async #load(call: Call, lock: LoadLock | null): Promise<string | undefined> {
    const { ttl, stale } = call;
    const renewal = lock && setInterval(() => this.#keys.renew(lock).catch(() => undefined), renewalMs).unref();
    let entry: Entry | null = null;
    try {
      const unknown = call.tags.map((tag) => [tag, ''] as const);
      const tags = lock === null ? unknown : await this.#keys.tagVersions(call.tags, ttl + stale).catch(() => unknown);
      const text = this.#codec.encode(await loaded(call));
      // Values that were loaded together don't expire together.
      if (text !== undefined) entry = { text, tags, freshUntil: Date.now() + ttl * (1 - Math.random() / 10) };
      if (entry) this.#remember(call, entry);
      return text;
    } finally {
      this.#forget(call);
      if (renewal) clearInterval(renewal);
      if (lock) void this.#keys.unlock(lock, entry, stale).catch(() => undefined);
    }
  }

  #remember({ key, memoryTtl, isDeleted }: Call, entry: Entry): Entry {
    const soon = Date.now() + memoryTtl;
    const trustedUntil = isFresh(entry) ? Math.min(soon, entry.freshUntil) : soon;
    if (!isDeleted) this.#memory.set(key, { ...entry, trustedUntil }, bytesOf(key, entry.text));
    return entry;
  }

  #forget(call: Call): void {
    if (this.#calls.get(call.key) === call) this.#calls.delete(call.key);
  }

  #decode<T>(text: string | undefined): T {
    return (text === undefined ? undefined : this.#codec.decode(text)) as T;
  }
}

const isFresh = (entry: Entry | null): entry is Entry => entry !== null && Date.now() < entry.freshUntil;

const answerOf = (entry: Entry): Answer => ({ text: entry.text, result: isFresh(entry) ? 'hit' : 'stale' });

async function loaded({ key, load, hardTimeout }: Call): Promise<unknown> {
  const late = new AbortController();
  const error = new Error(`The loader of ${JSON.stringify(key)} took longer than ${hardTimeout / 1000} s.`);
  const timer = setTimeout(() => late.abort(error), Math.min(hardTimeout, maxTimerMs));
  const tooLate = new Promise<never>((_, reject) => {
    late.signal.addEventListener('abort', () => reject(error), { once: true });
  });
  try {
    return await Promise.race([load(late.signal), tooLate]);
  } finally {
    clearTimeout(timer);
  }
}
