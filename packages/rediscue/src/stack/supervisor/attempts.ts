import { write } from './journal.ts';

/** A repeated error is reported again after this time. */
const repeatAfterMs = 60_000;

/**
 * Carries out decisions. When a member disconnects, or the disk is full, it reports that and continues with the other
 * actions. The next check decides again.
 */
export class Attempts {
  readonly #journal: string;
  /** When each text was last reported. */
  readonly #reportedAt = new Map<string, number>();

  constructor(journal: string) {
    this.#journal = journal;
  }

  /** One after the other. True when anything was done. */
  async each<Action>(actions: readonly Action[], act: (action: Action) => Promise<void>): Promise<boolean> {
    let isDone = false;
    for (const action of actions) if (await this.one(() => act(action))) isDone = true;
    return isDone;
  }

  /** True when it was done. */
  async one(task: () => Promise<unknown>): Promise<boolean> {
    try {
      await task();
      return true;
    } catch (error) {
      this.#report(error instanceof Error ? error.message : String(error));
      return false;
    }
  }

  #report(text: string): void {
    const now = performance.now();
    for (const [reported, at] of this.#reportedAt) if (now - at > repeatAfterMs) this.#reportedAt.delete(reported);
    if (this.#reportedAt.has(text)) return;
    this.#reportedAt.set(text, now);
    write(this.#journal, { event: 'not-done', member: null, text });
  }
}
