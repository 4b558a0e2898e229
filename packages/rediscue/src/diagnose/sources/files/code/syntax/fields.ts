import { bind, type Cursor, inside, isSign, isWord, openScope, peek, skipGroup } from './cursor.ts';
import { annotationsAt, within } from './functions.ts';
import { skipType } from './types.ts';

/**
 * The fields of a struct: `Addr, Host string`, each with its tag, or `pub url: String` after its annotations; structs
 * within it are types of their own.
 */
export function taggedFields(c: Cursor): null {
  while (peek(c)) {
    const names = [];
    const start = c.at;
    annotationsAt(c);
    while (c.grammar.modifiers.has(peek(c)?.text ?? '')) {
      c.at += 1;
      if (isSign(peek(c), '(')) skipGroup(c);
    }
    while (peek(c)?.kind === 'word') {
      const name = peek(c);
      if (name) names.push(name);
      c.at += 1;
      if (!isSign(peek(c), ',')) break;
      c.at += 1;
    }
    const [first] = names;
    if (isSign(peek(c), ':')) c.at += 1;
    const typeFrom = peek(c)?.from ?? 0;
    while (isSign(peek(c), '*')) c.at += 1;
    if (first && isWord(peek(c), 'struct') && isSign(peek(c, 1), '{')) {
      c.at += 1;
      within(c, openScope(c, 'type', first.text, first.from), () => inside(c, () => taggedFields(c), false));
    } else skipType(c);
    const tag = peek(c);
    const type = c.source.text.slice(typeFrom, c.tokens[c.at - 1]?.to ?? typeFrom);
    const isTag = tag?.kind === 'text' && !tag.isFirst;
    const annotations = isTag ? [c.operand()] : c.annotations;
    c.annotations = [];
    for (const { text, from } of names) bind(c, text, { type, annotations, from });
    if (c.at === start) c.at += 1;
  }
  return null;
}
