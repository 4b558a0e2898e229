/** An offset that a server gave for its own, the same in several answers. */
interface Answer {
  offset: number;
  /** When it was there for sure: Unix time in milliseconds, as below. */
  firstAt: number;
  /** The latest time at which the server had written nothing behind it. */
  lastAt: number;
}

/** As many as come in half an hour. Where the archive is held back for longer, times become coarser. */
const maxAnswers = 8192;
/** The server's answer and its stream come through two connections: neither is much later than the other. */
const promptMs = 50;

/** How far a server's stream was, and when: by its own word, and not by what was read of it. */
export class OffsetHistory {
  #answers: Answer[] = [];

  /** `askedAt` and `answeredAt`: between these times the server was there. */
  add(offset: number, askedAt: number, answeredAt: number): void {
    const last = this.#answers.at(-1);
    if (last?.offset === offset) last.lastAt = Math.max(last.lastAt, askedAt);
    else this.#answers.push({ offset, firstAt: answeredAt, lastAt: askedAt });
    if (this.#answers.length > maxAnswers) this.#answers = this.#answers.filter((_, index) => index % 2 === 0);
  }

  /** The latest answer; null before the first one. */
  get latest(): Readonly<Answer> | null {
    return this.#answers.at(-1) ?? null;
  }

  /** The latest time at which the server had written nothing behind an offset; 0 where none is known. */
  lastAt(offset: number): number {
    return this.#answers.findLast((answer) => answer.offset <= offset)?.lastAt ?? 0;
  }

  /**
   * When bytes of the stream came that were read at once: `since` where they were read as they came. What waited, here
   * or in the server, gets the time of the last answer before it.
   */
  *timed(from: number, until: number, since: number): Generator<{ offset: number; at: number }> {
    for (let begin = from; begin < until;) {
      const next = this.#answers.find((answer) => answer.offset > begin);
      const hasWaited = next !== undefined && next.firstAt < since - promptMs;
      const offset = Math.min(next?.offset ?? until, until);
      yield { offset, at: hasWaited ? this.lastAt(begin) : Math.max(since, this.lastAt(begin)) };
      begin = offset;
    }
  }

  /** Since when the server is known to have more than an offset; null where it has not. */
  moreSince(offset: number): number | null {
    return this.#answers.find((answer) => answer.offset > offset)?.firstAt ?? null;
  }

  /** Keeps what still counts when everything up to an offset is stored. */
  forget(offset: number): void {
    const last = this.#answers.findLastIndex((answer) => answer.offset <= offset);
    if (last > 0) this.#answers.splice(0, last);
  }
}
