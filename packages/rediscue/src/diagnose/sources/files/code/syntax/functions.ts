import { bind, type Cursor, inside, isOver, isSign, openScope, peek, spanTo } from './cursor.ts';
import { pattern } from './patterns.ts';
import type { Node, Scope } from './tree.ts';
import { skipType } from './types.ts';

/** Parses something within a new scope. */
export function within<T>(c: Cursor, scope: Scope, parse: () => T): T {
  const outer = c.scope;
  c.scope = scope;
  const result = parse();
  c.scope = outer;
  scope.to = c.tokens[c.at - 1]?.to ?? scope.from;
  return result;
}

/** A function of any form; null where none begins at the cursor, which then stays. */
export function functionAt(c: Cursor): Node | null {
  const token = peek(c);
  if (!token) return null;
  const { from, text } = token;
  const start = c.at;
  if (token.kind === 'word') {
    c.at += 1;
    if (isSign(peek(c), '.') || isSign(peek(c), '=') || isSign(peek(c), ',')) {
      c.at = start;
      return null;
    }
    if (text === 'lambda') return lambda(c, from);
    // `function name`, and a method's receiver: `func (s *Store) Name`.
    const hasReceiver =
      c.grammar.typedTables && isSign(peek(c), '(') && c.tokens[(c.partner[c.at] ?? c.end) + 1]?.kind === 'word';
    const receiver = hasReceiver ? receiverAt(c) : null;
    const made = declared(c, nameAt(c), from);
    if (receiver && made.kind === 'function') bind(c, receiver.name, { ...receiver, from }, made.scope);
    return made;
  }
  if (text === '(') return declared(c, '', from);
  const scope = openScope(c, 'function', '', from);
  return within(c, scope, () => {
    if (text === '->') c.at += 1;
    if (isSign(peek(c), '(')) parametersAt(c);
    else if (isSign(peek(c), '|') || isSign(peek(c), '||')) closureParameters(c);
    if (isSign(peek(c), '{')) inside(c, () => body(c), false);
    else if (!isOver(c)) scope.returns.push(c.expression());
    return { kind: 'function', scope, ...spanTo(c, from) };
  });
}

/** `x => …` */
export function arrow(c: Cursor): Node {
  const { from, text } = c.tokens[c.at] ?? { from: 0, text: '' };
  const scope = openScope(c, 'function', '', from);
  return within(c, scope, () => {
    parameter(c, text, from);
    c.at += 2;
    if (isSign(peek(c), '{')) inside(c, () => body(c), false);
    else scope.returns.push(c.expression());
    return { kind: 'function', scope, ...spanTo(c, from) };
  });
}

/** `(s *Store)` */
function receiverAt(c: Cursor): { name: string; type: string } {
  const [name = '', type = ''] = inside(c, () => c.tokens.slice(c.at, c.end))
    .filter(({ kind }) => kind === 'word')
    .map(({ text }) => text);
  return { name, type };
}

/** Ruby's `Type.method` and PHP's `&name` are names too. */
function nameAt(c: Cursor): string {
  if (isSign(peek(c), '&') || isSign(peek(c), '*')) c.at += 1;
  let name = '';
  for (let token = peek(c); token?.kind === 'word' || token?.kind === 'text'; token = peek(c)) {
    name = token.text;
    c.at += 1;
    if (!isSign(peek(c), '.')) break;
    c.at += 1;
  }
  return name;
}

