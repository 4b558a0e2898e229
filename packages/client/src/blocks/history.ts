import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { RedisUnavailable } from '../breaker/unavailable.ts';
import { Journal } from './journal.ts';
import { bytesOf, Memory } from './memory.ts';
import { tagged } from './names.ts';
import { type Codec, type Duration, json, milliseconds } from './options.ts';
import { type Connection, connectionOf, prefixOf, type Redis } from './redis.ts';
import { isDenial } from './refusals.ts';

export interface HistoryOptions {
  /** How many messages of a conversation are kept. Default: 100. */
  limit?: number;
  /** How long a conversation is kept after its last message. Default: 30 days. */
  ttl?: Duration;
  /** A folder on a local disk, for messages that come while Redis is away. Without it, `append` fails then. */
  journal?: string;
  /** Default: 64 MiB. */
  journalBytes?: number;
  /** For conversations that are read while Redis is away. Default: 16 MiB. */
  memoryBytes?: number;
  /** Begins the names of its keys. Default: `history`. */
  name?: string;
  codec?: Codec;
}

export interface Conversation<T> {
  /** The last messages, oldest first. */
  readonly messages: T[];
  /** False while Redis is away, and until it has the whole journal: messages of other processes can be missing. */
  readonly isComplete: boolean;
}

/**
 * A message in Redis and in the journal. To write it twice changes nothing: its text begins with its time in
 * microseconds, which orders the messages, and an id. A text that has only the time clears what came before.
 */
type Entry = readonly [key: string, text: string, limit: number, ttl: number];

const isEntry = (entry: readonly unknown[]): entry is Entry =>
  typeof entry[0] === 'string' &&
  typeof entry[1] === 'string' &&
  /^\d{16}/.test(entry[1]) &&
  Number(entry[2]) > 0 &&
  Number(entry[3]) > 0;

/** How many messages of the journal are sent together. */
const stepSize = 100;
const patienceMs = 1000;

const timeLength = 16;
const idLength = 8;

const store = `
local text, limit, ttl = ARGV[1], ARGV[2], ARGV[3]
local at = string.sub(text, 1, ${timeLength})
if at <= (redis.call('GET', KEYS[2]) or '') then return end
if text == at then
  redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', at)
  redis.call('SET', KEYS[2], at, 'PX', ttl)
else
  redis.call('ZADD', KEYS[1], at, text)
  redis.call('ZREMRANGEBYRANK', KEYS[1], 0, -limit - 1)
  redis.call('PEXPIRE', KEYS[1], ttl)
end`;

/** A message that waits in a journal for less than this doesn't come back after its conversation was cleared. */
const clearedMs = 7 * 86_400_000;

let last = 0;
/** Each message of this process has a later time than the one before. */
function now(): string {
  last = Math.max(last + 1, Date.now() * 1000);
  return String(last);
}

export const createHistory = <T = unknown>(redis: Redis, options: HistoryOptions = {}): History<T> =>
  new History(redis, options);

