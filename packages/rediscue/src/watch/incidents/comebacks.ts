const lookBackMs = 3_600_000;
const calmMs = 600_000;
/** A fault that was over so often within the last hour is not believed to be over at once. */
const mostEnds = 2;

/** A server that crashes every minute is one incident, and not sixty messages: it is over when it has stayed away. */
export class Comebacks {
  readonly #ends = new Map<string, readonly number[]>();
  readonly #seenAt = new Map<string, number>();

  seen(key: string, at: number): void {
    this.#seenAt.set(key, at);
  }

  wasSeenBetween(key: string, from: number, until: number): boolean {
    const at = this.#seenAt.get(key);
    return at !== undefined && at >= from && at <= until;
  }

  /** Asked about a fault that is not seen now. */
  isOver(key: string, at: number): boolean {
    const ends = this.#endsOf(key, at);
    // The clock may have been set back.
    if (ends.length >= mostEnds && Math.abs(at - (this.#seenAt.get(key) ?? 0)) < calmMs) return false;
    this.#seenAt.delete(key);
    this.#ends.set(key, [...ends, at]);
    for (const other of this.#ends.keys()) if (this.#endsOf(other, at).length === 0) this.#ends.delete(other);
    return true;
  }

  #endsOf(key: string, at: number): readonly number[] {
    return (this.#ends.get(key) ?? []).filter((end) => Math.abs(at - end) < lookBackMs);
  }
}
