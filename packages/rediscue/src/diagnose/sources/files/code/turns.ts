import { unknown } from '../settings/index.ts';
import { partAt } from './choices.ts';
import type { Shape } from './shape.ts';
import type { Node, Span } from './syntax/tree.ts';

/** The item that code in a loop is evaluated for. */
interface Turn {
  /** The code. */
  at: Span;
  /** Loops that begin outside of it don't count; null: all do. */
  within: Span | null;
  index: number;
  /** The number of items; 1 until the code uses one. */
  count: number;
}

const maxTurns = 16;
const isAround = (outer: Span, inner: Span): boolean => outer.from <= inner.from && outer.to >= inner.to;

/** Goes through loops over fixed lists. */
export class Turns {
  readonly #all: Turn[] = [];

  get isActive(): boolean {
    return this.#all.length > 0;
  }

  /** Calls `evaluate` for the code `at`, once for each item of the loops around it. */
  each<T>(at: Span, within: Span | null, evaluate: () => T): T[] {
    const turn: Turn = { at, within, index: 0, count: 1 };
    const results: T[] = [];
    this.#all.push(turn);
    for (; turn.index < turn.count; turn.index += 1) results.push(evaluate());
    this.#all.pop();
    return results;
  }

  /** The value of a loop's variable: the item of this turn, or `all` items outside of the loop. */
  itemOf({ index, body }: Extract<Node, { kind: 'each' }>, all: Shape): Shape {
    const partOf = (item: Shape): Shape => (index === null ? item : (partAt(item, index)[0] ?? unknown));
    if (all.kind !== 'items') return index === null ? all : unknown;
    const turn = this.#all.findLast(({ at, within }) => isAround(body, at) && (!within || isAround(within, body)));
    if (!turn) return { ...all, items: all.items.map(partOf) };
    turn.count = Math.min(Math.max(turn.count, all.items.length), maxTurns);
    return partOf(all.items[turn.index % all.items.length] ?? unknown);
  }
}
