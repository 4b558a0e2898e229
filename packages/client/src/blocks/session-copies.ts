import type { Logouts } from './logouts.ts';
import { bytesOf, Memory } from './memory.ts';
import { maxTimerMs } from './options.ts';
import type { SessionKeys } from './session-keys.ts';

export interface Copy {
  /** Null if the session has ended. */
  readonly text: string | null;
  until: number;
  /** Until then Redis has the session, unless it has ended. 0 if Redis has never had it. */
  storedUntil: number;
  /** Until then, by `performance.now()`, the application may get it while Redis is away. */
  readonly trustedUntil: number;
  /** The application has got it from `get`, and hasn't heard since that it has ended. */
  wasRead: boolean;
}

/** One in this many checks for logouts also compares the copies with Redis. */
const checksPerComparison = 4;

/** The sessions that this process can use while Redis is away. While Redis works, it finds those that have ended. */
export class SessionCopies {
  readonly #keys: SessionKeys;
  readonly #logouts: Logouts;
  readonly #memory: Memory<Copy>;
  readonly #every: number;
  /** The keys that this round of comparisons has yet to reach. */
  #uncompared: string[] = [];
  #checks = 0;
  #isWatching = false;

  constructor(keys: SessionKeys, logouts: Logouts, maxBytes: number, every: number) {
    this.#keys = keys;
    this.#logouts = logouts;
    this.#memory = new Memory(maxBytes);
    this.#every = Math.min(every, maxTimerMs);
  }

  get(key: string): Copy | undefined {
    const copy = this.#memory.get(key);
    return copy && Date.now() < copy.until ? copy : undefined;
  }

  set(key: string, copy: Copy): void {
    this.#memory.set(key, copy, bytesOf(key, copy.text ?? ''));
    if (this.#isWatching || !isLive(copy)) return;
    this.#isWatching = true;
    SessionCopies.#checkLater(new WeakRef(this), this.#every);
  }

  end(key: string): void {
    const copy = this.#memory.peek(key);
    if (copy && copy.text !== null) this.set(key, { ...copy, text: null });
  }

  /** The timer must not keep sessions alive that the application no longer uses. */
  static #checkLater(reference: WeakRef<SessionCopies>, ms: number): void {
    setTimeout(async () => {
      const copies = reference.deref();
      if (!copies) return;
      // While Redis is away, there is nothing to learn.
      await copies.#readLogouts().catch(() => undefined);
      copies.#checks += 1;
      if (copies.#checks % checksPerComparison === 0) {
        if (copies.#uncompared.length === 0) copies.#uncompared = copies.#liveKeys();
        copies.#isWatching = copies.#uncompared.length > 0;
        if (!copies.#isWatching) return;
        await copies.#compare().catch(() => undefined);
      }
      SessionCopies.#checkLater(reference, ms);
    }, ms).unref();
  }

  #liveKeys(): string[] {
    return this.#memory.keys().filter((key) => isLive(this.#memory.peek(key)));
  }

  async #readLogouts(): Promise<void> {
    // The ID may have a new session by now. If Redis can't say so any more, the logout counts.
    for await (const ended of this.#logouts.read()) await this.#endIfMissing(ended, true);
  }

  /** Finds what the stream doesn't have: logouts by older versions of this library, and keys deleted in other ways. */
  async #compare(): Promise<void> {
    // The sessions that were used last come first.
    const step = this.#uncompared.splice(-this.#keys.stepSize);
    await this.#endIfMissing(step, false);
  }

  async #endIfMissing(keys: readonly string[], withUnanswered: boolean): Promise<void> {
    const asked = new Map(keys.map((key) => [key, this.#memory.peek(key)] as const).filter(([, one]) => isStored(one)));
    if (asked.size === 0) return;
    for (const key of await this.#keys.missing([...asked.keys()], withUnanswered)) {
      const copy = this.#memory.peek(key);
      // Redis may have confirmed a newer copy meanwhile.
      if (copy === asked.get(key) && isStored(copy)) this.end(key);
    }
  }
}

export const isTrusted = (copy: Copy): boolean => performance.now() < copy.trustedUntil;

/** Only such a copy can authenticate a request, so only these are watched. */
const isLive = (copy?: Copy): boolean =>
  copy !== undefined && copy.text !== null && Date.now() < copy.until && isTrusted(copy);

const isStored = (copy?: Copy): boolean => isLive(copy) && Date.now() < (copy?.storedUntil ?? 0);
