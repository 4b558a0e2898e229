import { bindingsOf, fieldsOf } from './call-context.ts';
import type { Ask } from './language.ts';
import { isOwn } from './names-of.ts';
import { laidOver, type Table } from './shape.ts';
import type { Argument, Binding, Node, Scope, Source } from './syntax/tree.ts';

/** A change that code makes to a named table after creating it. */
interface Change {
  /** The path to the changed part: `socket` in `options.socket.host = …`. */
  keys: readonly string[];
  given: readonly Argument[];
  scope: Scope;
  from: number;
  /** It counts only for what the table does not have. */
  isDefault: boolean;
}

/** Methods that put other tables over their receiver, and functions that do it to their first argument. */
const merges = /^(?:update|merge!|deep_merge!|putAll|reverse_merge!|reverse_update|with_defaults!)$/;
const assigns = /^(?:Object|_|lodash|\$|jQuery)\.(?:assign|extend|merge|defaults)$/;
/** Methods that take a key and its value. */
const puts = /^(?:setdefault|put|putIfAbsent|store)$/;
const givesDefaults = /^(?:setdefault|putIfAbsent|reverse_merge!|reverse_update|with_defaults!|defaults)$/;

const maxChanges = 40;
const known = new WeakMap<Source, ReadonlyMap<Binding, readonly Change[]>>();

/** A table with all that code does to it later. Conditions are not followed: what it was before may still count. */
export function changed(table: Table, [first]: readonly Binding[], ask: Ask): Table {
  if (!first) return table;
  const { source } = first.scope;
  const all = known.getOrInsertComputed(source, () => changesIn(source));
  return (all.get(first) ?? []).reduce((before, change) => {
    const over = ask.once(change, () =>
      ask.table({ entries: [...change.given], scope: change.scope, from: change.from }),
    );
    if (over?.kind !== 'table') return before;
    if (change.isDefault && change.keys.length === 0) return laidOver(over, before);
    let whole = over;
    for (const key of change.keys.toReversed())
      whole = { kind: 'table', entries: new Map([[key.toLowerCase(), whole]]), isOpen: false, place: over.place };
    return laidOver(before, whole, 'perhaps');
  }, table);
}

function changesIn(source: Source): ReadonlyMap<Binding, readonly Change[]> {
  const found = new Map<Binding, Change[]>();
  const add = (target: Node, given: readonly Argument[], { scope, from }: { scope: Scope; from: number }, by = '') => {
    const keys: string[] = [];
    const binding = given.length === 0 ? undefined : changedBy(target, keys);
    if (!binding) return;
    const own = found.getOrInsert(binding, []);
    if (own.length < maxChanges) own.push({ keys, given, scope, from, isDefault: givesDefaults.test(by) });
  };
  for (const { target, value, ...at } of source.stores)
    if (target.kind === 'item') add(target.of, [entry(target.key, value)], at);
    else if (target.kind === 'member') add(target.of, [{ key: target.name, value, isSpread: false, ...at }], at);
  for (const call of source.calls) {
    const { callee, given } = call;
    if (callee.kind !== 'member') continue;
    const { name, of } = callee;
    const [first, second] = given;
    if (of.kind === 'name' && assigns.test(`${of.name}.${name}`) && first)
      add(first.value, spread(given.slice(1)), call, name);
    else if (merges.test(name)) add(of, spread(given), call, name);
    else if (puts.test(name) && first && second) add(of, [entry(first.value, second.value)], call, name);
  }
  for (const changes of found.values()) changes.sort((a, b) => a.from - b.from);
  return found;
}

/** The binding of the name that a target begins with. `keys` is filled with the path from there to the target. */
function changedBy(target: Node, keys: string[]): Binding | undefined {
  let at = target;
  for (let steps = 0; steps < 8; steps += 1) {
    if (at.kind === 'name') return bindingsOf(at.name, at.scope)[0];
    if (at.kind === 'member' && at.of.kind === 'name' && isOwn.test(at.of.name))
      return fieldsOf(at.name, at.of.scope)[0];
    if (at.kind === 'member') keys.unshift(at.name);
    else if (at.kind === 'item' && at.key.kind === 'text') keys.unshift(at.key.text);
    else return undefined;
    at = at.of;
  }
  return undefined;
}

const spread = (given: readonly Argument[]): Argument[] =>
  given.map((each) => ({ ...each, isSpread: each.key === null }));

/** `options[name] = value`: a key that is not fixed may be any of them. */
const entry = (key: Node, value: Node): Argument => ({
  ...(key.kind === 'text' ? { key: key.text, value, isSpread: false } : { key: null, value: key, isSpread: true }),
  from: key.from,
  to: value.to,
});
