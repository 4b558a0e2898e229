import { setTimeout as sleep } from 'node:timers/promises';

/** Unused allowance carries over for this long, because timers are late and disks stall. */
const creditMs = 200;

/** Keeps all transfers together below a rate. Reading more slowly slows down the server that sends. */
export class Pace {
  readonly #bytesPerMs: number;
  /** When all that has passed so far would have passed at that rate. */
  #due = 0;

  constructor(bytesPerSecond: number) {
    this.#bytesPerMs = bytesPerSecond / 1000;
  }

  /** Resolves when so many more bytes may have passed. */
  async pass(bytes: number, signal: AbortSignal): Promise<void> {
    const now = performance.now();
    this.#due = Math.max(this.#due, now - creditMs) + bytes / this.#bytesPerMs;
    if (this.#due > now) await sleep(this.#due - now, undefined, { signal });
  }
}
