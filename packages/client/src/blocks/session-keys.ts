import { RedisUnavailable } from '../breaker/unavailable.ts';
import type { Words } from '../clients/adapter.ts';
import { type Connection, hasWritten } from './redis.ts';
import { isDenial } from './refusals.ts';

type Condition = 'if-exists' | 'unless-ended' | 'always';

/** How long Redis remembers a logout, for a login that still waits in another process. */
const endedMs = 86_400_000;

const store = `
if ARGV[3] == 'if-exists' then return redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2], 'XX') and 'stored' or 0 end
local hasEnded = redis.call('GET', KEYS[2])
if hasEnded and ARGV[3] == 'unless-ended' then return 0 end
redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
if hasEnded then redis.call('DEL', KEYS[2]) end
return 'stored'`;

const touch = `return redis.call('PEXPIRE', KEYS[1], ARGV[1]) == 1 and 'touched' or 0`;

/** DEL comes first: a full server lets a script continue once it has written. */
const end = `
redis.call('DEL', KEYS[1])
redis.call('SET', KEYS[2], '', 'PX', ${endedMs})
return 'ended'`;

/**
 * The keys of sessions in Redis. A write is a function that can be retried after a failure, and Redis applies it only
 * once. Everything fails while Redis is unavailable.
 */
export class SessionKeys {
  readonly #connection: Connection;
  /** Sessions also work without scripts and EXISTS. */
  readonly #optional: Connection;
  #canCount: boolean | undefined;

  constructor(connection: Connection) {
    this.#connection = connection;
    this.#optional = connection.optional();
  }

  async read(key: string): Promise<{ text: string; until: number } | null> {
    const askedAt = Date.now();
    const [text, ttl] = await Promise.all([this.#connection.send(['GET', key]), this.#connection.send(['PTTL', key])]);
    return text === null || Number(ttl) === -2 ? null : { text: String(text), until: askedAt + Number(ttl) };
  }

  /** Whether Redis remembers a logout. */
  async hasEnded(key: string): Promise<boolean> {
    return (await this.#connection.send(['GET', `${key}:ended`])) !== null;
  }

  /** Its function returns whether the condition was met. */
  writer(key: string, text: string, until: number): (condition: Condition) => Promise<boolean> {
    const runOnce = this.#optional.once(key);
    return (condition) =>
      runOnce(store, [key, `${key}:ended`], [text, left(until), condition])
        .catch(this.#instead(['SET', key, text, 'PX', left(until), ...(condition === 'if-exists' ? ['XX'] : [])]))
        .then(hasWritten);
  }

  /** Its function returns whether the session exists. */
  toucher(key: string, until: number): () => Promise<boolean> {
    const runOnce = this.#optional.once(key);
    return () =>
      runOnce(touch, [key], [left(until)])
        .catch(this.#instead(['PEXPIRE', key, left(until)]))
        .then((result) => Number(result) !== 0);
  }

  ender(key: string): () => Promise<unknown> {
    const runOnce = this.#optional.once(key);
    return () => runOnce(end, [key, `${key}:ended`], []).catch(this.#instead(['DEL', key]));
  }

  /** How many keys `checkExistence` should get at a time. */
  get stepSize(): number {
    this.#canCount ??= !this.#connection.isCluster;
    return this.#canCount ? 500 : 50;
  }

  /** Null for a key without an answer. Usually Redis has all, which one command shows, except in a cluster. */
  async checkExistence(keys: readonly string[]): Promise<[key: string, exists: boolean | null][]> {
    let hasCountFailed = false;
    if (this.#canCount && keys.length > 1) {
      const count = await this.#optional.send(['EXISTS', ...keys]).then(Number, () => null);
      if (count === keys.length) return keys.map((key) => [key, true]);
      hasCountFailed = count === null;
    }
    // One shard may be away while the others answer.
    const ttls = await Promise.all(keys.map((key) => this.#connection.send(['PTTL', key]).then(Number, () => null)));
    // Redis answers, so this user may not count, or there is a cluster behind a proxy.
    if (hasCountFailed && !ttls.includes(null)) this.#canCount = false;
    return keys.map((key, index) => [key, ttls[index] === null ? null : ttls[index] !== -2]);
  }

  /** For a user who may not run scripts. */
  #instead(words: Words): (error: unknown) => Promise<unknown> {
    return async (error) => {
      if (!(error instanceof RedisUnavailable) || error.mayHaveRun || !isDenial(error)) throw error;
      return this.#connection.send(words);
    };
  }
}

/** The rest of a TTL. Redis deletes at once a key that expired during an outage. */
const left = (until: number): string => String(Math.max(1, until - Date.now()));
