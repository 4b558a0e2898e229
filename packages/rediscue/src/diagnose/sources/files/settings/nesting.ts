/** Deeper than any code that people write. Parsers need too much memory for unclosed brackets. */
const maxDepth = 250;

/**
 * Offset of the bracket that is nested too deeply to be read; null when there is none. Only `"` begins a string, and
 * none continues in the next line.
 */
export function tooDeepJsonAt(text: string): number | null {
  let depth = 0;
  let quoted = false;
  for (let at = 0; at < text.length; at += 1) {
    const sign = text[at];
    if (sign === '\n' || sign === '\r') quoted = false;
    else if (quoted && sign === '\\') at += 1;
    else if (sign === '"') quoted = !quoted;
    else if (quoted) continue;
    else if (sign === '{' || sign === '[') depth += 1;
    else if (sign === '}' || sign === ']') depth = Math.max(0, depth - 1);
    if (depth > maxDepth) return at;
  }
  return null;
}
