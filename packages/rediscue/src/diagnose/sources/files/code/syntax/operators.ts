import { callOf, parseArguments } from './arguments.ts';
import {
  bind,
  bindGrown,
  type Cursor,
  grown,
  isOver,
  isSign,
  isWord,
  maxDepth,
  peek,
  skipGroup,
  spanTo,
  unknownTo,
} from './cursor.ts';
import { exportedName } from './modules.ts';
import { lastName, type Node, type Scope } from './tree.ts';
import { skipType } from './types.ts';

/** How strongly operators hold together, the weakest first. */
const powers = new Map<string, number>();
for (const [index, signs] of [
  '= := ||= ??= += .= -= *= /= |=',
  '? if',
  '?? ?:',
  '|| or',
  '&& and',
  '== === != !== < > <= >= =~ !~ <=> in is instanceof not',
  '| ^ & .. ... |>',
  '+ - <> << .',
  '* / % **',
  'as satisfies',
].entries())
  for (const sign of signs.split(' ')) powers.set(sign, index + 1);
const assigns = 1;
const compares = 6;

/** Operators with which an expression continues on the next line. */
const goesOn = /^(?:\|\||&&|\?\?|\?:|\?|:|\|>|\+)$/;
/** Longer rows are no addresses. */
const maxParts = 200;

/** Parses one expression, and moves past it. */
export function expression(c: Cursor, minimum = 0): Node {
  const from = peek(c)?.from ?? c.source.text.length;
  if (c.depth >= maxDepth) {
    c.source.tooDeepAt ??= from;
    skipGroup(c);
    return unknownTo(c, from);
  }
  c.depth += 1;
  let left = c.operand();
  for (let token = peek(c); token; token = peek(c)) {
    const power = token.kind === 'sign' || token.kind === 'word' ? (powers.get(token.text) ?? 0) : 0;
    if (power <= minimum || (isOver(c) && !(token.isFirst && token.kind === 'sign' && goesOn.test(token.text)))) break;
    const next = operation(c, left, token.text, power);
    if (next === null) break;
    left = next;
  }
  c.depth -= 1;
  return left;
}

/** The rest of an operation after its left operand; null if the token is no operator here. */
function operation(c: Cursor, left: Node, sign: string, power: number): Node | null {
  const { from } = left;
  if (power === assigns) return assignment(c, left, sign);
  if (sign === '?') return conditional(c, left);
  if (sign === 'if') return c.grammar.blocks === 'indentation' ? invertedConditional(c, left) : null;
  if (sign === '.' && !c.grammar.join.has('.')) return null;
  c.at += 1;
  if (sign === 'as' || sign === 'satisfies') {
    skipType(c);
    return left;
  }
  if ((sign === 'not' && isWord(peek(c), 'in')) || (sign === 'is' && isWord(peek(c), 'not'))) c.at += 1;
  const right = c.expression(power);
  if (c.grammar.grows?.has(sign)) bindGrown(c, left, right);
  const span = spanTo(c, from);
  switch (sign) {
    case '??':
    case '?:':
    case '||':
    case 'or': {
      const yields = sign === '??' || (sign === '?:' && c.grammar.braceIsFunction) ? 'unset' : 'empty';
      const values = [...(left.kind === 'first' && left.yields === yields ? left.values : [left]), right];
      return { kind: 'first', values: values.slice(0, maxParts), yields, ...span };
    }
    // The right side is what counts where the left one is given.
    case '&&':
    case 'and':
      c.source.asked.push(left);
      return { kind: 'either', test: left, met: right, unmet: { kind: 'nothing', ...span }, ...span };
    case '|>':
      if (right.kind === 'call' && !isLongPipe(left))
        right.given.unshift({ key: null, value: left, isSpread: false, from, to: left.to });
      return right;
    // `"redis://%s" % host`, with several in a list.
    case '%':
      if (left.kind === 'text') {
        const given = right.kind === 'table' ? right.entries : [{ key: null, value: right, isSpread: false, ...span }];
        return callOf(c, { kind: 'member', of: left, name: sign, ...span }, given, from, false);
      }
      return { kind: 'unknown', ...span };
    default:
      if (power === compares) return { kind: 'compared', sign, left, right, ...span };
      return c.grammar.join.has(sign) ? joined(left, right) : { kind: 'unknown', ...span };
  }
}

