import type { Use } from '../reading.ts';
import {
  type Meaning,
  meaningBeside,
  meaningOf,
  useOfVariable,
  usesOfSetting,
  type Value,
  variablesIn,
} from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import type { Evaluator } from './evaluate.ts';
import { isForTests } from './groups.ts';
import { lastName, type Node, type Source } from './syntax/tree.ts';

/**
 * Uses that only a name shows: variables named after Redis, and others that are assigned to something of such a name.
 */
export function usesOfNames(own: Evaluator, source: Source): Use[] {
  const found: { from: number; uses: Use[] }[] = [];
  const told = new Set<string>();
  const mayBeFixed = own.language.isSettings?.(source.file) ?? false;
  const add = (holder: string, value: Value, from: number) => {
    const uses = named(holder, value, mayBeFixed);
    if (uses.length === 0 || isForTests(source, from)) return;
    for (const name of variablesIn(value)) told.add(name);
    found.push({ from, uses });
  };
  for (const scope of source.scopes)
    for (const [name, bindings] of scope.names) {
      const first = bindings.find(({ value }) => value !== null && counts(value, mayBeFixed));
      if (first && !scope.parameters.includes(name)) add(name, own.local(bindings), first.from);
    }
  for (const { entries, type, holder } of source.tables)
    for (const { key, value, from } of entries)
      if (key !== null && counts(value, mayBeFixed))
        add([holder ?? (type ? lastName(type) : ''), key].join('.'), own.value(value), from);
  for (const { target, value, from } of source.stores) {
    const isVariable = target.kind === 'item' && own.language.environment?.test(own.origins.pathOf(target.of) ?? '');
    const name = isVariable ? null : nameOf(target);
    if (name !== null && (counts(value, mayBeFixed) || (mayBeFixed && target.kind === 'item' && value.kind === 'text')))
      add(name, own.value(value), from);
  }
  for (const node of readsIn(own, source)) {
    const value = own.value(node);
    const names = variablesIn(value);
    if (names.length > 0 && !isAsked(source, node, value) && !names.some((name) => told.has(name)))
      add('', value, node.from);
  }
  const all = found.toSorted((a, b) => a.from - b.from).flatMap(({ uses }) => uses);
  // If a variable is read in several places, keep the one that has a fallback.
  return all.filter(
    (use) =>
      use.fallback !== null ||
      !all.some((each) => each.variable === use.variable && each.means === use.means && each.fallback !== null),
  );
}

/** A fixed address counts in a file of settings. */
const counts = (node: Node, mayBeFixed: boolean): boolean =>
  mayRead(node) || (mayBeFixed && node.kind === 'text' && /^(?:redis|valkey)s?:\/\//i.test(node.text));

/** Fixed texts and functions read nothing. */
const mayRead = ({ kind }: Node): boolean =>
  !['text', 'function', 'type', 'nothing', 'unknown', 'table'].includes(kind);

/** Calls and items that read a variable, and calls of the project's own functions that are given its name. */
function readsIn(own: Evaluator, source: Source): Node[] {
  const { readers, environment } = own.language;
  const calls = source.calls.filter((call) => {
    const path = own.origins.pathOf(call.callee);
    const [first] = call.given;
    if (path === null || !first || first.value.kind === 'name') return false;
    return Object.hasOwn(readers, path) || (first.value.kind === 'text' && own.functionOf(call, path) !== null);
  });
  const written = new Set(source.stores.flatMap(({ target, value }) => (value.kind === 'first' ? [] : [target])));
  const items = source.items.filter(
    (item) => environment?.test(own.origins.pathOf(item.of) ?? '') && !written.has(item),
  );
  return [...calls, ...items];
}

/** Whether a value is only asked for: whether it is there. A switch is meant to be asked. */
function isAsked(source: Source, node: Node, value: Value): boolean {
  const [name = ''] = variablesIn(value);
  return (
    !/^(?:ENABLED|TLS)/.test(meaningOf(name)?.setting ?? '') &&
    source.asked.some(({ from, to }) => node.from >= from && node.to <= to)
  );
}

/** `redis.host` of `config.redis.host`, and of `$config['redis']['host']`. */
function nameOf(target: Node): string | null {
  if (target.kind === 'member') return `${lastName(target.of)}.${target.name}`;
  const keys: string[] = [];
  let at: Node = target;
  for (; at.kind === 'item' && keys.length < 8; at = at.of) keys.unshift(at.key.kind === 'text' ? at.key.text : '');
  return keys.length === 0 ? null : keys.join('.');
}

/** A value that falls back to a Redis address is a Redis address, whatever its name. */
const isRedisAddress = (value: Value): boolean =>
  /^(?:redis|valkey)s?:\/\//i.test(fixedText(value) ?? '') &&
  !variablesIn(value).some((name) => /redis|valkey|test/i.test(name));

function named(holder: string, value: Value, mayBeFixed: boolean): Use[] {
  if (value.kind !== 'variable') {
    const meaning = mayBeFixed && 'place' in value ? meaningOf(holder) : null;
    return meaning ? usesOfSetting(meaning, value, null) : [];
  }
  const meaning: Meaning | null | undefined =
    variablesIn(value)
      .map(meaningOf)
      .find((each) => each !== null) ??
    meaningOf(holder) ??
    (isRedisAddress(value) ? { setting: 'URL', use: useOfVariable(value.name) } : null);
  const uses = meaning ? usesOfSetting(meaningBeside(meaning, value), value, null) : [];
  // A default in a form of the application's own (`host:port:db`) shows that it is no address that others understand.
  const isOwnForm =
    meaning?.setting === 'URL' &&
    /[^\s]/.test(fixedText(value) ?? '') &&
    uses.every(({ fallback }) => fallback === null);
  return isOwnForm ? [] : uses;
}
