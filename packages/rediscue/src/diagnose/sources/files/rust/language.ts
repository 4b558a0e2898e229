import { rustLibraries } from '../../clients/rust.ts';
import type { Ask, Language } from '../code/language.ts';
import type { Shape } from '../code/shape.ts';
import { type Grammar, name, slashComments, words } from '../code/syntax/grammar.ts';
import type { Call, Source } from '../code/syntax/tree.ts';
import { joinedValue, textValue } from '../settings/index.ts';

const grammar: Grammar = {
  // `vec![…]` is a list like any other.
  comments: [...slashComments, /vec!(?=\s*\[)/y],
  texts: [
    { open: /b?r##"/y, close: '"##', escapes: 'none', isLong: true },
    { open: /b?r#"/y, close: '"#', escapes: 'none', isLong: true },
    { open: /b?r"/y, close: '"', escapes: 'none', isLong: true },
    { open: /b?"/y, close: '"', escapes: 'all', isLong: true },
    // A lifetime has no second quote.
    { open: /b?'(?=(?:[^'\\\n]|\\[^\n]{1,10})')/y, close: "'", escapes: 'all' },
  ],
  word: name,
  blocks: 'braces',
  endsWithLine: false,
  member: words('. ::'),
  join: words('+'),
  grows: words('push_str'),
  typedTables: true,
  taggedFields: true,
  returnsLast: true,
  arms: words('match'),
  functions: words('fn'),
  types: words('struct enum trait impl mod union'),
  modifiers: words('pub let const static mut async unsafe extern'),
  imports: words('use'),
};

export const rust: Language = {
  grammar,
  readers: Object.fromEntries(
    [
      'std.env.var',
      'env.var',
      'var',
      'std.env.var_os',
      'env.var_os',
      'dotenvy.var',
      'dotenv.var',
      'env',
      'option_env',
    ].map((path) => [path, { key: 0 }]),
  ),
  passing: /^(?:String\.from|Some|Ok|Url\.parse|url\.Url\.parse|(?:Box|Arc|Rc)\.new|Cow\.(?:from|Borrowed|Owned))$/,
  formats: /^format$/,
  imported,
  known,
};

/** `use redis::{aio::ConnectionManager, Client as Redis};`; of modules within a crate only the last name counts. */
function imported(part: string, source: Source): { from: string; name: string } {
  for (const { text } of source.imports) {
    const crate = /^(?:::)?(\w+)/.exec(text)?.[1] ?? '';
    const named = new RegExp(`\\b(\\w+)\\s+as\\s+${part}\\b`).exec(text)?.[1];
    if (named !== undefined && crate !== named) return { from: crate, name: named };
    if (crate !== part && new RegExp(`\\b${part}\\b\\s*(?:[,};]|$)`).test(text)) return { from: crate, name: part };
  }
  const crate = /^\p{Lu}/u.test(part) && !isDeclared(part, source) ? crateOfAll(source) : undefined;
  return crate === undefined ? { from: part, name: '' } : { from: crate, name: part };
}

const isDeclared = (part: string, { scopes }: Source): boolean =>
  scopes.some(({ kind, name: own }) => kind === 'type' && own === part);

/** `use fred::prelude::*;`: of several, the crate that makes clients. */
const crateOfAll = ({ imports }: Source): string | undefined =>
  imports
    .flatMap(({ text }) => (text.includes('*') ? (/^(?:::)?(\w+)/.exec(text)?.[1] ?? []) : []))
    .find((crate) => rustLibraries.some(({ from }) => from?.test(crate)));

/** `ConnectionAddr::Tcp(host, port)`. */
function known(call: Call, path: string, ask: Ask): Shape | null {
  if (!/(?:^|\.)ConnectionAddr\.(?:Tcp|TcpTls)$/.test(path)) return null;
  const place = call.source.at(call);
  const [host, port] = call.given.map(({ value }) => ask.value(value));
  return host && port ? joinedValue([host, textValue(':', place), port], place) : null;
}
