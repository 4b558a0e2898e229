/**
 * The brace that closes the one at `open`, whatever is between them, as in `${LIMITS:-{"a":1}}`; -1 where none does.
 */
export function closingBrace(text: string, open: number): number {
  let depth = 0;
  for (let at = open; at < text.length; at += 1) {
    if (text[at] === '{') depth += 1;
    else if (text[at] === '}') depth -= 1;
    if (depth === 0) return at;
  }
  return -1;
}
