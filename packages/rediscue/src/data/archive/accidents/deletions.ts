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
/** Names of one group that are remembered. */
const maxNames = 1_000_000;
/** Names may have no order at all: others then share one group. */
const maxGroups = 1000;

/** Finds bursts of deletions among those that belong to every day, and holds only those that still go on. */
export class Deletions {
  readonly #groups = new Map<string, PlacedAccident & { names: Set<string> }>();
  readonly #onBurst: (burst: PlacedAccident) => void;
  readonly #isEach: boolean;
  #checkedAt = 0;
  #repeats = 0;

  /** `isEach`: single deletions count too. A key that is deleted again then begins a new group: it had a new value. */
  constructor(onBurst: (burst: PlacedAccident) => void, isEach = false) {
    this.#onBurst = onBurst;
    this.#isEach = isEach;
  }

  add({ at, occurrence, database, keys, count, position, amongCounts }: Deletion): void {
    if (at - this.#checkedAt > maxGapMs) this.#endBefore(at - maxGapMs);
    if (at - this.#checkedAt > maxGapMs) this.#checkedAt = at;
    const own = patternOf(keys);
    const pattern = this.#groups.size < maxGroups || this.#groups.has(`${database} ${own}`) ? own : '*';
    const name = `${database} ${pattern}`;
    const names = this.#isEach ? keys.map((key) => key.toString('latin1')) : [];
    if (this.#repeats < maxRepeats && names.some((each) => this.#groups.get(name)?.names.has(each))) {
      this.#repeats += 1;
      this.#end(name);
    }
    const group = this.#groups.get(name);
    if (group === undefined)
      this.#groups.set(name, {
        accident: {
          ...{ kind: 'deleted', at, until: at, database, pattern, commands: 1, named: count, position },
          ...{ occurrence, keysBefore: null, keysAfter: null },
        },
        ...{ first: amongCounts, last: amongCounts, names: new Set(names) },
      });
    else {
      const { accident } = group;
      accident.until = at;
      accident.commands += 1;
      accident.named = (accident.named ?? 0) + count;
      group.last = amongCounts;
      if (group.names.size < maxNames) for (const each of names) group.names.add(each);
    }
  }

  end(): void {
    this.#endBefore(Number.POSITIVE_INFINITY);
    this.#checkedAt = 0;
  }

  #endBefore(at: number): void {
    for (const [name, { accident }] of this.#groups) if (accident.until < at) this.#end(name);
  }

  #end(name: string): void {
    const group = this.#groups.get(name);
    this.#groups.delete(name);
    if (group === undefined) return;
    const { names: _, ...burst } = group;
    if (this.#isEach || (burst.accident.named ?? 0) >= minKeys) this.#onBurst(burst);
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
