import {
  bind,
  type Cursor,
  inside,
  isOver,
  isSign,
  isWord,
  openScope,
  peek,
  skipGroup,
  spanTo,
  unknownTo,
} from './cursor.ts';
import { within } from './functions.ts';
import { lastName, type Node } from './tree.ts';

const maxArms = 20;
/** A call that ends the program has no value. */
const ends = /^(?:panic|unreachable|todo|unimplemented|exit|raise|bail|return)$/;

/** The rest of a match: `x { Ok(url) => url, Err(_) => "redis://…" }`. A name in a pattern is the value. */
export function choice(c: Cursor, from: number): Node {
  const outer = c.isHead;
  c.isHead = true;
  const test = c.expression();
  c.isHead = outer;
  if (isWord(peek(c), 'do')) c.at += 1;
  if (!isSign(peek(c), '{')) return unknownTo(c, from);
  const values: Node[] = [];
  inside(
    c,
    () => {
      while (peek(c)) {
        const start = c.at;
        const value = armAt(c, test);
        if (value && !isEnd(value) && values.length < maxArms) values.push(value);
        if (isSign(peek(c), ',') || c.at === start) c.at += 1;
      }
    },
    false,
  );
  const [first = unknownTo(c, from), ...others] = values;
  return others.reduce<Node>((met, unmet) => ({ kind: 'either', test, met, unmet, ...spanTo(c, from) }), first);
}

function armAt(c: Cursor, test: Node): Node | null {
  const { from } = peek(c) ?? { from: 0 };
  return within(c, openScope(c, 'block', '', from), () => {
    while (peek(c) && !isArrow(c)) {
      const token = peek(c);
      if (token?.kind === 'word' && /^[a-z]/.test(token.text)) bind(c, token.text, { value: test, from: token.from });
      c.at += 1;
    }
    c.at += 1;
    if (isSign(peek(c), '{')) return inside(c, () => c.statements(), false);
    const value = peek(c) ? c.expression() : null;
    // More statements up to the next pattern.
    while (peek(c) && !isSign(peek(c), ',') && !isOver(c)) {
      if (/^[([{]$/.test(peek(c)?.text ?? '')) skipGroup(c);
      else c.at += 1;
    }
    return value;
  });
}

const isArrow = (c: Cursor): boolean => isSign(peek(c), '=>') || isSign(peek(c), '->');
const isEnd = (node: Node): boolean => node.kind === 'call' && ends.test(lastName(node.callee));
