import type { Ask, Language } from '../code/language.ts';
import { applyMethod } from '../code/methods.ts';
import type { Shape } from '../code/shape.ts';
import { type Grammar, words } from '../code/syntax/grammar.ts';
import type { Call } from '../code/syntax/tree.ts';
import { applicationSetting } from './settings.ts';

const hole = /#\{/y;
const grammar: Grammar = {
  // Also skips character literals such as `?"`.
  comments: [/#[^\n]*/y, /\?\\?["'#()[\]{}](?=[\s),;\]]|$)/y],
  texts: [
    { open: /(?:~[a-z])?"""/y, close: '"""', escapes: 'all', hole, isLong: true },
    { open: /~[A-Z]"""/y, close: '"""', escapes: 'none', isLong: true },
    { open: /(?:~[a-z])?'''/y, close: "'''", escapes: 'all', hole, isLong: true },
    { open: /~w[^\w\s]/y, close: 'bracket', escapes: 'quotes', isLong: true, is: 'words' },
    { open: /~r[^\w\s]/y, close: 'bracket', escapes: 'quotes', isLong: true, is: 'other' },
    { open: /~[a-z][^\w\s]/y, close: 'bracket', escapes: 'all', hole, isLong: true },
    { open: /~[A-Z]+[^\w\s]/y, close: 'bracket', escapes: 'none', isLong: true },
    { open: /:"/y, close: '"', escapes: 'all', is: 'symbol' },
    { open: /"/y, close: '"', escapes: 'all', hole, isLong: true },
    { open: /'/y, close: "'", escapes: 'all', hole, isLong: true },
  ],
  word: /@?[\p{L}_][\p{L}\p{N}_]*(?:[?!](?![=~]))?/uy,
  blocks: 'end',
  endsWithLine: true,
  member: words('.'),
  join: words('<>'),
  bareCalls: true,
  returnsLast: true,
  assignsLocally: true,
  opens: { later: words('-'), now: words('do fn') },
  arms: words('case'),
  functions: words('def defp defmacro'),
  types: words('defmodule defprotocol defimpl'),
  modifiers: words('-'),
  imports: words('-'),
};

export const elixir: Language = {
  grammar,
  readers: {
    'System.get_env': { key: 0, otherwise: 1 },
    'System.fetch_env!': { key: 0 },
    'System.fetch_env': { key: 0 },
  },
  passing: /^(?:String\.\w+|to_(?:string|charlist)|List\.wrap|Integer\.parse)$/,
  imported: (part) => ({ from: '', name: part }),
  named: (name, ask) => (name.startsWith('@') ? ask.shape(ask.project.callsOf(name)[0]?.given[0]?.value) : null),
  known,
};

function known(call: Call, path: string, ask: Ask): Shape | null {
  const [first, ...rest] = call.given.map(({ value }) => value);
  if (path === 'URI.parse') return { kind: 'address', of: ask.value(first) };
  if (/^(?:Keyword|Map)\.(?:get|fetch!?)$/.test(path))
    return applyMethod(
      ask.shape(first),
      'fetch',
      rest.map((each) => ask.shape(each)),
    );
  if (/^(?:Keyword|Map)\.(?:merge|put)$/.test(path)) {
    const [, key, value] = call.given;
    const given =
      value && key?.value.kind === 'text'
        ? [{ ...value, key: key.value.text }]
        : call.given.slice(1).map((each) => ({ ...each, isSpread: each.key === null }));
    return applyMethod(ask.shape(first), 'merge', [ask.table({ ...call, entries: given })]);
  }
  return /^Application\.(?:get_env|fetch_env!|compile_env!?)$/.test(path) ? applicationSetting(call, ask) : null;
}
