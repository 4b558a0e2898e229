import { randomUUID } from 'node:crypto';
import { tagged } from './names.ts';
import { Outbox, type Policy } from './outbox.ts';
import { type Connection, connectionOf, prefixOf, type Redis } from './redis.ts';
import { isDenial } from './refusals.ts';
import { deleteAll } from './scan.ts';

export interface Entry {
  readonly text: string;
  /** By the clock of the process that has stored it. */
  readonly freshUntil: number;
  /** Its tags, each with the version that it had before the value was loaded. */
  readonly tags: readonly (readonly [name: string, version: string])[];
}

/** A process that hasn't renewed its lock for this long has crashed or is frozen. */
const silentMs = 3000;
export const renewalMs = 500;

/**
 * A token ends with the TTL of its lock, so what is left of the TTL shows when the lock was last renewed. Older
 * versions of this library don't renew. The client may send the script twice, which then finds its own lock.
 */
const lock = `
local owner = redis.call('GET', KEYS[1])
if owner and owner ~= ARGV[1] then
  local left, ttl = redis.call('PTTL', KEYS[1]), tonumber(string.match(owner, ':(%d+)$') or 0)
  if left >= 0 and ttl - left < ${silentMs} then return 0 end
end
redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
return 1`;

const renew = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('PEXPIRE', KEYS[1], ARGV[2]) or 0`;

/** The right to load one value. */
export interface LoadLock {
  readonly key: string;
  readonly token: string;
  readonly ttl: number;
}

export const loadLock = (key: string, ttl: number): LoadLock => ({ key, token: `${randomUUID()}:${ttl}`, ttl });

/** Only the process with the lock stores, and a deletion removes the lock: a value that was loaded before is lost. */
const storeAndUnlock = `
if redis.call('GET', KEYS[2]) ~= ARGV[1] then return 0 end
redis.call('DEL', KEYS[2])
if ARGV[2] ~= '' then redis.call('SET', KEYS[1], ARGV[2], 'PX', ARGV[3]) end
return 1`;

/**
 * A tag lives as long as the values that have it. When it is gone, they no longer count, so a version must be created
 * only once. Returns a new version, or a list with the existing one.
 */
const versionOfTag = `
local isNew = redis.call('SET', KEYS[1], ARGV[1], 'NX')
if redis.call('PTTL', KEYS[1]) < tonumber(ARGV[2]) then redis.call('PEXPIRE', KEYS[1], ARGV[2]) end
return isNew and ARGV[1] or {redis.call('GET', KEYS[1])}`;

/** A cache's keys in Redis. All methods but the deletions fail while Redis is unavailable. */
export class CacheKeys {
  readonly #redis: Redis;
  readonly #connection: Connection;
  readonly #prefix: string;
  readonly #outbox: Outbox;
  /** A deletion that waits keeps the cache from reading Redis. Without the right for it, that would never end. */
  readonly #policy: Policy = (error) => {
    if (isDenial(error)) return 'fail';
    return this.#connection.isOutage(error) ? 'wait' : 'fail-and-wait';
  };

  constructor(redis: Redis, name: string) {
    this.#redis = redis;
    this.#connection = connectionOf(redis);
    this.#outbox = new Outbox(this.#connection, 2 ** 20);
    this.#prefix = prefixOf(redis, name);
  }

  async read(key: string): Promise<Entry | null> {
    const entry = entryFrom(await this.#get(this.#value(key)));
    if (entry === null) return null;
    const versions = await Promise.all(entry.tags.map(([tag]) => this.#get(this.#tag(tag))));
    return entry.tags.every(([, version], index) => String(versions[index]) === version) ? entry : null;
  }

  async #get(key: string): Promise<unknown> {
    await this.#outbox.flush(key);
    return this.#connection.send(['GET', key]);
  }

  /** Whether this process may load the value now. */
  async lock({ key, token, ttl }: LoadLock): Promise<boolean> {
    return Number(await this.#connection.script(lock, [this.#lock(key)], [token, ttl])) === 1;
  }

  async renew({ key, token, ttl }: LoadLock): Promise<void> {
    await this.#connection.script(renew, [this.#lock(key)], [token, ttl]);
  }

  /** Without an entry, it only gives the lock back. */
  async unlock({ key, token }: LoadLock, entry: Entry | null, stale: number): Promise<void> {
    const text = entry ? textFrom(entry) : '';
    const ttl = entry ? Math.max(1, Math.ceil(entry.freshUntil - Date.now() + stale)) : 0;
    await this.#connection.script(storeAndUnlock, [this.#value(key), this.#lock(key)], [token, text, ttl]);
  }

  tagVersions(tags: readonly string[], ms: number): Promise<Entry['tags']> {
    return Promise.all(
      tags.map(async (tag) => {
        const key = this.#tag(tag);
        const [version] = [await this.#connection.once(key)(versionOfTag, [key], [randomUUID(), ms])].flat();
        return [tag, String(version)] as const;
      }),
    );
  }

  delete(key: string): Promise<void> {
    return this.#delete(this.#value(key), this.#lock(key));
  }

  deleteTag(tag: string): Promise<void> {
    return this.#delete(this.#tag(tag));
  }

  deletePrefix(prefix: string): Promise<void> {
    // The empty key has a name of its own, with which no other begins.
    const begin = prefix === '' ? `${this.#prefix}{` : this.#value(prefix).slice(0, -1);
    return this.#outbox.write(`${begin}*`, null, this.#policy, () => deleteAll(this.#redis, begin));
  }

  #delete(...keys: [string, ...string[]]): Promise<void> {
    return this.#outbox.write(keys[0], null, this.#policy, () => this.#connection.send(['DEL', ...keys]));
  }

  #value(key: string): string {
    return this.#prefix + tagged(key);
  }
  #lock(key: string): string {
    return `${this.#value(key)}:load`;
  }
  #tag(tag: string): string {
    return `${this.#prefix}tag:${tagged(tag)}`;
  }
}

const textFrom = ({ freshUntil, tags, text }: Entry): string => `${JSON.stringify([freshUntil, tags])}\n${text}`;

function entryFrom(stored: unknown): Entry | null {
  const [, head = '', text = ''] = /^([^\n]*)\n(.*)$/s.exec(String(stored)) ?? [];
  try {
    const [freshUntil, tags] = JSON.parse(head) as [number, Entry['tags']];
    return { freshUntil, tags, text };
  } catch {
    // The key is missing, or another program has stored something else.
    return null;
  }
}
