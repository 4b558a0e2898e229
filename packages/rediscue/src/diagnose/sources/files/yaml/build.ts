import { isAlias, isMap, isScalar, isSeq, type ParsedNode } from 'yaml';
import type { FilePlace } from '../../../../facts/index.ts';
import type { ReadingProblem } from '../reading.ts';
import type { ParsedYaml } from './parse.ts';

/** A text, number, boolean or null, as it is written. */
export interface YamlScalar {
  text: string;
  style: 'plain' | 'quoted' | 'literal' | 'folded';
  /** `!!str`, `!reset`; null for none. */
  tag: string | null;
  /** Offsets, quotes included. */
  from: number;
  to: number;
  place: FilePlace;
}

interface YamlAt {
  tag: string | null;
  place: FilePlace;
}

export interface YamlEntry<T> {
  key: FilePlace;
  value: T;
}

/** How a format makes its own nodes. An alias has the node that it repeats, so none is changed afterwards. */
export interface Nodes<T> {
  scalar(scalar: YamlScalar): T;
  list(items: readonly T[], at: YamlAt): T;
  map(entries: ReadonlyMap<string, YamlEntry<T>>, at: YamlAt): T;
  /** The place in the file, for a text that is only a part of it. */
  place(line: number, column: number): FilePlace;
  /** A key that is in one map twice; the last one counts. */
  repeated?(name: string, key: FilePlace, before: FilePlace): void;
  /** Tags that this format knows. */
  tags?: ReadonlySet<string>;
  /** `<<` is a key like any other. */
  hasNoMerge?: true;
  /** The code that walks these nodes counts the repetitions of aliases itself. */
  isCounted?: true;
}

type Report = (problem: ReadingProblem) => void;

const maxDepth = 64;
/** Nodes of one document with its aliases written out: more is a bomb, or nothing that a person has written. */
const maxNodes = 100_000;
const tooMuch = 'it repeats too much by aliases and merge keys; the rest is not read';

/** Turns each document into a format's own nodes. Parts that are too large are left out and reported once. */
export function buildYaml<T extends object>({ documents, lines }: ParsedYaml, nodes: Nodes<T>, report: Report): T[] {
  return documents.map((document) => new Builder(lines, nodes, report).build(document, 0));
}

class Builder<T extends object> {
  readonly #lines: ParsedYaml['lines'];
  readonly #nodes: Nodes<T>;
  readonly #report: Report;
  #mergesLeft = maxNodes;
  /** Null while it is being made: an alias inside of what it names. */
  readonly #anchors = new Map<string, T | null>();
  /** The maps that merge keys take their entries from, and the number of nodes in each. */
  readonly #maps = new Map<T, ReadonlyMap<string, YamlEntry<T>>>();
  readonly #lists = new Map<T, readonly T[]>();
  readonly #sizes = new Map<T, number>();
  #isReported = false;

  constructor(lines: ParsedYaml['lines'], nodes: Nodes<T>, report: Report) {
    this.#lines = lines;
    this.#nodes = nodes;
    this.#report = report;
  }

