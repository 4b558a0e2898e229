import { RedisUnavailable } from '../breaker/unavailable.ts';
import { Logouts } from './logouts.ts';
import { tagged } from './names.ts';
import { type Codec, type Duration, json, milliseconds } from './options.ts';
import { Outbox, type Policy } from './outbox.ts';
import { type Connection, connectionOf, prefixOf, type Redis } from './redis.ts';
import { isDenial, isRefusal } from './refusals.ts';
import { type Copy, isTrusted, SessionCopies } from './session-copies.ts';
import { SessionKeys } from './session-keys.ts';

export interface SessionOptions {
  /** How long a session lives after it was last set or touched. Default: 1 day. */
  ttl?: Duration;
  /**
   * The memory for sessions that continue while Redis is unavailable, and as much again for pending changes. Default:
   * 16 MiB.
   */
  memoryBytes?: number;
  /**
   * While Redis is away, a session is accepted from memory for this long after Redis last confirmed it to this process.
   * After that, `get` fails. So a logout at another process holds here after this time at the latest. With 0, every
   * call fails while Redis is away. Default: 30 seconds.
   */
  trustMemory?: Duration;
  /** How often this process asks Redis for logouts at other processes. Default: 250 ms. */
  every?: Duration;
  /** Begins the names of its keys. Default: `session`. */
  name?: string;
  codec?: Codec;
}

/** Until Redis has a logout, other processes accept the session, and so would this one after a restart. */
const logoutPolicy: Policy = () => 'fail-and-wait';

export const createSessions = <T = unknown>(redis: Redis, options: SessionOptions = {}): Sessions<T> =>
  new Sessions(redis, options);

/** While Redis is away, this process uses the sessions that it knows. Redis gets their changes when it is back. */
export class Sessions<T> {
  readonly #connection: Connection;
  readonly #prefix: string;
  readonly #trustMs: number;
  readonly #ttl: number;
  readonly #codec: Codec;
  readonly #keys: SessionKeys;
  readonly #logouts: Logouts;
  readonly #copies: SessionCopies;
  readonly #outbox: Outbox;
  /** The objects that `get` has returned, with their keys. */
  readonly #returned = new WeakMap<object, string>();

  readonly #changePolicy: Policy = (error) => (this.#canWait(error) ? 'wait' : 'fail');
  /** Each request touches its session. That Redis takes no writes is no reason to fail all who are logged in. */
  readonly #touchPolicy: Policy = (error) =>
    isRefusal(error) && !isDenial(error) ? 'wait' : this.#changePolicy(error);

  constructor(
    redis: Redis,
    {
      ttl = '1d',
      memoryBytes = 16 * 2 ** 20,
      every = '250ms',
      name = 'session',
      codec = json,
      trustMemory = '30s',
    }: SessionOptions,
  ) {
    const connection = connectionOf(redis);
    this.#connection = connection;
    this.#trustMs = milliseconds(trustMemory, 0);
    this.#prefix = prefixOf(redis, name);
    this.#ttl = milliseconds(ttl);
    this.#codec = codec;
    this.#keys = new SessionKeys(connection);
    this.#logouts = new Logouts(connection, `${this.#prefix}logouts`);
    this.#copies = new SessionCopies(this.#keys, this.#logouts, memoryBytes, milliseconds(every), this.#trustMs);
    this.#outbox = new Outbox(connection, memoryBytes);
  }