/** The last messages of conversations. */
export class History<T> {
  readonly #connection: Connection;
  readonly #prefix: string;
  readonly #limit: number;
  readonly #ttl: number;
  readonly #codec: Codec;
  readonly #journal: Journal | null;
  readonly #memory: Memory<readonly string[]>;
  /** Ends when what an earlier process has left in the journal is in memory. */
  readonly #loaded: Promise<void>;
  #isBehind = false;
  #replaying: Promise<void> | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(
    redis: Redis,
    {
      limit = 100,
      ttl = '30d',
      journal,
      journalBytes = 64 * 2 ** 20,
      memoryBytes = 16 * 2 ** 20,
      name = 'history',
      codec = json,
    }: HistoryOptions,
  ) {
    if (!Number.isSafeInteger(limit) || limit < 1)
      throw new RangeError(`limit must be a number above 0, not ${limit}.`);
    this.#connection = connectionOf(redis);
    this.#prefix = prefixOf(redis, name);
    this.#limit = limit;
    this.#ttl = milliseconds(ttl);
    this.#codec = codec;
    this.#memory = new Memory(memoryBytes);
    this.#journal = journal === undefined ? null : new Journal(journal, journalBytes);
    this.#loaded = this.#load();
  }

  /** Says where the message is now. While Redis is away, that is the journal. */
  async append(conversation: string, message: T): Promise<'redis' | 'journal'> {
    const text = this.#codec.encode(message);
    if (text === undefined) throw new TypeError('A message must not be undefined.');
    const id = randomBytes(6).toString('base64url');
    return this.#write([this.#key(conversation), now() + id + text, this.#limit, this.#ttl]);
  }

  /** Deletes the messages up to now. */
  clear(conversation: string): Promise<'redis' | 'journal'> {
    return this.#write([this.#key(conversation), now(), this.#limit, Math.max(this.#ttl, clearedMs)]);
  }

  /** The last messages. While Redis is away, those that this process knows. */
  async read(conversation: string, count: number = this.#limit): Promise<Conversation<T>> {
    const key = this.#key(conversation);
    let isComplete = await this.#catchUp();
    let texts: readonly string[];
    try {
      const reply = (await this.#connection.send(['ZRANGE', key, String(-this.#limit), '-1'])) as unknown[];
      const waiting = isComplete ? [] : (this.#memory.get(key) ?? []);
      texts = [...new Set([...reply.map(String), ...waiting])].toSorted();
      this.#remember(key, texts);
    } catch (error) {
      if (!(error instanceof RedisUnavailable)) throw error;
      isComplete = false;
      texts = this.#memory.get(key) ?? [];
    }
    const messages = texts
      .slice(Math.max(0, texts.length - count))
      .map((text) => this.#codec.decode(text.slice(timeLength + idLength)) as T);
    return { messages, isComplete };
  }

  /** Sends what waits in the journal, which also happens by itself. Fails while Redis is away. */
  replay(): Promise<void> {
    this.#replaying ??= this.#replay().finally(() => {
      this.#replaying = undefined;
    });
    return this.#replaying;
  }

  async #write(entry: Entry): Promise<'redis' | 'journal'> {
    let where: 'redis' | 'journal' = 'redis';
    try {
      await this.#send(entry);
    } catch (error) {
      if (!this.#journal || !(error instanceof RedisUnavailable) || isDenial(error)) throw error;
      await this.#journal.append(entry).catch((failure) => {
        // The error of the journal would say that the message isn't stored.
        throw error.mayHaveRun ? error : failure;
      });
      this.#replayLater();
      where = 'journal';
    }
    this.#apply(entry);
    return where;
  }

  #send([key, text, limit, ttl]: Entry): Promise<unknown> {
    return this.#connection.script(store, [key, `${key}:cleared`], [text, limit, ttl]);
  }

  /** Whether Redis has all messages of this process. A long journal is no reason to keep a reader waiting. */
  async #catchUp(): Promise<boolean> {
    await this.#loaded;
    try {
      // Messages may go to the journal while it is replayed.
      while (this.#isBehind || this.#replaying)
        if (await Promise.race([this.replay(), sleep(patienceMs, true, { ref: false })])) return false;
      return true;
    } catch {
      return false;
    }
  }

  async #replay(): Promise<void> {
    this.#isBehind = false;
    try {
      // Otherwise each attempt would read the whole journal.
      await this.#connection.send(['PING']).catch((error) => {
        if (!isDenial(error)) throw error;
      });
      await this.#journal?.drain(async (entries) => {
        const refused: unknown[][] = [];
        for (let from = 0; from < entries.length; from += stepSize)
          await Promise.all(
            entries.slice(from, from + stepSize).map(async (entry) => {
              try {
                if (isEntry(entry)) await this.#send(entry);
                else refused.push(entry);
              } catch (error) {
                if (error instanceof RedisUnavailable) throw error;
                refused.push(entry);
              }
            }),
          );
        return refused;
      });
    } catch (error) {
      this.#replayLater();
      throw error;
    }
  }

  #replayLater(): void {
    this.#isBehind = true;
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.replay().catch(() => undefined);
    }, 500).unref();
  }

  /** Reads what an earlier process has left in the journal. */
  async #load(): Promise<void> {
    if (this.#journal === null) return;
    const { entries, error } = await this.#journal.read();
    for (const entry of entries) if (isEntry(entry)) this.#apply(entry);
    if (error) process.emitWarning(`A part of the journal can't be read: ${error.message}`, 'RediscueWarning');
    if (entries.length > 0 || error) this.#replayLater();
  }

  #apply([key, text]: Entry): void {
    const known = this.#memory.get(key) ?? [];
    const isClear = text.length === timeLength;
    this.#remember(key, isClear ? known.filter((one) => one.slice(0, timeLength) > text) : [...known, text].toSorted());
  }

  #remember(key: string, texts: readonly string[]): void {
    const latest = texts.slice(-this.#limit);
    this.#memory.set(key, latest, bytesOf(key, ...latest));
  }

  #key(conversation: string): string {
    return this.#prefix + tagged(conversation);
  }
}