/** Parses a function after its name: parameters, return type and body. */
export function declared(c: Cursor, name: string, from: number): Node {
  const holder = c.scope;
  const scope = openScope(c, 'function', name, from);
  if (name !== '') bind(c, name, { value: { kind: 'function', scope, ...spanTo(c, from) }, from }, holder);
  return within(c, scope, () => {
    skipTypeParameters(c);
    if (isSign(peek(c), '(')) parametersAt(c);
    while (peek(c) && !isOver(c) && !/^(?:\{|=>|=|;)$/.test(peek(c)?.text ?? '')) {
      const at = c.at;
      const outer = c.isHead;
      c.isHead = true;
      skipType(c);
      c.isHead = outer;
      if (c.at === at) c.at += 1;
    }
    if (isSign(peek(c), '{')) inside(c, () => body(c), false);
    else if (isSign(peek(c), '=>') || isSign(peek(c), '=')) {
      c.at += 1;
      if (isSign(peek(c), '{') && !c.grammar.braceIsFunction) inside(c, () => body(c), false);
      else scope.returns.push(c.expression());
    }
    return { kind: 'function', scope, ...spanTo(c, from) };
  });
}

function skipTypeParameters(c: Cursor): void {
  if (isSign(peek(c), '<')) skipType(c);
}

/** The statements of a block, whose parameters may stand first: `{ |config| … }`, `{ config -> … }`. */
function body(c: Cursor): void {
  if (isSign(peek(c), '|') || isSign(peek(c), '||')) closureParameters(c);
  else if (c.grammar.braceIsFunction) arrowParameters(c);
  const last = c.statements();
  if (last && c.grammar.returnsLast) c.scope.returns.push(last);
}

function closureParameters(c: Cursor): void {
  c.at += 1;
  if (isSign(c.tokens[c.at - 1], '||')) return;
  for (let steps = 0; steps < 40 && peek(c) && !isSign(peek(c), '|'); steps += 1) {
    const token = peek(c);
    if (token?.kind === 'word') parameter(c, token.text, token.from);
    c.at += 1;
  }
  c.at += 1;
}

function arrowParameters(c: Cursor): void {
  let to = c.at;
  while (to < Math.min(c.end, c.at + 20) && (c.tokens[to]?.kind === 'word' || isSign(c.tokens[to], ','))) to += 1;
  if (!isSign(c.tokens[to], '->') || to === c.at) return;
  for (const token of c.tokens.slice(c.at, to)) if (token.kind === 'word') parameter(c, token.text, token.from);
  c.at = to + 1;
}

/** `lambda x: value`. */
function lambda(c: Cursor, from: number): Node {
  const scope = openScope(c, 'function', '', from);
  return within(c, scope, () => {
    while (peek(c) && !isSign(peek(c), ':') && !isOver(c)) {
      const token = peek(c);
      if (token?.kind === 'word') parameter(c, token.text, token.from);
      c.at += 1;
    }
    c.at += 1;
    scope.returns.push(c.expression(1));
    return { kind: 'function', scope, ...spanTo(c, from) };
  });
}

function parameter(c: Cursor, name: string, from: number, given: { value?: Node | null; type?: string } = {}): void {
  bind(c, name, { from, annotations: c.annotations, ...given });
  c.annotations = [];
  c.scope.parameters.push(name);
}

/** `(name, name: Type = value, Type name)`. */
export function parametersAt(c: Cursor): void {
  inside(c, () => {
    while (peek(c)) {
      const start = c.at;
      annotationsAt(c);
      if (takenApart(c)) continue;
      const first = c.at;
      let to = first;
      while (to < c.end && !/^[,=:]$/.test(c.tokens[to]?.text ?? '')) to = behindGroup(c, to);
      const names = c.tokens.slice(first, to).filter(({ kind }) => kind === 'word');
      // If the type comes first, the name is the last word before the value.
      const dollar = names.find(({ text }) => text.startsWith('$'));
      const found =
        dollar ?? (c.grammar.typeFirst ? names.at(-1) : names.find(({ text }) => !c.grammar.modifiers.has(text)));
      const type = found && c.grammar.typeFirst ? c.source.text.slice(c.tokens[first]?.from, found.from).trim() : '';
      c.at = to;
      const value = defaultAt(c);
      if (found) parameter(c, found.text, found.from, { value, type: type.slice(0, 200) });
      while (peek(c) && !isSign(peek(c), ',')) c.at = behindGroup(c, c.at);
      c.at = Math.max(c.at, start) + 1;
    }
  });
}

/** `({ host, port = 6379 }) => …`: a parameter without a name, and the names that get its parts. */
function takenApart(c: Cursor): boolean {
  const { from, text } = peek(c) ?? { from: 0, text: '' };
  if (!c.grammar.isScript || !/^[{[]$/.test(text)) return false;
  const start = c.at;
  const name = `{${c.scope.parameters.length}}`;
  c.at = behindGroup(c, start);
  parameter(c, name, from, { value: defaultAt(c) });
  const end = c.at;
  c.at = start;
  pattern(c, { kind: 'name', name, scope: c.scope, ...spanTo(c, from) });
  c.at = end + 1;
  return true;
}

const behindGroup = (c: Cursor, at: number): number =>
  c.tokens[at]?.kind === 'sign' && /^[([{]$/.test(c.tokens[at]?.text ?? '')
    ? Math.min((c.partner[at] ?? c.end) + 1, c.end)
    : at + 1;

/** Parses the type and the default after a parameter's name. */
function defaultAt(c: Cursor): Node | null {
  if (isSign(peek(c), ':')) {
    c.at += 1;
    // Ruby's `host: 'x'` has no type.
    if (c.grammar.bareCalls && peek(c) && !isSign(peek(c), ',')) return c.expression();
    while (peek(c) && !/^[,=]$/.test(peek(c)?.text ?? '')) c.at = behindGroup(c, c.at);
  }
  if (!isSign(peek(c), '=')) return null;
  c.at += 1;
  return peek(c) ? c.expression() : null;
}

/** `@Value("…")`, `#[serde(…)]`. */
export function annotationsAt(c: Cursor): void {
  for (let token = peek(c); token; token = peek(c)) {
    if (isSign(token, '@') && peek(c, 1)?.kind === 'word') {
      c.at += 1;
      c.annotations.push(c.operand());
    } else if (isSign(token, '#') && isSign(peek(c, 1), '[')) {
      c.at += 1;
      c.annotations.push(inside(c, () => c.expression()));
    } else return;
  }
}
