import type { KeyRecord } from './key-record.ts';

/** Two words for each place: 128 MiB at most. A larger snapshot is not searched any further. */
const maxPlaces = 1 << 24;

/**
 * Finds a key that a snapshot names twice, which no server loads. Keeps 64 bits of each name: two names of ten million
 * are taken for the same one in less than one of 100,000 snapshots.
 */
export class RepeatedKeys {
  #places = new Uint32Array(2 << 12);
  #count = 0;
  readonly #now = Date.now();
  /** The first key that came again: its name with at most 60 characters, and where its value begins. */
  found: { key: string; db: number; offset: number } | null = null;

  add({ keyBuffer, keyStart, keyEnd, db, valueOffset, expiresAt }: KeyRecord): void {
    if (this.found !== null || this.#count >= maxPlaces / 2) return;
    // A server passes over keys that have expired.
    if (expiresAt !== null && expiresAt < this.#now) return;
    // Unmixed, the database could cancel out the first byte.
    let one = Math.imul(0x811c9dc5 ^ db, 0x01000193);
    let other = Math.imul(0x9e3779b9 ^ db, 0x85ebca6b);
    for (let at = keyStart; at < keyEnd; at++) {
      const byte = keyBuffer[at] as number;
      one = Math.imul(one ^ byte, 0x01000193);
      other = Math.imul(other ^ byte, 0x85ebca6b);
      other ^= other >>> 13;
    }
    // Zero marks a free place.
    const low = one >>> 0 || 1;
    const high = other >>> 0;
    if (!insert(this.#places, low, high))
      this.found = {
        key: keyBuffer.toString('latin1', keyStart, Math.min(keyEnd, keyStart + 60)).replace(/[^\x20-\x7e]/g, '?'),
        db,
        offset: valueOffset,
      };
    this.#count++;
    if (this.#count * 4 > this.#places.length) this.#grow();
  }

  #grow(): void {
    const old = this.#places;
    this.#places = new Uint32Array(old.length * 2);
    for (let at = 0; at < old.length; at += 2)
      if (old[at] !== 0) insert(this.#places, old[at] as number, old[at + 1] as number);
  }
}

/** False: it is there already. */
function insert(places: Uint32Array, low: number, high: number): boolean {
  const mask = places.length / 2 - 1;
  let at = (low ^ (high >>> 7)) & mask;
  while (places[at * 2] !== 0) {
    if (places[at * 2] === low && places[at * 2 + 1] === high) return false;
    at = (at + 1) & mask;
  }
  places[at * 2] = low;
  places[at * 2 + 1] = high;
  return true;
}
