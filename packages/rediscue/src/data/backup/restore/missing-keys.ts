import { minuteMs } from '../../../common/time/duration.ts';
import { type KeyRecord, readSnapshot } from '../../../redis/rdb/index.ts';
import { RunningHash } from '../../../redis/rdb/running-hash.ts';
import { openRestored, type Restored } from './check-restored.ts';
import { readDumps } from './dumps.ts';

/** Expired keys may be gone before they are looked for. */
const soonMs = minuteMs;
const firstLength = 1024;

/** Names of keys, with 8 bytes for each. */
class Names {
  #hashes = new Float64Array(firstLength);
  #count = 0;
  readonly #hash = new RunningHash();

  add(key: KeyRecord): void {
    if (this.#count === this.#hashes.length) {
      const longer = new Float64Array(2 * this.#count);
      longer.set(this.#hashes);
      this.#hashes = longer;
    }
    this.#hashes[this.#count] = this.#hashOf(key);
    this.#count += 1;
  }

  /** No more are added after this. */
  sort(): void {
    this.#hashes = this.#hashes.subarray(0, this.#count).sort();
  }

  has(key: KeyRecord): boolean {
    const wanted = this.#hashOf(key);
    let [low, high] = [0, this.#count];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#hashes[middle] as number) < wanted) low = middle + 1;
      else high = middle;
    }
    return this.#hashes[low] === wanted;
  }

  /** 53 bits: all that a number holds exactly. */
  #hashOf({ db, keyBuffer, keyStart, keyEnd }: KeyRecord): number {
    const hash = this.#hash;
    hash.begin();
    hash.word(db);
    hash.bytes(keyBuffer, keyStart, keyEnd, true);
    hash.finish();
    return (hash.high & 0x1fffff) * 2 ** 32 + (hash.low >>> 0);
  }
}

/** How many keys of a backup the primaries don't have, apart from those that have expired or soon will. */
export async function countMissing({
  groups,
  target,
  readable,
  manifest,
  transfer,
  signal,
}: Restored): Promise<number> {
  const names = new Names();
  for (const group of groups) {
    using replica = (await openRestored(group, target, signal)).replica;
    await readSnapshot(replica.snapshot(), { onKey: (key) => names.add(key), signal });
  }
  names.sort();
  const aliveAt = Date.now() + soonMs;
  let missing = 0;
  const wants = (key: KeyRecord) => {
    const isDue = (key.expiresAt === null || key.expiresAt > aliveAt) && transfer.wayOf(key) !== 'none';
    if (isDue && !names.has(key)) missing += 1;
    return false;
  };
  await readDumps({ readable, manifest, signal }, { wants, onDump: () => undefined });
  return missing;
}
