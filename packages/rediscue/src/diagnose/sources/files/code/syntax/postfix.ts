import { callOf, parseArguments, tableOf } from './arguments.ts';
import {
  bindGrown,
  type Cursor,
  inside,
  isOver,
  isSign,
  isWord,
  maxDepth,
  peek,
  skipGroup,
  spanTo,
  unknownTo,
} from './cursor.ts';
import type { Token } from './lexer.ts';
import { primary } from './operands.ts';
import { lastName, type Node } from './tree.ts';
import { skipAngles, typeAt } from './types.ts';

/** Members may follow in the next line. */
const goesOn = /^(?:\.|\?\.|&\.|->|::)$/;
/** Words after a name that aren't its arguments. */
const between = /^(?:and|as|do|else|end|if|in|is|or|rescue|then|unless|until|when|while)$/;

/** A value with all that follows and belongs to it: members, items, calls. */
export function operand(c: Cursor): Node {
  if (c.depth >= maxDepth) {
    const from = peek(c)?.from ?? c.source.text.length;
    c.source.tooDeepAt ??= from;
    c.at = c.end;
    return unknownTo(c, from);
  }
  c.depth += 1;
  let node = primary(c);
  c.depth -= 1;
  for (let token = peek(c); token; token = peek(c)) {
    if (isOver(c) && !(token.isFirst && token.kind === 'sign' && goesOn.test(token.text))) break;
    const next = token.kind === 'sign' ? behind(c, node, token) : null;
    const called = next ?? (isBareArgument(c, node, token) ? bareCall(c, node) : null) ?? doneWith(c, node);
    if (called === null) break;
    node = called;
  }
  return madeAlone(c, node);
}

/** `f do … end` without arguments. */
const doneWith = (c: Cursor, node: Node): Node | null =>
  isPath(node) && c.grammar.bareCalls && isWord(peek(c), 'do') && isSign(peek(c, 1), '{')
    ? withBlock(c, callOf(c, node, [], node.from, false))
    : null;

/** `Redis.new` calls, though nothing follows. */
const madeAlone = (c: Cursor, node: Node): Node =>
  c.grammar.bareCalls && node.kind === 'member' && node.name === 'new' ? callOf(c, node, [], node.from, false) : node;

const isPath = (node: Node): boolean => node.kind === 'name' || node.kind === 'member';

/** Null if the token doesn't continue the value. */
function behind(c: Cursor, node: Node, token: Token): Node | null {
  const { text } = token;
  if (c.grammar.member.has(text) || text === '?.' || text === '&.') return memberOf(c, node);
  switch (text) {
    case '(':
      if (c.grammar.bareCalls && !token.isClose) return null;
      return withBlock(
        c,
        callOf(
          c,
          node,
          inside(c, () => parseArguments(c)),
          node.from,
          false,
        ),
      );
    case '[':
      if (c.grammar.typedTables && node.kind === 'name' && node.name === 'map') return mapOf(c, node);
      return c.grammar.bareCalls && !token.isClose ? null : itemOf(c, node);
    case '{':
      if (c.isHead) return null;
      if (c.grammar.typedTables && isPath(node) && /^[A-Z]/.test(lastName(node))) return tableOf(c, node.from, node);
      if (!c.grammar.bareCalls && !c.grammar.braceIsFunction) return null;
      if (node.kind === 'call') return node.block === null ? withBlock(c, node) : null;
      return isPath(node) ? withBlock(c, callOf(c, node, [], node.from, false)) : null;
    case '<': {
      const start = c.at;
      const isCalled = isPath(node) && token.isClose && c.grammar.blocks === 'braces' && skipAngles(c);
      if (isCalled && peek(c)?.kind === 'sign' && /^(?:[({.),;]|::)$/.test(peek(c)?.text ?? '')) return node;
      c.at = start;
      return null;
    }
    case '!':
      if (!token.isClose || isSign(peek(c, 1), '=')) return null;
      c.at += 1;
      return node;
    case '+':
    case '-': {
      // `count++`
      const next = peek(c, 1);
      if (c.grammar.blocks !== 'braces' || !token.isClose || !isSign(next, text) || !next?.isClose) return null;
      bindGrown(c, node, null);
      c.at += 2;
      return node;
    }
    default:
      return null;
  }
}

/** Go's `map[string]string{ … }`. */
function mapOf(c: Cursor, node: Node): Node | null {
  const start = c.at;
  skipGroup(c);
  const type = typeAt(c);
  if (type && isSign(peek(c), '{')) return tableOf(c, node.from, null);
  c.at = start;
  return null;
}

function memberOf(c: Cursor, node: Node): Node | null {
  const next = peek(c, 1);
  if (next?.kind === 'word' || next?.kind === 'number') {
    const of = madeAlone(c, node);
    c.at += 2;
    const member: Extract<Node, { kind: 'member' }> = { kind: 'member', of, name: next.text, ...spanTo(c, node.from) };
    if (c.grammar.isScript && /^[A-Z][A-Z0-9_]+$/.test(next.text)) c.source.items.push(member);
    return member;
  }
  if (next?.kind !== 'sign') return null;
  c.at += 1;
  // Go's `x.(Type)`, Rust's `collect::<Vec<_>>()`, JavaScript's `f?.()` and `x?.[0]`.
  if (next.text === '<') skipAngles(c);
  else if (next.text === '(' && c.grammar.typedTables) skipGroup(c);
  return node;
}

function itemOf(c: Cursor, node: Node): Node {
  const key = inside(c, () => (peek(c) ? c.expression() : null));
  if (key === null) return node;
  const item: Extract<Node, { kind: 'item' }> = { kind: 'item', of: node, key, ...spanTo(c, node.from) };
  c.source.items.push(item);
  return item;
}

function withBlock(c: Cursor, call: Extract<Node, { kind: 'call' }>): Node {
  const takes = c.grammar.bareCalls || c.grammar.braceIsFunction;
  if (c.grammar.bareCalls && isWord(peek(c), 'do') && isSign(peek(c, 1), '{')) c.at += 1;
  if (takes && isSign(peek(c), '{') && !isOver(c) && !c.isHead) {
    const made = c.function();
    if (made?.kind === 'function') Object.assign(call, { block: made, to: made.to });
  }
  return call;
}

/** Whether this token is an argument of a call without brackets: `puts x`, `redis [1]`, `f *all`. */
function isBareArgument(c: Cursor, node: Node, token: Token): boolean {
  if (!c.grammar.bareCalls || !isPath(node) || token.isClose) return false;
  if (token.kind !== 'sign') return !(token.kind === 'word' && between.test(token.text));
  if (/^(?:[(%[]|::|->)$/.test(token.text)) return true;
  // `a * b` has spaces on both sides, `f *all` does not.
  return /^(?:\*\*?|&|-|:)$/.test(token.text) && peek(c, 1)?.isClose === true;
}

function bareCall(c: Cursor, callee: Node): Node {
  return withBlock(c, callOf(c, callee, parseArguments(c, true), callee.from, false));
}
