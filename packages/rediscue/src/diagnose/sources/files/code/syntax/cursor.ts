import type { Grammar } from './grammar.ts';
import type { Token } from './lexer.ts';
import type { Binding, Node, Scope, Source } from './tree.ts';

/** Deeper brackets are passed over, so that nothing that walks a tree goes too deep. */
export const maxDepth = 160;

/** The parser's position and state. */
export interface Cursor {
  readonly source: Source;
  readonly grammar: Grammar;
  readonly tokens: readonly Token[];
  /** For each bracket the index of the one that fits; the last index for one that nothing closes. */
  readonly partner: Int32Array;
  at: number;
  end: number;
  scope: Scope;
  depth: number;
  /** Between brackets no line ends a statement. */
  isGrouped: boolean;
  /** A brace begins the block of a condition, not a value. */
  isHead: boolean;
  /** `var`, `const`, `let` stand before it: names are new ones. */
  isDeclaring: boolean;
  /** The name that gets the value which is parsed. */
  holder: string | null;
  /** The annotations of the next declaration. */
  annotations: Node[];
  /** The parts of the parser need each other; `minimum`: operators that hold together less strongly end it. */
  expression(minimum?: number): Node;
  operand(): Node;
  /** `fn(x) { … }`, `(x) => …`, `{ |x| … }`; null where none begins. */
  function(): Node | null;
  statement(): Node | null;
  /** All statements up to the end; the last value of them. */
  statements(): Node | null;
  /** Parses an expression that is interpolated into a string. */
  inserted(tokens: readonly Token[]): Node;
}

const openers: ReadonlyMap<string, string> = new Map([
  [')', '('],
  [']', '['],
  ['}', '{'],
]);

/** The bracket that fits to each; those that fit to none are forgiven. */
export function partnersOf(tokens: readonly Token[]): Int32Array {
  const partner = new Int32Array(tokens.length).fill(tokens.length);
  const open: { text: string; index: number }[] = [];
  let index = -1;
  for (const { kind, text } of tokens) {
    index += 1;
    if (kind !== 'sign') continue;
    if (text === '(' || text === '[' || text === '{') open.push({ text, index });
    const wanted = openers.get(text);
    if (wanted === undefined) continue;
    let last = open.length - 1;
    while (last >= 0 && open.length - last < maxDepth * 4 && open[last]?.text !== wanted) last -= 1;
    if (open[last]?.text !== wanted) continue;
    // Brackets left open inside end here too.
    for (const each of open.splice(last)) partner[each.index] = index;
  }
  return partner;
}

export const peek = (c: Cursor, ahead = 0): Token | undefined =>
  c.at + ahead < c.end ? c.tokens[c.at + ahead] : undefined;

export const isSign = (token: Token | undefined, text: string): boolean =>
  token?.kind === 'sign' && token.text === text;
export const isWord = (token: Token | undefined, text: string): boolean =>
  token?.kind === 'word' && token.text === text;

/** Parses the content of the bracket at the cursor, and moves past its partner. */
export function inside<T>(c: Cursor, parse: () => T, isGrouped = true): T {
  const to = Math.min(c.partner[c.at] ?? c.end, c.end);
  const outer = { end: c.end, isGrouped: c.isGrouped, isHead: c.isHead, holder: c.holder };
  Object.assign(c, { at: c.at + 1, end: to, isGrouped, isHead: false });
  const result = parse();
  Object.assign(c, outer, { at: to + 1 });
  return result;
}

/** Skips the bracket at the cursor and its content. */
export function skipGroup(c: Cursor): void {
  c.at = Math.min((c.partner[c.at] ?? c.end) + 1, c.end);
}

/** Whether the statement ends here: at its line's end, a semicolon, or the end of the enclosing construct. */
export function isOver(c: Cursor): boolean {
  const token = peek(c);
  if (!token || isSign(token, ';')) return true;
  // In languages whose calls need no brackets, a list continues after a comma.
  const goesOn = c.grammar.bareCalls && isSign(c.tokens[c.at - 1], ',');
  return token.isFirst && c.grammar.endsWithLine && !c.isGrouped && !goesOn;
}

/** From an offset to the cursor. */
export const spanTo = (c: Cursor, from: number): { from: number; to: number; source: Source } => ({
  from,
  to: Math.max(from, c.tokens[c.at - 1]?.to ?? from),
  source: c.source,
});

export const unknownTo = (c: Cursor, from: number): Node => ({ kind: 'unknown', ...spanTo(c, from) });

const maxBindings = 4_000;

export function bind(c: Cursor, name: string, given: Partial<Binding> & { from: number }, scope = c.scope): void {
  const binding: Binding = { name, value: null, type: '', index: null, annotations: [], scope, ...given };
  const known = scope.names.get(name);
  if (!known) scope.names.set(name, [binding]);
  else if (known.length < maxBindings) known.push(binding);
}

/** A name whose text was added to, perhaps in a loop: only a part of its value is known. */
export function bindGrown(c: Cursor, target: Node, added: Node | null): void {
  if (target.kind !== 'name') return;
  let scope: Scope | null = c.scope;
  while (scope && !scope.names.has(target.name)) scope = scope.parent;
  if (scope) bind(c, target.name, { value: grown(c, target.from, added), from: target.from }, scope);
}

/** An unknown value with this appended. */
export const grown = (c: Cursor, from: number, added: Node | null): Node => ({
  kind: 'row',
  parts: [unknownTo(c, from), ...(added ? [added] : [])],
  ...spanTo(c, from),
});

export function openScope(c: Cursor, kind: Scope['kind'], name: string, from: number): Scope {
  const scope: Scope = {
    kind,
    name,
    parent: c.scope,
    source: c.source,
    names: new Map(),
    parameters: [],
    returns: [],
    annotations: c.annotations,
    given: [],
    from,
    to: from,
  };
  c.annotations = [];
  c.source.scopes.push(scope);
  return scope;
}
