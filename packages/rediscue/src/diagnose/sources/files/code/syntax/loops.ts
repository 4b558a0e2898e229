import { bind, type Cursor, isSign, isWord, spanTo } from './cursor.ts';
import type { Span } from './tree.ts';

/** Words between a loop's names and what it goes through. */
const between = /^(?:in|of|range|as)$/;
const declares = /^(?:const|let|val|var|final|mut|await|ref)$/;
const maxHead = 24;

/**
 * Binds the names of a loop to its items: `host in hosts`, `const [host, port] of all`, `_, host := range hosts`,
 * `String host : hosts`, `$hosts as $host`. The cursor moves past them, or stays if no loop begins. `body` is the
 * loop's body.
 */
export function loopAt(c: Cursor, body: Span): void {
  const head = c.tokens.slice(c.at, Math.min(c.end, c.at + maxHead));
  const at = head.findIndex((token) =>
    token.kind === 'word' ? between.test(token.text) : isSign(token, ':') && c.grammar.typeFirst === true,
  );
  const isReversed = isWord(head[at], 'as');
  const written = isReversed ? head.slice(at + 1, c.end - c.at) : head.slice(0, Math.max(0, at));
  if (at < 1 || written.some(({ kind, text }) => kind !== 'word' && !/^(?:[(),[\]<>&:=]|:=|=>)$/.test(text))) return;
  const names = written.filter(({ kind, text }) => kind === 'word' && !declares.test(text));
  // In a key and its value, or a type and a name, the item comes last.
  const isLast = isReversed || isWord(head[at], 'range') || isSign(head[at], ':');
  if (!isReversed) c.at += at + 1;
  const of = c.expression();
  const index = (place: number) => (names.length > 1 && !isLast ? place : null);
  for (const [place, { text, from }] of names.entries()) {
    const isItem = !isLast || (place === names.length - 1 && (place > 0 || isReversed));
    if (isItem) bind(c, text, { value: { kind: 'each', of, index: index(place), body, ...spanTo(c, from) }, from });
  }
}

/** Where the block at the cursor ends, or the one statement in its place. */
export function blockEnd(c: Cursor): number {
  let at = isSign(c.tokens[c.at], '{') ? (c.partner[c.at] ?? c.end) : c.at;
  if (at === c.at) while (at < c.end && !isSign(c.tokens[at], ';') && !c.tokens[at + 1]?.isFirst) at += 1;
  return c.tokens[at]?.to ?? c.source.text.length;
}
