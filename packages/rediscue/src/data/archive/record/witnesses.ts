import type { Command, Connection, Reply } from '../../../redis/index.ts';

const answerMs = 1000;
/** A server that rejects the login logs each attempt. */
const retry = { firstMs: 500, maxMs: 15_000 };

interface Witness {
  connection: Connection | null;
  opening: Promise<void> | null;
  retryAt: number;
  retryMs: number;
}

/** Servers that are asked again and again, each through a connection that stays open. */
export class Witnesses implements Disposable {
  readonly #all = new Map<string, Witness>();

  /**
   * Null if it doesn't answer soon. A connection that has failed before is opened in the background, so that a server
   * that hangs doesn't hold up every round. `isUrgent` waits for it.
   */
  async ask(
    name: string,
    open: () => Promise<Connection | null>,
    commands: readonly Command[],
    { isUrgent, signal }: { isUrgent: boolean; signal: AbortSignal },
  ): Promise<Reply[] | null> {
    const isNew = !this.#all.has(name);
    const witness = this.#all.getOrInsert(name, {
      connection: null,
      opening: null,
      retryAt: 0,
      retryMs: retry.firstMs,
    });
    // A failover disconnects the clients of the new primary, which is no reason to wait.
    const wasCut = witness.connection?.lost;
    if (wasCut) witness.connection = null;
    if (witness.connection === null && (isUrgent || performance.now() >= witness.retryAt))
      witness.opening ??= this.#open(name, witness, open);
    if (isNew || wasCut || isUrgent) await witness.opening;
    const { connection } = witness;
    try {
      return (await connection?.pipeline(commands, { timeoutMs: answerMs, signal })) ?? null;
    } catch {
      if (witness.connection === connection) witness.connection = null;
      connection?.close();
      return null;
    }
  }

  async #open(name: string, witness: Witness, open: () => Promise<Connection | null>): Promise<void> {
    witness.connection = await open().catch(() => null);
    witness.opening = null;
    witness.retryAt = witness.connection === null ? performance.now() + witness.retryMs : 0;
    witness.retryMs = witness.connection === null ? Math.min(2 * witness.retryMs, retry.maxMs) : retry.firstMs;
    if (this.#all.get(name) !== witness) witness.connection?.close();
  }

  forget(name: string): void {
    this.#all.get(name)?.connection?.close();
    this.#all.delete(name);
  }

  [Symbol.dispose](): void {
    for (const name of this.#all.keys()) this.forget(name);
  }
}