/** A value that has passed through this many functions is no longer an address. */
function isLongPipe(node: Node): boolean {
  let at: Node | undefined = node;
  for (let steps = 0; steps < 8; steps += 1) {
    if (at?.kind !== 'call') return false;
    at = at.given[0]?.value;
  }
  return true;
}

function joined(left: Node, right: Node): Node {
  const parts = left.kind === 'row' && left.isSum ? left.parts : [left];
  if (parts.length < maxParts) parts.push(right);
  return { kind: 'row', parts, isSum: true, from: left.from, to: right.to, source: left.source };
}

function assignment(c: Cursor, left: Node, sign: string): Node {
  const { from } = left;
  c.at += 1;
  // Python's `options |= { … }` does what `update` does.
  if (sign === '|=') {
    const value = c.expression();
    const update: Node = { kind: 'member', of: left, name: 'update', ...spanTo(c, from) };
    return callOf(c, update, [{ key: null, value, isSpread: false, from: value.from, to: value.to }], from, false);
  }
  const outer = c.holder;
  c.holder = left.kind === 'item' && left.key.kind === 'text' ? left.key.text : lastName(left) || outer;
  const first = c.expression();
  const right = listFrom(c, first);
  c.holder = outer;
  const value = assigned(c, left, sign, right);
  c.source.stores.push({ target: left, value, scope: c.scope, from, to: right.to });
  const exported = c.grammar.isScript ? exportedName(left) : null;
  if (exported !== null) bind(c, exported, { value, from }, c.source.scope);
  const home = homeOf(c, left, sign);
  if (home) bind(c, lastName(left), { value, from }, home);
  return value;
}

/** The value of a name after `name = right`, `name ||= right` or `name += right`. */
function assigned(c: Cursor, left: Node, sign: string, right: Node): Node {
  if (sign === '=' || sign === ':=') return right;
  if (sign !== '||=' && sign !== '??=') return grown(c, left.from, right);
  return { kind: 'first', values: [left, right], yields: 'unset', ...spanTo(c, left.from) };
}

/** `stores = :redis_cache_store, { … }`: several values without brackets are a list. */
export function listFrom(c: Cursor, first: Node): Node {
  if (c.grammar.blocks === 'braces' || c.isGrouped || !isSign(peek(c), ',')) return first;
  c.at += 1;
  const { from } = first;
  const entries = [{ key: null, value: first, isSpread: false, from, to: first.to }, ...parseArguments(c, true)];
  return { kind: 'table', type: null, entries, scope: c.scope, holder: c.holder, ...spanTo(c, from) };
}

/** The scope whose name gets the value; null where it is no name. */
function homeOf(c: Cursor, target: Node, sign: string): Scope | null {
  const isOwn =
    (target.kind === 'member' && target.of.kind === 'name' && /^(?:\$?this|self|cls)$/.test(target.of.name)) ||
    (target.kind === 'name' && target.name.startsWith('@'));
  let scope: Scope | null = c.scope;
  if (isOwn) while (scope && scope.kind !== 'type' && scope.parent) scope = scope.parent;
  else if (target.kind !== 'name') return null;
  else if (sign !== ':=' && !c.isDeclaring && !c.grammar.assignsLocally)
    while (scope && !scope.names.has(target.name)) scope = scope.parent;
  return scope ?? c.scope;
}

function conditional(c: Cursor, test: Node): Node {
  const next = peek(c, 1);
  c.source.asked.push(test);
  c.at += 1;
  // Rust's `value?`.
  if (!next || (next.kind === 'sign' && /^[;,).?\]}]$/.test(next.text)) || isOver(c)) return test;
  const met = c.expression(1);
  if (!isSign(peek(c), ':')) return met;
  c.at += 1;
  return { kind: 'either', test, met, unmet: c.expression(1), ...spanTo(c, test.from) };
}

/** `a if test else b`. */
function invertedConditional(c: Cursor, met: Node): Node {
  c.at += 1;
  const test = c.expression(2);
  c.source.asked.push(test);
  if (!isWord(peek(c), 'else')) return met;
  c.at += 1;
  return { kind: 'either', test, met, unmet: c.expression(1), ...spanTo(c, met.from) };
}
