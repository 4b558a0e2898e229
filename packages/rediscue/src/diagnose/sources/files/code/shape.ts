import type { FilePlace } from '../../../../facts/index.ts';
import type { Setting } from '../environment/names.ts';
import { anyOf, type ClientPart, joinedValue, textValue, unknown, type Value } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import type { Node, Scope, Source } from './syntax/tree.ts';

/** The result of an expression: a value, or a collection of several. */
export type Shape =
  | Value
  /** `test` is the condition under which the table is given. */
  | { kind: 'table'; entries: Map<string, Shape>; isOpen: boolean; place: FilePlace; test?: Value }
  | { kind: 'items'; items: Shape[]; place: FilePlace }
  /** An address that was taken apart: `URI.parse(ENV['REDIS_URL'])`. */
  | { kind: 'address'; of: Value }
  /** A part of one: `uri.host`, with its place where that is known. */
  | { kind: 'part'; of: Value; setting: Setting; place?: FilePlace }
  /** All variables of the environment. */
  | { kind: 'environment' }
  /** A client of a library, and what it connects to. */
  | { kind: 'client'; parts: readonly ClientPart[]; at: Node }
  | { kind: 'function'; scope: Scope }
  /** Another file of the project. */
  | { kind: 'module'; source: Source }
  /** An export of a package: `default`, `*` for all of it, or a name, with dots for its members. */
  | { kind: 'package'; from: string; name: string };

export type Table = Extract<Shape, { kind: 'table' }>;

const maxItems = 64;
/** Texts that contain each other would grow without end. No address is as long. */
const maxLength = 4_000;

/** A shape where a single value is wanted. */
export function asValue(shape: Shape, depth = 0): Value {
  switch (shape.kind) {
    case 'table':
      return memberOf(shape, depth);
    case 'items':
      return {
        kind: 'list',
        items: depth > 4 ? [] : shape.items.slice(0, maxItems).map((item) => asValue(serverOf(item), depth + 1)),
        place: shape.place,
      };
    case 'address':
      return shape.of;
    case 'part':
    case 'environment':
    case 'client':
    case 'function':
    case 'module':
    case 'package':
      return unknown;
    default:
      return shape;
  }
}

/** A server in a list of them may be a host and a port: `[("a", 26379), ("b", 26379)]`. */
function serverOf(item: Shape): Shape {
  if (item.kind !== 'items' || item.items.length !== 2) return item;
  const [host = unknown, port = unknown] = item.items;
  const entries = new Map([
    ['host', host],
    ['port', port],
  ]);
  return { kind: 'table', entries, isOpen: false, place: item.place };
}

/** A member of a list of servers: `{ host: 'a', port: 26379 }` is `a:26379`. */
function memberOf(table: Table, depth: number): Value {
  const inner = table.entries.get('socket');
  if (inner?.kind === 'table' && depth < 8) return memberOf(inner, depth + 1);
  const host = asValue(
    table.entries.get('url') ?? table.entries.get('host') ?? table.entries.get('hostname') ?? unknown,
    depth + 1,
  );
  const port = table.entries.get('port');
  const number = port === undefined ? null : fixedText(asValue(port, depth + 1));
  if (host.kind !== 'text' || number === null || host.text.includes('://')) return host;
  return joinedValue([host, textValue(`:${number}`, host.place)], host.place);
}

const valueKinds = new Set(['text', 'variable', 'joined', 'list', 'none', 'unknown']);

export const isValue = (shape: Shape): shape is Value => valueKinds.has(shape.kind);

/** One of several shapes, where no file shows which. */
export function oneOf(shapes: readonly Shape[]): Shape {
  const known = shapes.filter((shape) => shape.kind !== 'none' && shape.kind !== 'unknown');
  const [first] = known;
  const isOpen = shapes.some(({ kind }) => kind === 'unknown');
  if (first && !isValue(first) && known.length === 1)
    return first.kind === 'table' && isOpen ? laidOver(first, unknown) : first;
  const clients = known.filter((shape) => shape.kind === 'client');
  if (clients[0] && clients.length === known.length)
    return { ...clients[0], parts: clients.flatMap(({ parts }) => parts).slice(0, 100) };
  const tables = known.filter((shape) => shape.kind === 'table');
  const [table] = tables;
  if (!table || tables.length < known.length) return anyOf(shapes.map((shape) => asValue(shape)));
  const keys = new Set(tables.flatMap(({ entries }) => [...entries.keys()]));
  const entries = new Map(
    [...keys].map((key) => {
      const given = tables.flatMap((each) => each.entries.get(key) ?? []);
      const shape = oneOf(given);
      // Whether there are any settings of that name is open.
      return [
        key,
        shape.kind === 'table' && given.length < tables.length ? { ...shape, test: unknown } : shape,
      ] as const;
    }),
  );
  const whole = { ...table, entries, isOpen: tables.some((each) => each.isOpen) };
  return isOpen ? laidOver(whole, unknown) : whole;
}

/**
 * Merges a table over another. `perhaps` keeps the earlier values as alternatives. An unknown table may have any key,
 * so it makes the fixed values below it unknown.
 */
export function laidOver(below: Table, over: Shape, how: 'surely' | 'perhaps' = 'surely'): Table {
  if (over.kind === 'none') return below;
  const isSure = how === 'surely' && !(over.kind === 'table' && over.test);
  const isOpen = over.kind !== 'table' || (over.isOpen && !over.test);
  const entries = isOpen
    ? new Map([...below.entries].map(([key, shape]) => [key, oneOf([shape, unknown])]))
    : new Map(below.entries);
  for (const [key, shape] of over.kind === 'table' ? over.entries : []) {
    const before = entries.get(key);
    const given = shape.kind === 'table' && over.kind === 'table' && over.test ? { ...shape, test: over.test } : shape;
    if (isSure) entries.set(key, given);
    else if (before?.kind === 'table' && given.kind === 'table') entries.set(key, laidOver(before, given, how));
    else entries.set(key, before ? oneOf([before, given]) : perhaps(given));
  }
  return { ...below, entries, isOpen: below.isOpen || isOpen };
}

/** Settings and switches that may be behind a condition. */
function perhaps(shape: Shape): Shape {
  if (shape.kind === 'table') return { test: unknown, ...shape };
  return shape.kind === 'text' && /^(?:true|false)$/.test(shape.text) ? unknown : shape;
}

export const bounded = (value: Value): Value =>
  value.kind === 'text' && value.text.length > maxLength ? unknown : value;
