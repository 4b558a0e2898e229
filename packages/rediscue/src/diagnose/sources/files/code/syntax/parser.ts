import { linesOf } from '../../lines.ts';
import { withBraces } from './blocks.ts';
import { withClosers } from './brackets.ts';
import { type Cursor, partnersOf } from './cursor.ts';
import { functionAt } from './functions.ts';
import type { Grammar } from './grammar.ts';
import { type Token, tokensOf } from './lexer.ts';
import { expression } from './operators.ts';
import { operand } from './postfix.ts';
import { statement, statements } from './statements.ts';
import type { Binding, Node, Scope, Source } from './tree.ts';

/** Parses a file of any language, as far as it can be understood. Never throws; takes no longer than the text is. */
export function parse(file: string, text: string, grammar: Grammar): Source {
  const source = sourceOf(file, text);
  const last = parsePart(source, grammar, source.scope);
  // A file of data is one value.
  if (last && file.endsWith('.json')) source.scope.names.set('exports', [exportOf(last, source.scope)]);
  // Sort calls and tables by position, outer ones first.
  for (const list of [source.calls, source.tables]) list.sort((a, b) => a.from - b.from || b.to - a.to);
  return source;
}

const exportOf = (value: Node, scope: Scope): Binding => ({
  name: 'exports',
  value,
  type: '',
  index: null,
  annotations: [],
  scope,
  from: value.from,
});

/** Parses a part of a file; the last value in it. */
export function parsePart(source: Source, grammar: Grammar, span: { from: number; to: number }): Node | null {
  const { tokens: found, unclosedAt } = tokensOf(source.text, grammar, span);
  const { tokens, openAt } = withClosers(found, source.text);
  // A bracket in a JavaScript regular expression needs no partner. C# may open one twice, after `#if` and `#else`.
  const isFault = openAt !== null && !grammar.isScript && !/^\s*#el(?:se|if)\b/m.test(source.text);
  source.unclosedAt ??= unclosedAt ?? (isFault ? openAt : null);
  return cursorOver(tokens, { source, grammar, scope: source.scope, depth: 0, isGrouped: false }).statements();
}

/** A file of which nothing is parsed yet. */
export function sourceOf(file: string, text: string): Source {
  const lines = linesOf(file, text);
  const source = {
    file,
    text,
    scopes: [],
    calls: [],
    tables: [],
    items: [],
    stores: [],
    imports: [],
    asked: [],
    unclosedAt: null,
    tooDeepAt: null,
    at: ({ from }: { from: number }) => lines.at(from),
  } as unknown as Source;
  const scope: Scope = {
    kind: 'file',
    name: '',
    parent: null,
    source,
    names: new Map(),
    parameters: [],
    returns: [],
    annotations: [],
    given: [],
    from: 0,
    to: text.length,
  };
  source.scope = scope;
  source.scopes.push(scope);
  return source;
}

type ParserState = Pick<Cursor, 'source' | 'grammar' | 'scope' | 'depth' | 'isGrouped'>;

function cursorOver(given: readonly Token[], state: ParserState): Cursor {
  const tokens = withBraces(given, state.source.text, state.grammar);
  const c: Cursor = {
    source: state.source,
    grammar: state.grammar,
    scope: state.scope,
    depth: state.depth,
    isGrouped: state.isGrouped,
    tokens,
    partner: partnersOf(tokens),
    at: 0,
    end: tokens.length,
    isHead: false,
    isDeclaring: false,
    holder: null,
    annotations: [],
    expression: (minimum) => expression(c, minimum),
    operand: () => operand(c),
    function: () => functionAt(c),
    statement: () => statement(c),
    statements: () => statements(c),
    inserted: (inner) => cursorOver(inner, { ...c, depth: c.depth + 1, isGrouped: true }).expression(),
  };
  return c;
}
