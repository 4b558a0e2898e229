import { RedisUnavailable } from '../breaker/unavailable.ts';
import type { Words } from '../clients/adapter.ts';
import type { Connection } from './redis.ts';

const kept = 10_000;
const keptMs = 86_400_000;
const stepSize = 1000;
/** Each refusal is an entry in the ACL log of the server. */
const refusedPauseMs = 600_000;

/** PEXPIRE comes first: a full server lets a script continue once it has written. */
const addWhenFull = `
redis.call('PEXPIRE', KEYS[1], ${keptMs})
redis.call('XADD', KEYS[1], 'MAXLEN', '~', ${kept}, '*', 'key', ARGV[1])
redis.call('PEXPIRE', KEYS[1], ${keptMs})`;

/**
 * The latest logouts of all processes, in a stream. Unlike a channel, it needs no connection and no right of its own,
 * and a process that was briefly disconnected misses nothing.
 */
export class Logouts {
  readonly #connection: Connection;
  readonly #key: string;
  #from = '-';
  #pausedUntil = 0;

  constructor(connection: Connection, key: string) {
    this.#connection = connection.optional();
    this.#key = key;
  }

  /** Never fails: the session has ended, and other processes also notice that without the stream, only later. */
  async announce(session: string): Promise<void> {
    await Promise.allSettled([
      this.#send(['XADD', this.#key, 'MAXLEN', '~', String(kept), '*', 'key', session]).catch((error) => {
        if (error.code === 'memory/full-noeviction')
          return this.#connection.script(addWhenFull, [this.#key], [session]);
      }),
      this.#send(['PEXPIRE', this.#key, String(keptMs)]),
    ]);
  }

  /** The keys of the sessions that have ended since the last call. */
  async *read(): AsyncGenerator<string[]> {
    for (;;) {
      const reply = await this.#send(['XRANGE', this.#key, this.#from, '+', 'COUNT', String(stepSize)]);
      const entries = (reply ?? []) as [id: unknown, fields: unknown[]][];
      if (entries.length > 0) this.#from = `(${entries.at(-1)?.[0]}`;
      yield entries.map(([, [, session]]) => String(session));
      if (entries.length < stepSize) return;
    }
  }

  /** Null if Redis refuses it to this user, or has no streams. */
  async #send(words: Words): Promise<unknown> {
    if (performance.now() < this.#pausedUntil) return null;
    try {
      return await this.#connection.send(words);
    } catch (error) {
      if (error instanceof RedisUnavailable && error.code !== 'auth/command-denied') throw error;
      if (this.#pausedUntil === 0)
        process.emitWarning(
          `Redis refused ${words[0]} on ${this.#key}, so processes learn of each other's logouts more slowly. ` +
            'Allow XADD, XRANGE and PEXPIRE on this key.',
          'RediscueWarning',
        );
      this.#pausedUntil = performance.now() + refusedPauseMs;
      return null;
    }
  }
}
