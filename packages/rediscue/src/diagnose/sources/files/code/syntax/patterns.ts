import { bind, type Cursor, inside, isSign, peek, spanTo } from './cursor.ts';
import type { Node } from './tree.ts';

/** `{ a, b: c = 1, ...rest }`, `[a, b]`: names that get the parts of one value. */
export function pattern(c: Cursor, of: Node): void {
  const isList = isSign(peek(c), '[');
  inside(c, () => {
    for (let index = 0; peek(c); index += 1) {
      const isRest = isSign(peek(c), '...');
      if (isRest) c.at += 1;
      const token = peek(c);
      if (token && !isSign(token, ',')) part(c, of, isList ? `${index}` : null, isRest);
      while (peek(c) && !isSign(peek(c), ',')) c.at += 1;
      c.at += 1;
    }
  });
}

function part(c: Cursor, of: Node, index: string | null, isRest: boolean): void {
  const token = peek(c);
  const { from } = token ?? { from: 0 };
  const [text = token?.text ?? ''] = token?.pieces ?? [];
  const key = index ?? (typeof text === 'string' ? text : '');
  if (index === null) c.at += 1;
  if (index === null && isSign(peek(c), ':')) c.at += 1;
  else if (index === null) c.at -= 1;
  const target = peek(c);
  const start = c.at;
  const span = { ...spanTo(c, from), from, to: token?.to ?? from };
  const item: Node = { kind: 'item', of, key: { kind: 'text', text: key, ...span }, ...span };
  c.at = target?.kind === 'word' ? start + 1 : Math.min((c.partner[start] ?? c.end) + 1, c.end);
  const end = c.at;
  const isGiven = isSign(peek(c), '=');
  if (isGiven) c.at += 1;
  const otherwise = isGiven ? c.expression() : null;
  const value: Node = otherwise ? { kind: 'first', values: [item, otherwise], yields: 'unset', ...span } : item;
  if (target?.kind === 'word') bind(c, target.text, { value: isRest ? of : value, from });
  else if (isSign(target, '{') || isSign(target, '[')) {
    const behind = c.at;
    c.at = start;
    pattern(c, value);
    c.at = Math.max(end, behind);
  }
}
