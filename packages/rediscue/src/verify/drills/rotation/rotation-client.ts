import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@redis/client';
import type { Credentials, Endpoint } from '../../../redis/target/index.ts';
import { drillErrors } from '../errors.ts';
import type { Setup } from '../stack/apps/client.ts';

const everyMs = 5;
const startMs = 20_000;
/** Our key expires after this time, even if we die. */
const expiry = { expiration: { type: 'EX', value: 60 } } as const;

/**
 * An app that writes all the time, and reads its password again whenever it connects. It tries a failed write again.
 */
export class RotationClient implements AsyncDisposable {
  writes = 0;
  /** Writes that failed twice. */
  failed = 0;
  /** The longest time between two acknowledged writes. */
  waitedMs = 0;
  readonly #client: ReturnType<typeof createClient>;
  readonly #key: string;
  #isOver = false;
  #work: Promise<void> = Promise.resolve();

  /** `at`: the primary, as an app connects to it. `login` is asked for each connection. */
  constructor({ host, port, path }: Endpoint, { tls, tag }: Setup, login: () => Promise<Credentials>) {
    this.#key = `rediscue:drill:${tag === '' ? '' : `{${tag}}:`}rotation:${process.pid}`;
    const credentials = async () => {
      const { username, password } = await login();
      return { username: username ?? 'default', ...(password !== null && { password }) };
    };
    const encrypted = { host, port, tls: true as const, ...tls };
    const plain = path === null ? { host, port } : { path };
    this.#client = createClient({
      socket: tls === null ? plain : encrypted,
      credentialsProvider: { type: 'async-credentials-provider', credentials },
    });
    this.#client.on('error', () => undefined);
  }

  /** Throws `drill/not-possible` if it can't write. */
  async start(signal: AbortSignal): Promise<void> {
    this.#client.connect().catch(() => undefined);
    this.#work = this.#write();
    const until = performance.now() + startMs;
    while (this.writes === 0) {
      if (performance.now() > until)
        throw drillErrors.notPossible({ why: "a test client can't write", instead: 'Find out why: rediscue diagnose' });
      await sleep(everyMs, undefined, { signal });
    }
  }

  /** Whether a write that begins now is acknowledged in time. */
  async writesAgain(withinMs: number, signal: AbortSignal): Promise<boolean> {
    const until = performance.now() + withinMs;
    // The first one may have begun earlier.
    const enough = this.writes + 2;
    while (this.writes < enough && performance.now() < until) await sleep(everyMs, undefined, { signal });
    return this.writes >= enough;
  }

  async #write(): Promise<void> {
    let last: number | null = null;
    const once = () => this.#client.set(this.#key, String(this.writes), expiry);
    while (!this.#isOver) {
      try {
        await once().catch(once);
        const now = performance.now();
        this.waitedMs = Math.max(this.waitedMs, now - (last ?? now));
        last = now;
        this.writes += 1;
      } catch {
        if (!this.#isOver) this.failed += 1;
      }
      await sleep(everyMs);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isOver = true;
    await Promise.race([this.#client.del(this.#key).catch(() => undefined), sleep(everyMs * 20)]);
    this.#client.destroy();
    await this.#work;
  }
}
