import { none } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import { interpolated } from '../tables/entries.ts';
import { bindingsOf } from './call-context.ts';
import type { Ask } from './language.ts';
import { argumentFor, isOwn } from './names-of.ts';
import type { Shape } from './shape.ts';
import { lastName, type Node, pathOf, type Scope } from './syntax/tree.ts';

/** Usual names for the whole settings object, and for calls that read it from a file. */
const whole = /^_?(?:\w*(?:conf|config|configuration|settings|cfg)|viper|props|properties)$/i;
const loader = /(?:load|parse|read|decode|config|settings|dynaconf)\w*$/i;
const getter = /^(?:get\w*|fetch|dig|string|int|str|require|value|read)$/i;
/** These common keys only mean something with the name of a table around them. */
const common = /^(?:host|hostname|port|url|uri|address|addr|password|user|username|name|db|database)$/i;

const maxDepth = 12;

/** A value that code takes from a settings file by its keys: `config["kv"]["host"]`, `viper.GetString("kv.host")`. */
export function loaded(node: Node, ask: Ask): Shape | null {
  const isName = node.kind === 'name' && /(?:redis|valkey)./i.test(node.name);
  if (!isName && node.kind !== 'member' && node.kind !== 'item' && node.kind !== 'call') return null;
  for (const keys of isName ? [[node.name]] : keysAt(node, ask, 0)) {
    const isSpecific = keys.length > 1 || !common.test(keys[0] ?? 'host');
    const entry = isSpecific ? ask.project.setting(keys) : null;
    if (entry) return interpolated(entry.text, entry.place);
  }
  return null;
}

/** The keys that callers pass as a parameter: `NewCache(cfg.Storage.Redis)`. */
function givenKeys({ name, scope }: Extract<Node, { kind: 'name' }>, ask: Ask, depth: number): string[][] {
  for (let at: Scope | null = scope; at !== null; at = at.parent)
    if (at.parameters.includes(name)) {
      const calls = at.name === '' ? [] : ask.project.callsOf(at.name).slice(0, 4);
      return calls.flatMap((call) => {
        const given = at && argumentFor(name, at, call);
        return given ? keysAt(given.value, ask, depth + 1) : [];
      });
    }
  return [];
}

/** The keys that lead to an expression, in each way that they may be meant; none where it is no setting. */
function keysAt(node: Node, ask: Ask, depth: number): string[][] {
  if (depth > maxDepth) return [];
  const inner = (of: Node, keys: readonly string[]): string[][] =>
    keysAt(of, ask, depth + 1).map((outer) => [...outer, ...keys]);
  switch (node.kind) {
    case 'name': {
      const value = bindingsOf(node.name, node.scope).at(-1)?.value;
      const found = value && value !== node ? keysAt(value, ask, depth + 1) : givenKeys(node, ask, depth);
      return found.length > 0 || !whole.test(node.name) ? found : [[]];
    }
    case 'member':
      if (whole.test(node.name) || pathOf(node) === 'Figaro.env') return [[]];
      return node.of.kind === 'name' && isOwn.test(node.of.name) ? [] : inner(node.of, [node.name]);
    case 'item': {
      const key = fixedText(ask.value(node.key));
      return key === null ? [] : inner(node.of, [key]);
    }
    case 'call': {
      const texts = node.given
        .slice(0, 6)
        .map(({ value }) => fixedText(value.kind === 'text' ? ask.value(value) : none));
      const keys = texts.slice(0, texts.includes(null) ? texts.indexOf(null) : texts.length) as string[];
      const isGetter = node.callee.kind === 'member' && getter.test(node.callee.name) && keys.length > 0;
      // `get("store", "host")` may be two keys, or one and what counts without it.
      if (isGetter && node.callee.kind === 'member')
        return [...inner(node.callee.of, keys), ...inner(node.callee.of, keys.slice(0, 1))];
      if (loader.test(lastName(node.callee))) return [[]];
      // Ruby and Kotlin call a method where others read a field.
      return node.given.length === 0 && node.callee.kind === 'member' ? keysAt(node.callee, ask, depth + 1) : [];
    }
    default:
      return [];
  }
}
