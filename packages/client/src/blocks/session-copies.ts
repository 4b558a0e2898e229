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
  trustedUntil: number;
  /** Its ID was logged out, and has a session again. That Redis has the key no longer confirms this copy. */
  isIdReused?: boolean;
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
  readonly #trustMs: number;
  /** The keys that this round of comparisons has yet to reach. */
  #uncompared: string[] = [];
  #checks = 0;
  #isWatching = false;

  constructor(keys: SessionKeys, logouts: Logouts, maxBytes: number, every: number, trustMs: number) {
    this.#keys = keys;
    this.#logouts = logouts;
    this.#memory = new Memory(maxBytes);
    this.#every = Math.min(every, maxTimerMs);
    this.#trustMs = trustMs;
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

  /** `askedAt`: when this process asked Redis, which still had the session. Any logout of it is later. */
  renewTrust(copy: Copy, askedAt: number): void {
    if (!copy.isIdReused) copy.trustedUntil = Math.max(copy.trustedUntil, askedAt + this.#trustMs);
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
    for await (const ended of this.#logouts.read()) await this.#checkCopies(ended, true);
  }

  /** Keeps idle sessions trusted, and finds what the stream doesn't have: keys that were deleted in other ways. */
  async #compare(): Promise<void> {
    // The sessions that were used last come first.
    const step = this.#uncompared.splice(-this.#keys.stepSize);
    await this.#checkCopies(step, false);
  }

  async #checkCopies(keys: readonly string[], wereLoggedOut: boolean): Promise<void> {
    const asked = new Map(keys.map((key) => [key, this.#memory.peek(key)] as const).filter(([, one]) => isStored(one)));
    if (asked.size === 0) return;
    const askedAt = performance.now();
    for (const [key, exists] of await this.#keys.checkExistence([...asked.keys()])) {
      const copy = this.#memory.peek(key);
      // Redis may have confirmed a newer copy meanwhile.
      if (!copy || copy !== asked.get(key) || !isStored(copy)) continue;
      if (exists && wereLoggedOut) copy.isIdReused = true;
      else if (exists) this.renewTrust(copy, askedAt);
      else if (exists === false || wereLoggedOut) this.end(key);
    }
  }
}

export const isTrusted = (copy: Copy): boolean => performance.now() < copy.trustedUntil;

/** Only such a copy can authenticate a request, so only these are watched. */
const isLive = (copy?: Copy): boolean =>
  copy !== undefined && copy.text !== null && Date.now() < copy.until && isTrusted(copy);

const isStored = (copy?: Copy): boolean => isLive(copy) && Date.now() < (copy?.storedUntil ?? 0);