  build(node: ParsedNode | null, depth: number, at: FilePlace = this.#placeOf(node?.range[0] ?? 0)): T {
    if (node === null) return this.#nothing(at);
    if (depth > maxDepth) return this.#tooMuch(at, 'it nests too deeply; the rest is not read');
    if (isAlias(node)) {
      const target = this.#anchors.get(node.source);
      if (target) return target;
      this.#report({
        place: at,
        why: target === null ? 'an alias is inside of what it repeats' : 'an alias has no anchor before it',
      });
      return this.#nothing(at);
    }
    const { anchor } = node;
    if (anchor) this.#anchors.set(anchor, null);
    const made = this.#made(node, depth, { tag: node.tag ?? null, place: at });
    if (anchor) this.#anchors.set(anchor, made);
    return made;
  }

  #made(node: Exclude<ParsedNode, { type: 'ALIAS' }>, depth: number, at: YamlAt): T {
    if (isSeq(node)) {
      const items = node.items.map((item) => this.build(item as ParsedNode | null, depth + 1));
      const made = this.#nodes.list(items, at);
      this.#lists.set(made, items);
      return this.#sized(made, items, at);
    }
    if (isMap(node)) {
      const entries = this.#entries(node.items as readonly { key: unknown; value: unknown }[], depth);
      const made = this.#nodes.map(entries, at);
      this.#maps.set(made, entries);
      return this.#sized(
        made,
        [...entries.values()].map(({ value }) => value),
        at,
      );
    }
    if (!isScalar(node)) return this.#nothing(at.place);
    const [from, to] = node.range;
    const isLost = node.type === 'PLAIN' && node.value === '' && (node.anchor || isOwnTag(node.tag, this.#nodes.tags));
    if (isLost) this.#report({ place: at.place, why: lost });
    return this.#nodes.scalar({
      text: String(node.value ?? ''),
      style: styles[node.type ?? ''] ?? 'plain',
      from,
      to,
      ...at,
    });
  }

  #entries(pairs: readonly { key: unknown; value: unknown }[], depth: number): Map<string, YamlEntry<T>> {
    const entries = new Map<string, YamlEntry<T>>();
    const merged: T[] = [];
    for (const pair of pairs) {
      const key = pair.key as ParsedNode | null;
      if (key === null) continue;
      const place = this.#placeOf(key.range[0]);
      if (!isScalar(key)) {
        this.#report({ place, why: 'a key is no plain name' });
        continue;
      }
      const name = String(key.value ?? '');
      const value = this.build(pair.value as ParsedNode | null, depth + 1, pair.value ? undefined : place);
      if (name === '<<' && key.type === 'PLAIN' && !this.#nodes.hasNoMerge) {
        merged.push(...(this.#lists.get(value) ?? [value]));
        continue;
      }
      const before = entries.get(name);
      if (before) this.#nodes.repeated?.(name, place, before.key);
      entries.set(name, { key: place, value });
    }
    // Own keys win over merged ones, and of several merged maps the earlier ones.
    for (const each of merged) {
      const map = this.#maps.get(each);
      this.#mergesLeft -= map?.size ?? 0;
      if (this.#mergesLeft < 0) this.#tooMuch(this.#placeOf(0), tooMuch);
      else for (const [name, entry] of map ?? []) if (!entries.has(name)) entries.set(name, entry);
    }
    return entries;
  }

  /** Aliases of aliases are short to write and endless to walk. */
  #sized(made: T, parts: readonly T[], { place }: YamlAt): T {
    const size = parts.reduce((sum, part) => sum + (this.#sizes.get(part) ?? 1), 1);
    if (size > maxNodes && !this.#nodes.isCounted) return this.#tooMuch(place, tooMuch);
    this.#sizes.set(made, size);
    return made;
  }

  #tooMuch(place: FilePlace, why: string): T {
    if (!this.#isReported) this.#report({ place, why, isLeftOut: true });
    this.#isReported = true;
    return this.#nothing(place);
  }

  #nothing = (place: FilePlace): T =>
    this.#nodes.scalar({ text: '', style: 'plain', tag: null, from: 0, to: 0, place });

  #placeOf(offset: number): FilePlace {
    const { line, col } = this.#lines.linePos(offset);
    return this.#nodes.place(Math.max(1, line), Math.max(1, col));
  }
}

const lost = 'YAML takes what begins with `!` or `&` for a mark, and nothing is left of the value: quote it';

const isOwnTag = (tag: string | undefined, known: ReadonlySet<string> = new Set()): boolean =>
  tag !== undefined && /^!(?!!)/.test(tag) && !known.has(tag);

const styles: Readonly<Record<string, YamlScalar['style']>> = {
  BLOCK_LITERAL: 'literal',
  BLOCK_FOLDED: 'folded',
  QUOTE_DOUBLE: 'quoted',
  QUOTE_SINGLE: 'quoted',
};

/** YAML's null, as all its versions write it. */
export const isNullText = ({ text, style }: Pick<YamlScalar, 'text' | 'style'>): boolean =>
  style === 'plain' && /^(?:|~|null|Null|NULL)$/.test(text);