  /** Null if there is no such session, or if it has expired. */
  async get(id: string): Promise<T | null> {
    const key = this.#key(id);
    let text: string | null;
    try {
      text = await this.#read(key);
    } catch (error) {
      if (!(error instanceof RedisUnavailable) || isDenial(error)) throw error;
      const copy = this.#copies.get(key);
      text = copy?.text ?? null;
      // Null would say that the session has ended, and the application would replace the user's cookie.
      if (copy ? text !== null && !isTrusted(copy) : this.#trustMs === 0) throw error;
      if (copy && text !== null) copy.wasRead = true;
    }
    const session = text === null ? null : (this.#codec.decode(text) as T);
    if (typeof session === 'object' && session !== null) this.#returned.set(session, key);
    return session;
  }

  /** Creates a session. If `get` has returned this session, it only changes it, as `update` does. */
  async set(id: string, session: T, ttl: Duration = this.#ttl): Promise<void> {
    const key = this.#key(id);
    const isChange = this.#copies.get(key)?.wasRead === true || this.#returned.get(session as object) === key;
    await this.#write(key, this.#encode(session), Date.now() + milliseconds(ttl), isChange);
  }

  /** Changes a session, and never creates one. Returns false if it is known to have ended. */
  async update(id: string, session: T, ttl: Duration = this.#ttl): Promise<boolean> {
    return this.#write(this.#key(id), this.#encode(session), Date.now() + milliseconds(ttl), true);
  }

  /** The session lives on from now. */
  async touch(id: string, ttl: Duration = this.#ttl): Promise<void> {
    const key = this.#key(id);
    const until = Date.now() + milliseconds(ttl);
    const waiting = this.#outbox.get(key);
    if (waiting === null) return;
    if (waiting !== undefined) return void (await this.#write(key, waiting, until, true, this.#touchPolicy));
    const copy = this.#copies.get(key);
    if (copy) copy.until = until;
    const touch = this.#keys.toucher(key, until);
    await this.#outbox.write(`${key}:touch`, null, this.#touchPolicy, async () => {
      if ((await touch()) && copy) copy.storedUntil = until;
    });
  }

  /** Fails unless Redis has stored the logout. This process then refuses the session anyway, and tries again. */
  async destroy(id: string): Promise<void> {
    const key = this.#key(id);
    this.#copies.set(key, {
      text: null,
      until: Date.now() + this.#ttl,
      storedUntil: 0,
      trustedUntil: 0,
      wasRead: false,
    });
    const end = this.#keys.ender(key);
    await this.#outbox.write(key, null, logoutPolicy, async () => {
      await end();
      await this.#logouts.announce(key);
    });
  }

  async #read(key: string): Promise<string | null> {
    await this.#outbox.flush(key).catch(async (error) => {
      // A server that refuses writes still knows whether this session has ended.
      const waiting = this.#outbox.get(key);
      if (typeof waiting !== 'string') return;
      if (isRefusal(error)) await this.#checkWaiting(key);
      throw error;
    });
    // A logout of this process counts, whatever keeps it from Redis.
    if (this.#outbox.get(key) === null) return null;
    const before = this.#copies.get(key);
    const trustedUntil = performance.now() + this.#trustMs;
    const stored = await this.#keys.read(key);
    if (this.#hasEndedSince(key, before)) return null;
    if (stored) this.#copies.set(key, { ...stored, storedUntil: stored.until, trustedUntil, wasRead: true });
    else if (before && before === this.#copies.get(key))
      this.#copies.set(key, { ...before, text: null, wasRead: false });
    return stored?.text ?? null;
  }

  /** Ends the copy of a session whose change waits, if another process has ended that session. */
  async #checkWaiting(key: string): Promise<void> {
    const copy = this.#copies.get(key);
    const isStored = Date.now() < (copy?.storedUntil ?? 0);
    const askedAt = performance.now();
    if (isStored ? (await this.#keys.read(key)) === null : await this.#keys.hasEnded(key)) this.#copies.end(key);
    else if (copy) this.#copies.renewTrust(copy, askedAt);
  }

  /** Returns false if the session has ended. */
  async #write(
    key: string,
    text: string,
    until: number,
    isChange: boolean,
    policy = this.#changePolicy,
  ): Promise<boolean> {
    const before = this.#copies.get(key);
    if (before?.text === null || this.#outbox.get(key) === null) return !isChange && this.#reuse(key, text, until);
    const storedUntil = before?.storedUntil ?? (isChange ? until : 0);
    // A change that only waits confirms nothing.
    const trustedUntil = performance.now() + this.#trustMs;
    const copy: Copy = { text, until, storedUntil, trustedUntil: before?.trustedUntil ?? trustedUntil, wasRead: false };
    const store = this.#keys.writer(key, text, until);
    // An earlier touch that still waits would replace this TTL.
    this.#outbox.remove(`${key}:touch`);
    let attempts = 0;
    let isStored: boolean | undefined;
    await this.#outbox.write(key, text, policy, async () => {
      attempts += 1;
      if (this.#hasEndedSince(key, before)) return;
      // A session that Redis should still have, but hasn't, has ended: also if Redis has lost all record of that.
      let isWritten = await store(Date.now() < storedUntil ? 'if-exists' : 'unless-ended');
      // Only a login that hasn't waited is surely later than the logout.
      if (!isWritten && !isChange && attempts === 1 && !this.#hasEndedSince(key, before))
        isWritten = await store('always');
      isStored = isWritten;
      if (isStored) Object.assign(copy, { storedUntil: until, trustedUntil });
      else this.#copies.end(key);
    });
    if (isStored === false || this.#hasEndedSince(key, before)) return false;
    copy.wasRead = this.#copies.get(key)?.wasRead ?? false;
    // Without a copy or an answer, nothing says that the session of a change still exists.
    if (isStored || before || !isChange) this.#copies.set(key, copy);
    return true;
  }

  /** A new login with the ID of a session that has ended. It never waits: it could be a late change. */
  async #reuse(key: string, text: string, until: number): Promise<boolean> {
    const before = this.#copies.get(key);
    const trustedUntil = performance.now() + this.#trustMs;
    try {
      await this.#outbox.flush(key);
      await this.#keys.writer(key, text, until)('always');
    } catch (error) {
      // It isn't retried, so only this error shows the application that it may be stored.
      if (!this.#canWait(error) || error.mayHaveRun) throw error;
      return false;
    }
    if (this.#hasEndedSince(key, before)) return false;
    this.#copies.set(key, { text, until, storedUntil: until, trustedUntil, wasRead: false });
    return true;
  }

  #canWait(error: unknown): error is RedisUnavailable {
    return this.#trustMs > 0 && this.#connection.isOutage(error);
  }

  #hasEndedSince(key: string, before: Copy | undefined): boolean {
    const now = this.#copies.get(key);
    return now !== before && now?.text === null;
  }

  #encode(session: T): string {
    const text = this.#codec.encode(session);
    if (text === undefined) throw new TypeError('A session must not be undefined.');
    return text;
  }

  #key(id: string): string {
    return this.#prefix + tagged(id);
  }
}
