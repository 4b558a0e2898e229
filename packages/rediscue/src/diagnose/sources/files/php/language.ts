import type { Ask, Language } from '../code/language.ts';
import { applyMethod } from '../code/methods.ts';
import type { Shape } from '../code/shape.ts';
import { type Grammar, slashComments, words } from '../code/syntax/grammar.ts';
import { type Call, pathOf, type Source } from '../code/syntax/tree.ts';
import { none } from '../settings/index.ts';
import { forms } from './forms.ts';

const hole = /\{(?=\$)/y;
const name = /\$[\p{L}_]\w*(?:->\w+)?/uy;

const grammar: Grammar = {
  comments: [...slashComments, /#(?!\[)[^\n]*/y],
  texts: [
    { open: /<<<'(?<id>\w+)'/y, close: '', escapes: 'none', isLong: true },
    { open: /<<<"?(?<id>\w+)"?/y, close: '', escapes: 'all', hole, name, isLong: true },
    { open: /"/y, close: '"', escapes: 'all', hole, name, isLong: true },
    { open: /'/y, close: "'", escapes: 'quotes', isLong: true },
  ],
  word: /\$?\\?[\p{L}_][\p{L}\p{N}_]*(?:\\[\p{L}_][\p{L}\p{N}_]*)*/uy,
  island: { open: /<\?(?:php\b|=)?/i, close: '?>' },
  blocks: 'braces',
  endsWithLine: false,
  member: words('-> ::'),
  join: words('.'),
  tableWord: 'array',
  typeFirst: true,
  assignsLocally: true,
  functions: words('function fn'),
  types: words('class interface trait enum'),
  modifiers: words('public private protected static readonly var const final abstract'),
  imports: words('use namespace'),
};

export const php: Language = {
  grammar,
  readers: {
    env: { key: 0, otherwise: 1 },
    // The second argument of `getenv` itself is no default.
    getenv: { key: 0 },
    getenv_docker: { key: 0, otherwise: 1 },
    get_env: { key: 0, otherwise: 1 },
    env_get: { key: 0, otherwise: 1 },
    getEnv: { key: 0, otherwise: 1 },
    'Env.get': { key: 0, otherwise: 1 },
    'Env.getOrFail': { key: 0 },
  },
  environment: /^\$_(?:ENV|SERVER)$/,
  passing:
    /^(?:[lr]?trim|strval|intval|boolval|strtolower|(?:raw)?url(?:de|en)code|array_(?:filter|values)|filter_var)$/,
  formats: /^sprintf$/,
  forms,
  settings: {
    server: 'stream',
    host: 'stream',
    redis_host: 'stream',
    hostname: 'stream',
    url: 'dsn',
    dsn: 'dsn',
    uri: 'dsn',
    dbindex: 'db',
    base: 'db',
    auth: 'auth',
    password: 'auth',
    scheme: 'scheme',
    unix_socket: 'socket',
    unixsocket: 'socket',
    backend_options: 'inner',
    options: 'inner',
  },
  imported,
  isSettings: () => true,
  named: defined,
  known,
};

/** Resolves the short name of a class in a file. */
function imported(part: string, source: Source): { from: string; name: string } {
  const [first = '', ...rest] = part.replace(/^\\/, '').split('\\');
  const full = (path: string) => [path, ...rest].join('\\');
  const named = (from: string) => ({ from, name: from.replace(/^.*\\/s, '') });
  if (part.startsWith('\\')) return named(full(first));
  let space = '';
  for (const { text, from } of source.imports) {
    if (/namespace\s+$/.test(source.text.slice(Math.max(0, from - 20), from))) space = `${text.trim()}\\`;
    // `A\{B, C as D}`
    const [, prefix = '', group] = /^([^{]*)\{([^}]*)\}/.exec(text) ?? [];
    for (const clause of (group ?? text).split(',').slice(0, 100)) {
      const [, path = '', alias] = /^\s*(?:function\s|const\s)?\s*([\w\\]+)(?:\s+as\s+(\w+))?\s*$/.exec(clause) ?? [];
      if ((alias ?? path.replace(/^.*\\/s, '')).toLowerCase() === first.toLowerCase())
        return named(full(`${prefix}${path}`.replace(/^\\/, '')));
    }
  }
  return named(space + full(first));
}

/** `define('NAME', …)`. */
function defined(constant: string, ask: Ask): Shape | null {
  const call = ask.project
    .callsOf('define')
    .find(({ given: [first] }) => first?.value.kind === 'text' && first.value.text === constant);
  return call ? ask.shape(call.given[1]?.value) : null;
}

function known({ given }: Call, path: string, ask: Ask): Shape | null {
  const [first, second] = given.map(({ value }) => value);
  if (path === 'explode' || path === 'array_map') return ask.shape(second);
  if (path === 'array_merge' || path === 'array_replace')
    return given
      .map(({ value }) => ask.shape(value))
      .reduce((left, right) => (left.kind === 'table' ? applyMethod(left, 'merge', [right]) : right), none);
  if (path !== 'parse_url') return null;
  const address: Shape = { kind: 'address', of: ask.value(first) };
  const part = second && /^PHP_URL_(\w+)$/.exec(pathOf(second) ?? '')?.[1];
  return part ? applyMethod(address, part.toLowerCase(), []) : address;
}
