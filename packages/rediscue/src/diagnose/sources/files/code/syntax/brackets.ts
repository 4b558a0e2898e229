import { partnersOf } from './cursor.ts';
import type { Token } from './lexer.ts';

const closers: ReadonlyMap<string, string> = new Map([
  ['(', ')'],
  ['[', ']'],
  ['{', '}'],
]);

/**
 * Closes brackets that nothing closes before the next line that does not belong to them, so that what follows is read.
 * `openAt`: where the first of them is.
 */
export function withClosers(
  tokens: readonly Token[],
  text: string,
): { tokens: readonly Token[]; openAt: number | null } {
  const partner = partnersOf(tokens);
  const open: { index: number; end: number; closer: string }[] = [];
  let index = -1;
  for (const { kind, text: sign } of tokens) {
    index += 1;
    const closer = kind === 'sign' ? closers.get(sign) : undefined;
    const end = partner[index] ?? tokens.length;
    if (closer !== undefined && tokens[end]?.text !== closer) open.push({ index, end, closer });
  }
  if (open.length === 0) return { tokens, openAt: null };
  const lineOf = (at: number) => text.lastIndexOf('\n', at - 1) + 1;
  const indentAt = (at: number) => text.slice(lineOf(at)).search(/\S/);
  const added = new Map<number, string[]>();
  for (const { index, end, closer } of open.slice(0, maxOpen)) {
    const indent = indentAt(tokens[index]?.from ?? 0);
    let at = index + 1;
    while (at < end && !(tokens[at]?.isFirst && indentAt(tokens[at]?.from ?? 0) <= indent)) at += 1;
    // The bracket that was opened last is closed first.
    added.set(at, [closer, ...(added.get(at) ?? [])]);
  }
  const closed = [...tokens];
  // From the end, so that the earlier indexes stay valid.
  for (const [at, signs] of [...added].toSorted(([one], [other]) => other - one))
    closed.splice(at, 0, ...signs.map((sign) => closerAt(sign, tokens[at]?.from ?? text.length)));
  return { tokens: closed, openAt: tokens[open[0]?.index ?? 0]?.from ?? null };
}

/** Each open bracket costs a scan of the rest of the file. */
const maxOpen = 50;

const closerAt = (sign: string, at: number): Token => ({
  kind: 'sign',
  text: sign,
  pieces: [],
  from: at,
  to: at,
  isClose: false,
  isFirst: false,
});
