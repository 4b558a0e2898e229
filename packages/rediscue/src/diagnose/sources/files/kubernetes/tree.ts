import type { FilePlace } from '../../../../facts/index.ts';

/** A parsed document with the places of its values. */
export type Node = Scalar | List | Mapping;

export interface Scalar {
  is: 'scalar';
  value: string | number | boolean | null;
  /** As written, without quotes; empty for null. */
  text: string;
  style: 'plain' | 'quoted' | 'literal' | 'folded';
  /** Spaces before each line of a literal block. */
  indent?: number;
  place: FilePlace;
}

interface List {
  is: 'list';
  items: readonly Node[];
  place: FilePlace;
}

export interface Mapping {
  is: 'map';
  entries: ReadonlyMap<string, Node>;
  place: FilePlace;
}

/** The node at a path of keys. */
export function at(node: Node | undefined, ...path: readonly string[]): Node | undefined {
  let here = node;
  for (const key of path) here = here?.is === 'map' ? here.entries.get(key) : undefined;
  return here;
}

/** The scalar at a path; undefined for null too. */
export function scalarAt(node: Node | undefined, ...path: readonly string[]): Scalar | undefined {
  const found = at(node, ...path);
  return found?.is === 'scalar' && found.value !== null ? found : undefined;
}

export const textAt = (node: Node | undefined, ...path: readonly string[]): string | null =>
  scalarAt(node, ...path)?.text ?? null;

export function numberAt(node: Node | undefined, ...path: readonly string[]): number | null {
  const text = textAt(node, ...path);
  return text !== null && /^-?\d{1,15}$/.test(text) ? Number(text) : null;
}

export const isTrueAt = (node: Node | undefined, ...path: readonly string[]): boolean =>
  textAt(node, ...path) === 'true';

export function itemsAt(node: Node | undefined, ...path: readonly string[]): readonly Node[] {
  const found = at(node, ...path);
  return found?.is === 'list' ? found.items : [];
}

export function entriesAt(node: Node | undefined, ...path: readonly string[]): [string, Node][] {
  const found = at(node, ...path);
  return found?.is === 'map' ? [...found.entries] : [];
}

/** The texts of a list of scalars; other items are left out. */
export const textsAt = (node: Node | undefined, ...path: readonly string[]): string[] =>
  itemsAt(node, ...path).flatMap((item) => textAt(item) ?? []);

/** Names and texts of a mapping: labels, annotations. */
export const labelsAt = (node: Node | undefined, ...path: readonly string[]): Map<string, string> =>
  new Map(
    entriesAt(node, ...path).flatMap(([key, value]): [string, string][] =>
      value.is === 'scalar' ? [[key, value.text]] : [],
    ),
  );

export const mapping = (entries: Iterable<readonly [string, Node]>, place: FilePlace): Mapping => ({
  is: 'map',
  entries: new Map(entries),
  place,
});

export const scalar = (text: string, place: FilePlace): Scalar => ({
  is: 'scalar',
  value: text,
  text,
  style: 'quoted',
  place,
});
