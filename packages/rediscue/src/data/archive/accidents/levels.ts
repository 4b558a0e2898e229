import type { KeyCount } from '../format/key-counts.ts';
import type { Accident } from './accident.ts';

/** Keys that are gone within this time are gone at once. */
const suddenMs = 10_000;
/** Caches and queues lose some all the time. */
const [leastShare, leastKeys] = [0.2, 100];
/** Those of six days. Of more, every second one is dropped. */
const maxCounts = 500_000;
/** A count holds until so large a part of the keys may have come or gone. */
const maxChangedShare = 0.05;

interface Count {
  keys: number;
  /** How many keys may have come or gone before it. */
  changed: number;
  /** How many counts came before it. */
  index: number;
}

/** A command's position relative to the key counts. */
export interface CommandPosition {
  /** How many keys there were just before it; null: not known. */
  before: number | null;
  /** As in the count behind it, with what the command changed. */
  changed: number;
  index: number;
  /** Is there when it has been read. */
  next: { count: Count | null };
}

/** An accident, with what was around its first and its last command. Both may be the same. */
export interface PlacedAccident {
  accident: Accident;
  first: CommandPosition;
  last: CommandPosition;
}

/** Either way: the clock may have been set back. */
const isApart = (one: number, other: number): boolean => Math.abs(other - one) > suddenMs;

const keysAt = (count: Count | null, changed: number): number | null =>
  count !== null && Math.abs(changed - count.changed) <= maxChangedShare * count.keys ? count.keys : null;

/** How many keys there were just after a command; null: not known. */
export const keysAfter = ({ next, changed }: CommandPosition): number | null => keysAt(next.count, changed);

/** Whether they removed enough keys in a short time, even at an uneven rate. Keys that expire all day don't. */
function explain(known: readonly PlacedAccident[], lost: number): boolean {
  let keys = 0;
  for (const { accident } of known)
    keys += accident.named ? accident.named / Math.max(1, (accident.until - accident.at) / suddenMs) : lost;
  return keys >= lost / 4;
}

/** How many keys a server had in the course of time. It gets commands and counts in the order of the stream. */
export class Levels {
  #counts: (KeyCount & Pick<Accident, 'occurrence'> & { index: number })[] = [];
  #last: Count | null = null;
  #next: CommandPosition['next'] = { count: null };
  #changed = 0;
  #index = 0;

  /** So many keys may have come or gone. */
  change(keys: number): void {
    this.#changed += keys;
  }

  /** The same, by a command whose surroundings are of interest. */
  pass(keys: number): CommandPosition {
    const before = keysAt(this.#last, this.#changed);
    this.change(keys);
    return { before, changed: this.#changed, index: this.#index, next: this.#next };
  }

  add(count: KeyCount & Pick<Accident, 'occurrence'>): void {
    this.#last = { keys: count.keys, changed: this.#changed, index: this.#index };
    this.#next.count = this.#last;
    this.#next = { count: null };
    this.#counts.push({ ...count, index: this.#index });
    this.#index += 1;
    if (this.#counts.length > maxCounts) this.#counts = this.#counts.filter((_, each) => each % 2 === 0);
  }

  /** Sudden losses that none of these explains. */
  drops(known: readonly PlacedAccident[]): Accident[] {
    const drops: Accident[] = [];
    let [top, previous] = [this.#counts[0], this.#counts[0]];
    for (const each of this.#counts) {
      if (top === undefined || isApart(top.at, each.at)) top = previous;
      previous = each;
      if (top === undefined || each.keys >= top.keys || isApart(top.at, each.at)) {
        top = each;
        continue;
      }
      const lost = top.keys - each.keys;
      if (lost < leastKeys || lost < leastShare * top.keys) continue;
      const { at, occurrence, index } = top;
      const latest = drops.at(-1);
      if (latest !== undefined && !isApart(latest.until, at))
        Object.assign(latest, { until: each.at, keysAfter: each.keys });
      else if (
        !explain(
          known.filter(({ first, last }) => first.index <= each.index && last.index > index),
          lost,
        )
      )
        drops.push({
          kind: 'drop',
          at,
          until: each.at,
          database: null,
          pattern: null,
          commands: 0,
          named: null,
          occurrence,
          position: null,
          keysBefore: top.keys,
          keysAfter: each.keys,
        });
      top = each;
    }
    return drops;
  }
}
