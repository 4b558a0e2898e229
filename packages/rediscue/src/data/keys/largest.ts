import type { KeyFacts } from './key-facts.ts';

/** One of the biggest keys. */
export interface LargeKey {
  db: number;
  /** Longer names are cut. */
  name: Buffer;
  isCut: boolean;
  type: string;
  encoding: string | null;
  bytes: number;
  elements: number | null;
  expiresAt: number | null;
}

const maxNameLength = 1024;

/** A copy that stays valid after the next key. */
export function toLargeKey(key: KeyFacts): LargeKey {
  const { db, keyBuffer, keyStart, keyEnd, type, encoding, memoryBytes: bytes, elements, expiresAt } = key;
  const name = Buffer.from(keyBuffer.subarray(keyStart, Math.min(keyEnd, keyStart + maxNameLength)));
  return { db, name, isCut: keyEnd - keyStart > maxNameLength, type, encoding, bytes, elements, expiresAt };
}

export const biggerOf = (one: LargeKey | null, other: LargeKey | null): LargeKey | null =>
  (other?.bytes ?? -1) > (one?.bytes ?? -1) ? other : one;

/** The few keys with the greatest measure, the greatest first. */
export class Largest {
  readonly keys: LargeKey[] = [];
  readonly #measures: number[] = [];
  readonly #most: number;
  #least = 0;

  constructor(most: number) {
    this.#most = most;
  }

  offer(key: KeyFacts, measure: number): void {
    if (measure <= this.#least) return;
    let at = this.#measures.length;
    while (at > 0 && (this.#measures[at - 1] as number) < measure) at--;
    this.#measures.splice(at, 0, measure);
    this.keys.splice(at, 0, toLargeKey(key));
    if (this.keys.length <= this.#most) return;
    this.keys.pop();
    this.#measures.pop();
    this.#least = this.#measures.at(-1) as number;
  }
}
