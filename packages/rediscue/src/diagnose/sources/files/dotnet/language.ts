import type { Language } from '../code/language.ts';
import type { Shape } from '../code/shape.ts';
import { asValue } from '../code/shape.ts';
import { type Grammar, slashComments, words } from '../code/syntax/grammar.ts';
import type { Source } from '../code/syntax/tree.ts';
import { type ClientPart, joinedValue, textValue, type Value } from '../settings/index.ts';
import type { Configuration } from './configuration.ts';

const hole = /(?<!\{)\{(?!\{)/y;
const grammar: Grammar = {
  comments: [
    ...slashComments,
    /#(?:region|endregion|if|elif|else|endif|pragma|nullable|define|undef|warning|error|line)\b[^\n]*/y,
  ],
  texts: [
    { open: /\$+"""/y, close: '"""', escapes: 'none', hole, isLong: true },
    { open: /"""/y, close: '"""', escapes: 'none', isLong: true },
    { open: /(?:\$@|@\$)"/y, close: '"', escapes: 'doubled', hole, isLong: true },
    { open: /@"/y, close: '"', escapes: 'doubled', isLong: true },
    { open: /\$"/y, close: '"', escapes: 'all', hole },
    { open: /"/y, close: '"', escapes: 'all' },
    { open: /'/y, close: "'", escapes: 'all' },
  ],
  word: /@?[\p{L}_][\p{L}\p{N}_]*/uy,
  blocks: 'braces',
  endsWithLine: false,
  member: words('. ::'),
  join: words('+'),
  typeFirst: true,
  arrows: true,
  initializers: true,
  functions: words('-'),
  types: words('class interface struct record enum'),
  modifiers: words(
    'public private protected internal static readonly const sealed abstract override virtual async partial extern ' +
      'volatile unsafe required file var ref',
  ),
  imports: words('using global namespace'),
};

/** C#, with the settings of the application that is read. */
export function languageFor(configuration: Configuration): Language {
  return {
    grammar,
    readers: {
      'Environment.GetEnvironmentVariable': { key: 0 },
      'System.Environment.GetEnvironmentVariable': { key: 0 },
      'Env.GetString': { key: 0, otherwise: 1 },
      'DotNetEnv.Env.GetString': { key: 0, otherwise: 1 },
    },
    passing: /^(?:(?:int|bool|Int32|Boolean|Convert|Uri|string)\.\w+|Uri|nameof)$/,
    formats: /^string\.Format$/i,
    imported,
    forms: {
      endpoints,
      connection_name: (shape) => [{ setting: 'URL', value: connectionNamed(shape, configuration) }],
    },
    known: (call, _, ask) => configuration.valueAt(call, ask),
    setting: (node, ask) => configuration.valueAt(node, ask),
  };
}

/** All of a file's namespaces may have the name; where none is about Redis, others of the project bring them along. */
function imported(part: string, source: Source): { from: string; name: string } {
  const isOwn = source.scopes.some(({ kind, name }) => kind === 'type' && name === part);
  const spaces = source.imports
    .map(({ text }) => text)
    .filter((text) => /^(?:using )?(?:StackExchange|FreeRedis|CSRedis|ServiceStack)/.test(text));
  return { from: isOwn ? '' : spaces.join(' ') || '*', name: part };
}

const connectionNamed = (shape: Shape, configuration: Configuration): Value => {
  const name = asValue(shape);
  return name.kind === 'text' ? configuration.connection(name.text, name.place) : name;
};

/** `{ { "cache", 6379 } }`, `{ "cache:6379" }`. */
function endpoints(shape: Shape): ClientPart[] {
  if (shape.kind !== 'items') return [{ setting: 'URL', value: asValue(shape), form: 'host' }];
  const pairs = shape.items.map((item) =>
    item.kind === 'items' ? item.items.map((each) => asValue(each)) : [asValue(item)],
  );
  const [[host, port] = []] = pairs;
  if (pairs.length === 1 && host && port)
    return [
      { setting: 'HOST', value: host },
      { setting: 'PORT', value: port },
    ];
  if (pairs.length === 1 && host) return [{ setting: 'URL', value: host, form: 'host' }];
  const nodes = pairs.flatMap(([first, second]) => {
    if (!first) return [];
    return [second ? joinedValue([first, textValue(':', shape.place), second], shape.place) : first];
  });
  return [{ setting: 'CLUSTER_NODES', value: { kind: 'list', items: nodes, place: shape.place } }];
}
