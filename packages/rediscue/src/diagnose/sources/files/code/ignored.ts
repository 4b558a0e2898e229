import type { ClientLibrary, Takes } from '../../clients/types.ts';
import type { IgnoredSetting } from '../reading.ts';
import { variablesIn } from '../settings/index.ts';
import { bindingsOf } from './call-context.ts';
import type { Evaluator } from './evaluate.ts';
import { own as ownOf } from './libraries.ts';
import { isUnread } from './options.ts';
import type { Argument } from './syntax/tree.ts';

interface IgnoredOption {
  given: Argument;
  variables: string[];
  /** The setting that the library does read, as it is written in code. */
  instead: string;
}

type Settings = Readonly<Record<string, Takes>>;

/** Tables and names within each other. */
const maxDepth = 8;

/** The first setting that a library ignores, also inside tables, with the variables of all ignored settings. */
export function ignoredIn(
  given: readonly Argument[],
  library: ClientLibrary,
  own: Evaluator,
): IgnoredSetting | undefined {
  const all = allIn(given, library.options ?? {}, library.nested ?? {}, own);
  const [first] = all;
  if (!first) return undefined;
  const { instead } = first;
  const alike = all.filter((each) => each.instead === instead).map((each) => each.given);
  const edits = instead === '' && library.id === 'ioredis' ? urlAsArgument(first.given) : editsFor(instead, alike);
  return {
    name: first.given.key ?? '',
    place: first.given.value.source.at(first.given),
    variables: all.flatMap(({ variables }) => variables),
    by: library.id,
    ...(instead !== '' && { instead }),
    ...(edits.length > 0 && { edits }),
  };
}

function allIn(
  given: readonly Argument[],
  options: Settings,
  nested: Settings,
  own: Evaluator,
  depth = 0,
): IgnoredOption[] {
  // `options = { ...options, host }` contains itself.
  return (depth > maxDepth ? [] : given).flatMap((each): IgnoredOption[] => {
    const { key, value } = each;
    const takes = ownOf(options, key?.toLowerCase() ?? '');
    if (takes && isUnread(takes, own.shape(value)))
      return [{ given: each, variables: variablesIn(own.value(value)), instead: takes.replace(/^\S+ ?/, '') }];
    const isNested = takes === 'nested' || takes === 'settings';
    const isOpen = key === null || takes === 'inner' || isNested;
    const table = value.kind === 'name' ? bindingsOf(value.name, value.scope).at(-1)?.value : value;
    return isOpen && table?.kind === 'table'
      ? allIn(table.entries, isNested ? nested : options, nested, own, depth + 1)
      : [];
  });
}

/** `new Redis({ url: X })` becomes `new Redis(X)`, if it is on one line and has no other options. */
function urlAsArgument(option: Argument): NonNullable<IgnoredSetting['edits']> {
  const { source } = option.value;
  const { from, to } = option;
  const { line } = source.at(option);
  const before = /\bnew [\w.]+\((\{ *)$/.exec(source.text.slice(Math.max(0, from - 80), from))?.[1];
  const after = /^(,? *\})\)/.exec(source.text.slice(to, to + 20))?.[1];
  const written = source.text.slice(from, to);
  // A value with `@` may hold a login.
  const value = /^(?:ur[il]|connectionString) *: *([^\n@]+)$/i.exec(written)?.[1];
  if (before === undefined || after === undefined || value === undefined || line === undefined) return [];
  return [{ line, find: `${before}${written}${after}`, replace: value }];
}

/**
 * Writes another name, such as `connection`, or puts neighbouring settings into a table: `socket: { host, port }`.
 * Without edits, a person has to change the code.
 */
function editsFor(instead: string, all: readonly Argument[]): NonNullable<IgnoredSetting['edits']> {
  const [first] = all;
  const last = all.at(-1);
  if (!first || !last) return [];
  const { source } = first.value;
  const { text } = source;
  const written = (from: number, to: number) => text.slice(from, to);
  const isNamed = all.every(({ from, key }) => new RegExp(`^${key}\\s*:`).test(text.slice(from, from + 80)));
  const isRow = all.every(({ from }, index) => index === 0 || /^\s*,\s*$/.test(written(all[index - 1]?.to ?? 0, from)));
  const whole = written(first.from, last.to);
  const lines = { first: source.at(first).line, last: source.at(last).line };
  // A value may hold a login.
  if (!isNamed || !isRow || whole.includes('@') || lines.first === undefined || lines.last === undefined) return [];
  const name = `${first.key}:`;
  if (/^\w+$/.test(instead)) return all.length === 1 ? [{ line: lines.first, find: name, replace: `${instead}:` }] : [];
  const table = /^(\w+): \{/.exec(instead)?.[0];
  const end = written(last.from, last.to);
  if (table === undefined || end.includes('\n')) return [];
  if (lines.first === lines.last)
    return whole.includes('\n') ? [] : [{ line: lines.first, find: whole, replace: `${table} ${whole} }` }];
  return [
    { line: lines.first, find: name, replace: `${table} ${name}` },
    { line: lines.last, find: end, replace: `${end} }` },
  ];
}
