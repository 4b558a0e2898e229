import { type Expression, expressionOf, NotRendered } from './expression.ts';

/** A part of a template. `line`: where it begins in its file. */
export type Part =
  | { is: 'text'; text: string; line: number }
  | { is: 'output'; value: Expression; line: number }
  | { is: 'set'; name: string; value: Expression; isNew: boolean }
  | { is: 'if'; test: Expression; then: readonly Part[]; otherwise: readonly Part[] }
  | { is: 'with'; value: Expression; variable: string | null; then: readonly Part[]; otherwise: readonly Part[] }
  | { is: 'range'; value: Expression; variables: readonly string[]; then: readonly Part[]; otherwise: readonly Part[] };

interface Piece {
  text: string;
  isAction: boolean;
  line: number;
}

// The lengths are limited, so that an action without an end isn't searched for through the whole file.
const commentBody = /-?\s*\/\*[\s\S]{0,5000}?\*\/\s*-?/;
const actionBody = /(?:"(?:\\.|[^"\\]){0,2000}"|`[^`]{0,2000}`|[^"`{}]|\{(?!\{)|\}(?!\})){0,2000}/;
const action = new RegExp(String.raw`\{\{(${commentBody.source}|${actionBody.source})\}\}`, 'g');

/** Texts and actions in their order. `{{-` and `-}}` also remove the white space beside them. */
function piecesOf(source: string): Piece[] {
  const pieces: Piece[] = [];
  let from = 0;
  let line = 1;
  let isTrimmed = false;
  const push = (raw: string, trimEnd: boolean): void => {
    const start = isTrimmed ? raw.trimStart() : raw;
    const skipped = raw.slice(0, raw.length - start.length).split('\n').length - 1;
    pieces.push({ text: trimEnd ? start.trimEnd() : start, isAction: false, line: line + skipped });
    line += raw.split('\n').length - 1;
  };
  for (const { 0: whole, 1: body = '', index } of source.matchAll(action)) {
    push(source.slice(from, index), /^-\s/.test(body));
    pieces.push({
      text: body
        .replace(/^-(?=\s)/, '')
        .replace(/-$/, '')
        .trim(),
      isAction: true,
      line,
    });
    line += whole.split('\n').length - 1;
    isTrimmed = body.endsWith('-');
    from = index + whole.length;
  }
  push(source.slice(from), false);
  return pieces;
}

/** Parses a file, and adds its named templates to `defines`. */
export function partsOf(source: string, defines: Map<string, readonly Part[]>): Part[] {
  const pieces = piecesOf(source);
  let next = 0;
  /** Up to the `end` or `else` that closes it, which stays for the caller. */
  const body = (depth: number): Part[] => {
    if (depth > 100) throw new NotRendered('depth');
    const parts: Part[] = [];
    for (; next < pieces.length; next += 1) {
      const piece = pieces[next] as Piece;
      if (!piece.isAction) {
        if (piece.text !== '') parts.push({ is: 'text', text: piece.text, line: piece.line });
        continue;
      }
      if (/^(?:end|else)\b/.test(piece.text)) return parts;
      if (piece.text === '' || piece.text.startsWith('/*')) continue;
      const [, word = '', rest = ''] = /^(if|with|range|define|block)\b\s*([\s\S]*)$/.exec(piece.text) ?? [];
      if (word === '') parts.push(plain(piece));
      else parts.push(...block(word, rest, depth));
    }
    if (depth > 0) throw new NotRendered('end');
    return parts;
  };
  const block = (word: string, head: string, depth: number): Part[] => {
    next += 1;
    const then = body(depth + 1);
    const closing = pieces[next]?.text ?? '';
    const [, further, test = ''] = /^else\s+(if|with)\s+([\s\S]*)$/.exec(closing) ?? [];
    let otherwise: Part[] = [];
    if (further) otherwise = block(further, test, depth);
    else if (closing === 'else') {
      next += 1;
      otherwise = body(depth + 1);
    }
    if (word === 'define' || word === 'block') {
      const name = /^"([^"]+)"/.exec(head)?.[1];
      if (name === undefined || word === 'block') throw new NotRendered(word);
      defines.set(name, then);
      return [];
    }
    const [, names = '', value = head] = /^(\$\w+(?:\s*,\s*\$\w+)?)\s*:=\s*([\s\S]*)$/.exec(head) ?? [];
    const variables = names.split(/\s*,\s*/).filter(Boolean);
    const own = expressionOf(value);
    if (word === 'range') return [{ is: 'range', value: own, variables, then, otherwise }];
    if (word === 'with' || variables.length > 0)
      return [{ is: 'with', value: own, variable: variables[0] ?? null, then, otherwise }];
    return [{ is: 'if', test: own, then, otherwise }];
  };
  const parts = body(0);
  if (next < pieces.length) throw new NotRendered('end');
  return parts;
}

function plain({ text, line }: Piece): Part {
  const [, name, sign, value = ''] = /^(\$\w+)\s*(:?=)\s*([\s\S]+)$/.exec(text) ?? [];
  if (name) return { is: 'set', name, value: expressionOf(value), isNew: sign === ':=' };
  return { is: 'output', value: expressionOf(text.replace(/^template\b/, 'include')), line };
}
