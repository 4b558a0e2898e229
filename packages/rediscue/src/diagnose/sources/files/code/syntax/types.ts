import { type Cursor, isOver, isSign, peek, skipGroup, spanTo } from './cursor.ts';
import type { Node } from './tree.ts';

/** Skips a type: names, brackets, and the punctuation of types. */
export function skipType(c: Cursor): void {
  for (let token = peek(c); token; token = peek(c)) {
    if (isSign(token, '<')) {
      if (!skipAngles(c)) return;
    } else if (c.grammar.typedTables && /^(?:interface|struct)$/.test(token.text) && isSign(peek(c, 1), '{')) {
      // Go's `interface{}` has a brace of its own.
      c.at += 1;
      skipGroup(c);
    } else if (isSign(token, '(') || isSign(token, '[') || (isSign(token, '{') && !c.isHead)) skipGroup(c);
    else if (token.kind === 'word' || (token.kind === 'sign' && /^(?:\.|::|\||&|\?|\*|->)$/.test(token.text)))
      c.at += 1;
    else return;
    if (isOver(c)) return;
  }
}

/** Skips `<Type, Other<Type>>`. The cursor stays if there is none. */
export function skipAngles(c: Cursor): boolean {
  if (!isSign(peek(c), '<')) return false;
  const start = c.at;
  let depth = 0;
  for (let steps = 0; steps < 60; steps += 1) {
    const token = peek(c);
    if (!token || (token.kind === 'sign' && !/^(?:[<>.,?|[\]&:()*]|::|=>|<>)$/.test(token.text))) break;
    if (token.text === '<') depth += 1;
    if (token.text === '>') depth -= 1;
    c.at += 1;
    if (depth === 0) return true;
  }
  c.at = start;
  return false;
}

/** The name of a type: `redis.Options`, `*redis.Options`. */
export function typeAt(c: Cursor): Node | null {
  while (isSign(peek(c), '*') || isSign(peek(c), '&')) c.at += 1;
  let type: Node | null = null;
  for (let token = peek(c); token?.kind === 'word'; token = peek(c)) {
    const { text, from } = token;
    c.at += 1;
    type = type
      ? { kind: 'member', of: type, name: text, ...spanTo(c, type.from) }
      : { kind: 'name', name: text, scope: c.scope, ...spanTo(c, from) };
    const next = peek(c);
    if (next?.kind !== 'sign' || !(next.text === '.' || c.grammar.member.has(next.text))) break;
    c.at += 1;
  }
  return type;
}
