import type { Breaker } from '../breaker/breaker.ts';

/** The commands between two ticks of the timer share the time of the second one. */
interface Period {
  /** Null until the period is over. */
  endedAt: number | null;
  isDoubted: boolean;
}

/** A command that waits for its answer. */
export interface PendingCommand {
  readonly period: Period;
  /** Of the server that it was sent to. */
  readonly breaker: Breaker;
  isOver: boolean;
  next: PendingCommand | null;
  reject(error: Error): void;
}

interface Events {
  /** Time has passed since the last command. */
  tick(): void;
  /** An answer is missing for so long that the connection should be tested. */
  doubt(pending: PendingCommand): void;
  late(pending: PendingCommand, sentAt: number): void;
}

const maxTickMs = 25;

/**
 * The same limit for many commands, with one timer, and without reading the clock for each. Answers come in about the
 * order of the commands, so a list is enough: finished commands are dropped from its front.
 */
export class Deadlines {
  #period: Period = { endedAt: null, isDoubted: false };
  #oldest: PendingCommand | { isOver: true; next: null } = { isOver: true, next: null };
  #latest: Pick<PendingCommand, 'next'> = this.#oldest;
  #isTicking = false;
  readonly #limitMs: number;
  readonly #doubtMs: number;
  readonly #events: Events;

  constructor(limitMs: number, doubtMs: number, events: Events) {
    this.#limitMs = limitMs;
    this.#doubtMs = Math.min(doubtMs, limitMs / 2);
    this.#events = events;
  }

  add(breaker: Breaker, reject: PendingCommand['reject']): PendingCommand {
    const pending: PendingCommand = { period: this.#period, breaker, isOver: false, next: null, reject };
    // The oldest one is over only if all are.
    if (this.#oldest.isOver) this.#oldest = pending;
    else this.#latest.next = pending;
    this.#latest = pending;
    if (!this.#isTicking) this.#wait();
    return pending;
  }

  end(pending: PendingCommand): void {
    pending.isOver = true;
    while (this.#oldest.isOver && this.#oldest.next !== null) {
      const { next } = this.#oldest;
      // Otherwise, one command that the garbage collector keeps for long would keep all later ones.
      this.#oldest.next = null;
      this.#oldest = next;
    }
  }

  #wait(): void {
    this.#isTicking = true;
    // A process that was busy reads the answers that have arrived before it gives up.
    setTimeout(() => setImmediate(() => this.#check()), Math.min(maxTickMs, this.#limitMs / 20)).unref();
  }

  #check(): void {
    const now = performance.now();
    this.#period.endedAt = now;
    this.#period = { endedAt: null, isDoubted: false };
    this.#isTicking = false;
    this.#events.tick();
    for (let one = this.#oldest; !one.isOver; one = this.#oldest) {
      const { period } = one;
      const sentAt = period.endedAt ?? now;
      if (now - sentAt < this.#limitMs) {
        if (now - sentAt >= this.#doubtMs && !period.isDoubted) {
          period.isDoubted = true;
          this.#events.doubt(one);
        }
        this.#wait();
        return;
      }
      this.end(one);
      this.#events.late(one, sentAt);
    }
  }
}
