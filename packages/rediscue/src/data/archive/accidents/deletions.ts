import type { Accident } from './accident.ts';
import type { CommandPosition, PlacedAccident } from './levels.ts';

/** One DEL or UNLINK. */
export interface Deletion {
  at: number;
  occurrence?: Accident['occurrence'];
  database: number | null;
  /** Keys, perhaps not all of them, and perhaps cut. */
  keys: readonly Buffer[];
  /** How many keys it names. */
  count: number;
  position: Accident['position'];
  amongCounts: CommandPosition;
}

/** Commands of one script are rarely further apart. */
const maxGapMs = 2000;
const minKeys = 10;
/** A lock may be deleted many times a second. From then on, such deletions share a group. */
const maxRepeats = 10_000;
/** Names may have no order at all: others then share one group. */
const maxGroups = 1000;

/** After so many seconds, the rate of deletions is their usual one. */
const usualSeconds = 10;
/** A second of a burst has so many times the usual keys, and so many more. */
const [burstFactor, burstKeys] = [5, 50];

const keysOf = ({ accident }: PlacedAccident): number => accident.named ?? 0;

/** Adds the later deletions to the earlier ones. */
function extend(earlier: PlacedAccident | null, later: PlacedAccident): PlacedAccident {
  if (earlier === null) return later;
  earlier.accident.until = later.accident.until;
  earlier.accident.commands += later.accident.commands;
  earlier.accident.named = keysOf(earlier) + keysOf(later);
  earlier.last = later.last;
  return earlier;
}

/** Deletions of one pattern without a pause. Expired keys may leave none all day, so a jump of the rate splits them. */
class Group {
  readonly names = new Set<string>();
  readonly #onPart: (part: PlacedAccident) => void;
  /** The current second, the one before it, and all earlier ones of this part. */
  #current: PlacedAccident;
  #previous: PlacedAccident | null = null;
  #earlier: PlacedAccident | null = null;
  #rate = { keys: 0, seconds: 0 };
  /** During a burst: the keys a second before it, and when there were last clearly more. */
  #burst: { usualKeys: number; until: number } | null = null;

  constructor(first: PlacedAccident, onPart: (part: PlacedAccident) => void) {
    this.#current = first;
    this.#onPart = onPart;
  }

  get until(): number {
    return this.#current.accident.until;
  }

  add(deletion: PlacedAccident): void {
    if (deletion.accident.at - this.#current.accident.at < 1000) extend(this.#current, deletion);
    else {
      this.#endSecond();
      this.#current = deletion;
    }
  }

  end(): void {
    this.#endSecond();
    this.#onPart(extend(this.#earlier, this.#current));
  }

  #endSecond(): void {
    const keys = keysOf(this.#current);
    if (this.#rate.seconds >= usualSeconds && keys > burstFactor * this.#rate.keys + burstKeys) {
      // Its first keys may be in the previous second.
      this.#endPart();
      this.#burst = { usualKeys: this.#rate.keys, until: this.until };
      this.#rate = { keys: 0, seconds: 0 };
    }
    if (this.#previous !== null) this.#earlier = extend(this.#earlier, this.#previous);
    const burst = this.#burst;
    if (burst !== null && keys > 2 * burst.usualKeys + minKeys) burst.until = this.until;
    else if (burst !== null && (this.#previous?.accident.until ?? 0) - burst.until > maxGapMs) {
      this.#endPart();
      this.#rate = { keys: burst.usualKeys, seconds: usualSeconds };
      this.#burst = null;
    }
    this.#previous = this.#current;
    this.#rate.seconds += 1;
    this.#rate.keys += (keys - this.#rate.keys) / Math.min(this.#rate.seconds, usualSeconds);
  }

  #endPart(): void {
    if (this.#earlier !== null) this.#onPart(this.#earlier);
    this.#earlier = null;
  }
}

/** Finds bursts of deletions among those that belong to every day, and holds only those that still go on. */
export class Deletions {
  readonly #groups = new Map<string, Group>();
  readonly #onBurst: (burst: PlacedAccident) => void;
  readonly #isEach: boolean;
  #checkedAt = 0;
  #repeats = 0;

  /** `isEach`: single deletions count too. A key that is deleted again then begins a new group: it had a new value. */
  constructor(onBurst: (burst: PlacedAccident) => void, isEach = false) {
    this.#onBurst = (burst) => {
      if (isEach || keysOf(burst) >= minKeys) onBurst(burst);
    };
    this.#isEach = isEach;
  }

  add({ at, occurrence, database, keys, count, position, amongCounts }: Deletion): void {
    if (at - this.#checkedAt > maxGapMs) this.#endBefore(at - maxGapMs);
    if (at - this.#checkedAt > maxGapMs) this.#checkedAt = at;
    const own = patternOf(keys);
    const pattern = this.#groups.size < maxGroups || this.#groups.has(`${database} ${own}`) ? own : '*';
    const name = `${database} ${pattern}`;
    const names = this.#isEach ? keys.map((key) => key.toString('latin1')) : [];
    const known = this.#groups.get(name)?.names;
    // A lock with the same prefix must not cut a burst into pieces.
    if (this.#repeats < maxRepeats && known && known.size < minKeys && names.some((each) => known.has(each))) {
      this.#repeats += 1;
      this.#end(name);
    }
    const deletion: PlacedAccident = {
      accident: {
        kind: 'deleted',
        at,
        until: at,
        database,
        pattern,
        commands: 1,
        named: count,
        position,
        occurrence,
        keysBefore: null,
        keysAfter: null,
      },
      first: amongCounts,
      last: amongCounts,
    };
    let group = this.#groups.get(name);
    if (group === undefined) {
      group = new Group(deletion, this.#onBurst);
      this.#groups.set(name, group);
    } else group.add(deletion);
    if (group.names.size < minKeys) for (const each of names) group.names.add(each);
  }

  end(): void {
    this.#endBefore(Number.POSITIVE_INFINITY);
    this.#checkedAt = 0;
  }

  #endBefore(at: number): void {
    for (const [name, { until }] of this.#groups) if (until < at) this.#end(name);
  }

  #end(name: string): void {
    this.#groups.get(name)?.end();
    this.#groups.delete(name);
  }
}

/** `user:17` and `user:18` are `user:*`; `job17` is `job*`. */
export function patternOf(keys: readonly Buffer[]): string {
  const patterns = new Set(keys.map((key) => formOf(key.toString('utf8'))));
  const [only = '*', ...others] = patterns;
  return others.length === 0 ? only : '*';
}

const maxPatternLength = 40;

function formOf(key: string): string {
  const separator = /[:/|]/.exec(key);
  const name = separator === null ? key.replace(/\d.*$/s, '') : key.slice(0, separator.index + 1);
  if (!/^[\x21-\x7e]+$/.test(name) || name.length > maxPatternLength) return '*';
  return name === key ? name : `${name}*`;
}
