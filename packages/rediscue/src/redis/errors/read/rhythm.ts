import { msBetween, type Position } from './relapse.ts';
import type { isoTime } from './time.ts';

/** Many logs count whole seconds. */
const slackMs = 1000;
/** An error that seems to come sooner may have no time of its own, but that of a line of the start. */
const leastMs = 500;

/** How long an app ran without an error, after each line that says that it has started or connected. */
export class Rhythm {
  #count = 0;
  #shortestMs = Number.POSITIVE_INFINITY;
  #longestMs = 0;
  /** The first and the last of such lines since the last error. */
  #first: Position | null;
  #last: Position | null;

  constructor(connected: Position | null) {
    this.#first = this.#last = connected;
  }

  connected(line: Position): void {
    this.#first ??= line;
    this.#last = line;
  }

  failed(error: Position): void {
    if (this.#first === null || this.#last === null) return;
    const ms = msBetween(this.#last, error) ?? 0;
    this.#count += 1;
    this.#shortestMs = Math.min(this.#shortestMs, ms);
    // A start may log several such lines. If they are further apart, an earlier connection has lasted.
    this.#longestMs = Math.max(this.#longestMs, ms, msBetween(this.#first, this.#last) ?? 0);
    this.#first = this.#last = null;
  }

  /** Null unless the error came equally long after every connection, up to the end of the log. */
  until(end: Position, iso: typeof isoTime): { dueAt: string | null } | null {
    if (this.#count < 2 || this.#shortestMs < leastMs || this.#longestMs - this.#shortestMs > slackMs) return null;
    if (this.#last === null) return { dueAt: null };
    const dueMs = this.#longestMs + slackMs;
    if ((msBetween(this.#last, end) ?? Number.POSITIVE_INFINITY) > dueMs) return null;
    return { dueAt: new Date(Date.parse(iso(this.#last.time) ?? '') + dueMs).toISOString() };
  }
}
