import { anyOf, none, orElse, textValue, unknown, type Value } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import type { Ask } from './language.ts';
import { asValue, isValue, laidOver, oneOf, type Shape } from './shape.ts';
import type { Node } from './syntax/tree.ts';

/** The part of a value that one of several names gets: `broker, cache = …`. A single value goes to the first name. */
export function partAt(shape: Shape, index: number | null): Shape[] {
  if (index !== null && shape.kind === 'address')
    return [{ kind: 'part', of: shape.of, setting: index === 0 ? 'HOST' : 'PORT' }];
  if (index !== null && shape.kind === 'items') return shape.items[index] ? [shape.items[index]] : [];
  return (index ?? 0) > 0 ? [] : [shape];
}

const yes = /^(?:true|1|yes|on|enabled)$/i;
const no = /^(?:false|0|no|off|disabled)$/i;

const isEmpty = (shape: Shape): boolean =>
  shape.kind === 'none' ||
  (shape.kind === 'table' && shape.entries.size === 0) ||
  (shape.kind === 'text' && shape.text === 'false');

/** `a || b`. An unknown or missing left side gives way to a known value, but not to a fixed text. */
export function either(left: Value, right: Value, yields: 'unset' | 'empty'): Value {
  if (left.kind === 'unknown') return right.kind === 'text' || right.kind === 'none' ? unknown : right;
  return left.kind === 'none' ? right : orElse(left, right, yields);
}

/** A switch that is not set is off where it is compared with `true`, and on where it must not be `false`. */
export function compared(ask: Ask, { sign, left, right }: Extract<Node, { kind: 'compared' }>): Shape {
  const value = /^[=!]|^in$/.test(sign) ? ask.value(left) : unknown;
  if (sign === 'in') return value.kind === 'variable' ? value : unknown;
  const text = fixedText(ask.value(right)) ?? '';
  const isOn = sign.startsWith('=');
  if (value.kind !== 'variable' || (!isOn && !no.test(text))) return unknown;
  return (isOn ? yes : no).test(text) ? orElse(value, textValue(`${!isOn}`, value.place), 'unset') : value;
}

export function firstOf(ask: Ask, { values, yields }: Extract<Node, { kind: 'first' }>): Shape {
  const shapes = values.map((each) => ask.handed(each));
  const known = shapes.filter((shape) => shape.kind !== 'none' && shape.kind !== 'unknown');
  const [whole] = known;
  const isSure = whole === shapes.find(({ kind }) => kind !== 'none');
  if (whole && !known.some(isValue)) return isSure || whole.kind !== 'table' ? whole : laidOver(whole, unknown);
  return shapes
    .map((each) => asValue(each))
    .reduceRight<Value>((otherwise, each) => either(each, otherwise, yields), none);
}

/** `test ? met : unmet`, `test && met`. */
export function eitherOf(ask: Ask, { test, met, unmet }: Extract<Node, { kind: 'either' }>): Shape {
  const shapes = [ask.shape(met), ask.shape(unmet)];
  // `tls ? 'rediss' : 'redis'`: the scheme says what the switch says.
  const [secure, plain] = shapes.map((each) => (each.kind === 'text' ? each.text : null));
  if (test && /^(?:rediss|valkeys|s)$/.test(secure ?? '') && /^(?:redis|valkey|)$/.test(plain ?? '-'))
    return ask.value(test);
  const shape = oneOf(shapes);
  if (shape.kind !== 'table' || !test || !shapes.some(isEmpty)) return shape;
  const [first = none, second = none] = shapes;
  const isGivenIfMet = first.kind === 'table' && isEmpty(second) && !(isEmpty(first) && second.kind === 'table');
  // A switch only counts if its settings are given when it is on: not in `disabled ? {} : { tls }`.
  return { ...shape, isOpen: true, test: isGivenIfMet === asksIfOff(ask, test) ? unknown : ask.value(test) };
}

/** `env.REDIS_TLS === 'false'`. */
const asksIfOff = (ask: Ask, test: Node): boolean =>
  test.kind === 'compared' && test.sign.startsWith('=') && no.test(fixedText(ask.value(test.right)) ?? '');

/** The result of a function that has several return values. */
export function returned(shapes: readonly Shape[]): Shape {
  const [only] = shapes;
  if (only && shapes.length === 1) return only;
  // `return broker, cache`: each is one of several.
  const lists = shapes.flatMap((each) => (each.kind === 'items' && each.items.length <= 8 ? [each] : []));
  if (only?.kind === 'items' && lists.length === shapes.length)
    return {
      ...only,
      items: only.items.map((_, index) => anyOf(lists.map(({ items }) => asValue(items[index] ?? none)))),
    };
  return oneOf(shapes);
}
