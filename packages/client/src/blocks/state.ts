import { RedisUnavailable } from '../breaker/unavailable.ts';
import { flag } from '../flags.ts';
import { tagged } from './names.ts';
import { type Codec, type Duration, json, milliseconds } from './options.ts';
import { type Connection, clientOf, connectionOf, hasWritten, prefixOf, type Redis, withoutEffect } from './redis.ts';

export interface StateOptions {
  /** How often subscribers look for a change. Default: 500 ms. */
  every?: Duration;
  codec?: Codec;
}

export interface Known<T> {
  /** `undefined` until it is set, and if this process has never reached Redis. */
  readonly value: T | undefined;
  readonly version: string;
  /** False while Redis is away: then it is the last known value. */
  readonly isCurrent: boolean;
  /** How many milliseconds ago Redis had this value, or null if this process has never reached it. */
  readonly age: number | null;
}

const unset = '0';

/** Returns the new version. If the expected version isn't the current one, a list with the stored version and value. */
const change = `
local stored = redis.call('GET', KEYS[1]) or '${unset}\\n'
local version = string.match(stored, '^%d+')
if ARGV[1] ~= '' and ARGV[1] ~= version then return {stored} end
local next = ARGV[2]
if tonumber(next) <= tonumber(version) then next = string.format('%.0f', tonumber(version) + 1) end
redis.call('SET', KEYS[1], next .. '\\n' .. ARGV[3])
return next`;

/** For each client and key, the last update that hasn't ended. */
const queues = new WeakMap<object, Map<string, Promise<unknown>>>();

export const createState = <T = unknown>(redis: Redis, name: string, options: StateOptions = {}): State<T> =>
  new State(redis, name, options);

/** A value that several processes share. */
export class State<T> {
  readonly #connection: Connection;
  readonly #key: string;
  readonly #queue: Map<string, Promise<unknown>>;
  readonly #every: number;
  readonly #codec: Codec;
  readonly #listeners = new Set<{ listener: (known: Known<T>) => void; version: string | null }>();
  #stored = `${unset}\n`;
  #at: number | null = null;
  #timer: NodeJS.Timeout | undefined;

  constructor(redis: Redis, name: string, { every = '500ms', codec = json }: StateOptions) {
    this.#connection = connectionOf(redis);
    this.#key = prefixOf(redis, 'state') + tagged(name);
    this.#queue = queues.get(clientOf(redis)) ?? new Map();
    queues.set(clientOf(redis), this.#queue);
    this.#every = milliseconds(every);
    this.#codec = codec;
  }

  /** The current value. While Redis is away, the last known one. */
  async get(): Promise<Known<T>> {
    try {
      // Its own answer: a change that the client has sent again may meanwhile have brought an older value.
      return this.#known(true, await this.#read());
    } catch (error) {
      if (!(error instanceof RedisUnavailable)) throw error;
      return this.#known(false);
    }
  }

  /** Fails while Redis is away. */
  async set(value: T): Promise<Known<T>> {
    return this.#known(true, (await this.#change('', value)) as string);
  }

  /** Sets the value if this is still its version. Returns whether it was. Fails while Redis is away. */
  async compareAndSet(version: string, value: T): Promise<boolean> {
    return (await this.#change(version, value)) !== null;
  }

  /** Sets what `next` makes of the current value, again if another process was faster. Fails while Redis is away. */
  update(next: (value: T | undefined) => T): Promise<Known<T>> {
    // Updates run in turn. If they were sent together, all but one would have to start again.
    const result = Promise.resolve(this.#queue.get(this.#key)).then(() => this.#update(next));
    const leave = (): void => {
      if (this.#queue.get(this.#key) === ended) this.#queue.delete(this.#key);
    };
    const ended = result.then(leave, leave);
    this.#queue.set(this.#key, ended);
    // A promise of its own, so that an error that the caller ignores is still an unhandled rejection.
    return result.then((known) => known);
  }

  /**
   * Calls the listener with the current value, and after changes. After several quick changes, it gets only the last.
   * Returns a function that unsubscribes.
   */
  subscribe(listener: (known: Known<T>) => void): () => void {
    const entry = { listener, version: null };
    this.#listeners.add(entry);
    void this.#check();
    return () => {
      this.#listeners.delete(entry);
    };
  }

  async #update(next: (value: T | undefined) => T): Promise<Known<T>> {
    await this.#read().catch((error) => {
      throw withoutEffect(error);
    });
    for (;;) {
      const { value, version } = this.#known();
      const stored = await this.#change(version, next(value));
      if (stored !== null) return this.#known(true, stored);
    }
  }

  async #read(): Promise<string> {
    if (!flag('ENABLE_DISTRIBUTED_STATE')) return this.#stored;
    this.#learn(String((await this.#connection.send(['GET', this.#key])) ?? `${unset}\n`));
    return this.#stored;
  }

  async #check(): Promise<void> {
    clearTimeout(this.#timer);
    // An error of Redis is not one of the listeners. The next check asks again.
    const known = await this.get().catch(() => null);
    for (const entry of this.#listeners) {
      if (!known?.isCurrent || entry.version === known.version) continue;
      entry.version = known.version;
      // An error of a listener is not caught here, like that of any event.
      queueMicrotask(() => entry.listener(known));
    }
    clearTimeout(this.#timer);
    if (this.#listeners.size > 0) this.#timer = setTimeout(() => void this.#check(), this.#every).unref();
  }

  /** Returns what it has stored, or null if the version is not the current one. */
  async #change(version: string, value: T): Promise<string | null> {
    const text = this.#codec.encode(value);
    if (text === undefined) throw new TypeError('A state must not be undefined.');
    // After Redis has lost its data, versions continue from the clock, so that no old one is valid again.
    const next = String(Date.now() * 1000);
    if (!flag('ENABLE_DISTRIBUTED_STATE')) {
      const current = this.#known().version;
      if (version !== '' && version !== current) return null;
      this.#learn(`${Math.max(Number(next), Number(current) + 1)}\n${text}`);
      return this.#stored;
    }
    const result = await this.#connection.once(this.#key)(change, [this.#key], [version, next, text]);
    this.#learn(hasWritten(result) ? `${result}\n${text}` : String((result as unknown[])[0]));
    return hasWritten(result) ? this.#stored : null;
  }

  #learn(stored: string): void {
    this.#stored = stored;
    this.#at = performance.now();
  }

  #known(isCurrent = true, stored = this.#stored): Known<T> {
    const line = stored.indexOf('\n');
    const text = stored.slice(line + 1);
    const age = this.#at === null ? null : Math.round(performance.now() - this.#at);
    return {
      value: text === '' ? undefined : (this.#codec.decode(text) as T),
      version: stored.slice(0, line),
      isCurrent,
      age,
    };
  }
}
