import type { Setting } from '../environment/names.ts';
import { none, orElse, unknown, type Value } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import { asValue, laidOver, type Shape, type Table } from './shape.ts';

/** Methods that leave a value what it is, as far as an address goes. */
const keeps = new Set(
  (
    'to_s to_i to_sym to_str to_h to_hash strip chomp squish presence freeze dup clone itself html_safe ' +
    'symbolize_keys deep_symbolize_keys with_indifferent_access compact downcase ' +
    'split map flatten uniq shellescape ' +
    'toString toCharArray trim get orElseThrow intValue stream toLowerCase toUpperCase ' +
    'required toInt toIntOrNull toLong toBoolean ' +
    'lowercase uppercase ' +
    // Rust
    'into to_owned to_string as_str as_ref as_deref as_bytes to_lowercase parse unwrap unwrap_or_default expect ok ' +
    'context with_context map_err and_then filter iter into_iter collect cloned ' +
    // Python
    'lower upper strip lstrip rstrip encode decode casefold copy get_secret_value unicode_string geturl'
  ).split(' '),
);
/** Methods that give something else where there is nothing. */
const defaults = /^(?:default|or|orElse|orElseGet|getOrElse|ifEmpty|ifBlank|unwrap_or|unwrap_or_else|or_else)$/;
const parts = new Map<string, Setting>([
  ['host', 'HOST'],
  ['hostname', 'HOST'],
  ['port', 'PORT'],
  ['password', 'PASSWORD'],
  ['pass', 'PASSWORD'],
  ['user', 'USERNAME'],
  ['username', 'USERNAME'],
  ['protocol', 'TLS'],
  ['path', 'DB'],
  ['scheme', 'TLS'],
  // The parts of `split(":")` on a host and a port.
  ['0', 'HOST'],
  ['1', 'PORT'],
]);

/** The result of calling a method on a value. */
export function applyMethod(
  receiver: Shape,
  method: string,
  values: readonly Shape[],
  block: Shape | null = null,
): Shape {
  switch (receiver.kind) {
    case 'address': {
      const first = values[0] ? fixedText(asValue(values[0])) : null;
      const name = method === '[]' ? (first ?? '') : method;
      // Go's `u.User.Password()`.
      if (name === 'User') return receiver;
      const setting = parts.get(name.toLowerCase());
      if (setting !== undefined) return { kind: 'part', of: receiver.of, setting };
      return keeps.has(method) ? receiver : unknown;
    }
    case 'part':
      return receiver;
    case 'table':
      return ofTable(receiver, method, values, block);
    case 'client':
      return receiver;
    case 'environment':
    case 'function':
    case 'module':
    case 'package':
      return unknown;
    case 'items':
      if (method === 'first' || method === 'sample') return receiver.items[0] ?? unknown;
      return keeps.has(method) ? receiver : unknown;
    default:
      return ofValue(receiver, method, values);
  }
}

function ofTable(table: Table, method: string, values: readonly Shape[], block: Shape | null): Shape {
  const [first, second] = values;
  const own = method === '[]' ? undefined : table.entries.get(method.toLowerCase());
  if (own) return own;
  if (method === '[]' || method === 'fetch' || method === 'dig') {
    const key = first === undefined ? null : fixedText(asValue(first));
    const entry = key === null ? undefined : table.entries.get(key.toLowerCase());
    if (entry !== undefined)
      return method === 'dig' && second !== undefined ? applyMethod(entry, 'dig', values.slice(1)) : entry;
    if (method === 'fetch') return second ?? block ?? unknown;
    return table.isOpen || key === null ? unknown : none;
  }
  if (
    method === 'merge' ||
    method === 'merge!' ||
    method === 'update' ||
    method === 'reverse_merge' ||
    method === 'deep_merge'
  ) {
    if (method !== 'reverse_merge') return values.reduce<Table>((below, over) => laidOver(below, over), table);
    const [below] = values;
    return below?.kind === 'table' ? laidOver(below, table) : { ...table, isOpen: true };
  }
  return keeps.has(method) || /^(tap|except|slice|reject|select|deep_dup)$/.test(method) ? table : unknown;
}

function ofValue(value: Value, method: string, values: readonly Shape[]): Shape {
  if (method === 'presence' && value.kind === 'variable') return { ...value, yields: 'empty' };
  const [separator] = values;
  if (/^split$/i.test(method) && separator && fixedText(asValue(separator)) === ':' && value.kind === 'variable')
    return { kind: 'address', of: value };
  // `asString` and its like only say what it must be.
  if (keeps.has(method) || /^as[A-Z]\w*$/.test(method)) return value;
  // `nil.presence || 'x'` and the like stay nothing.
  if (value.kind === 'none') return none;
  if (defaults.test(method) && values[0]) return orElse(value, asValue(values[0]));
  // A cut or changed value still comes from the same variable, but its fallback is unknown.
  return method.endsWith('?') ? unknown : cut(value);
}

/** A text that code changes. */
const cut = (value: Value): Value => (value.kind === 'variable' ? { ...value, otherwise: none, isCut: true } : unknown);
