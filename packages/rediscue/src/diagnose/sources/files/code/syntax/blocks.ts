import type { Grammar } from './grammar.ts';
import { endsValue, type Token } from './lexer.ts';

/** Gives blocks braces, so that all languages are parsed alike. */
export function withBraces(tokens: readonly Token[], text: string, grammar: Grammar): readonly Token[] {
  if (grammar.blocks === 'indentation') return byIndentation(tokens, text);
  return grammar.blocks === 'end' && grammar.opens ? byWords(tokens, grammar.opens) : tokens;
}

const brace = (sign: '{' | '}', at: number): Token => ({
  kind: 'sign',
  text: sign,
  pieces: [],
  from: at,
  to: at,
  isClose: false,
  isFirst: false,
});

const isSign = (token: Token | undefined, text: string): boolean => token?.kind === 'sign' && token.text === text;
const opening = /^[([{]$/;
const closing = /^[)\]}]$/;

/** Statements that end with a colon, followed by a block. */
const compound = /^(?:async|case|class|def|elif|else|except|finally|for|if|match|try|while|with)$/;

function byIndentation(tokens: readonly Token[], text: string): Token[] {
  const found: Token[] = [];
  const levels = [0];
  let depth = 0;
  let lambdas = 0;
  let isCompound = false;
  let opened: 'no' | 'here' | 'below' = 'no';
  for (const [index, token] of tokens.entries()) {
    if (token.isFirst && depth === 0) {
      const column = token.from - (text.lastIndexOf('\n', token.from - 1) + 1);
      if (opened === 'below' && column > (levels.at(-1) ?? 0)) levels.push(column);
      else if (opened !== 'no') found.push(brace('}', token.from));
      while (column < (levels.at(-1) ?? 0)) {
        levels.pop();
        found.push(brace('}', token.from));
      }
      opened = 'no';
      lambdas = 0;
      isCompound = token.kind === 'word' && compound.test(token.text);
    }
    if (token.kind === 'sign' && opening.test(token.text)) depth += 1;
    else if (token.kind === 'sign' && closing.test(token.text)) depth = Math.max(0, depth - 1);
    else if (token.text === 'lambda') lambdas += 1;
    else if (depth === 0 && isCompound && isSign(token, ':')) {
      if (lambdas > 0) lambdas -= 1;
      else {
        found.push(brace('{', token.from));
        opened = tokens[index + 1]?.isFirst === false ? 'here' : 'below';
        isCompound = false;
        continue;
      }
    }
    found.push(token);
  }
  for (let left = levels.length - 1 + Number(opened !== 'no'); left > 0; left -= 1) found.push(brace('}', text.length));
  return found;
}

function byWords(tokens: readonly Token[], opens: NonNullable<Grammar['opens']>): Token[] {
  const found: Token[] = [];
  /** The bracket depth of a header whose block hasn't begun yet. */
  let head: number | null = null;
  let depth = 0;
  for (const [index, token] of tokens.entries()) {
    const before = tokens[index - 1];
    const next = tokens[index + 1];
    const isMember = isSign(before, '.') || isSign(before, '&.');
    const isLabel = isSign(next, ':') && next?.isClose === true;
    const isWord = token.kind === 'word' && !isMember && !isLabel;
    if (head === depth && (isSign(token, ';') || (isWord && (token.text === 'then' || token.text === 'do')))) {
      found.push(brace('{', token.from));
      head = null;
      continue;
    }
    // `def url = …` has no block.
    if (head === depth && isSign(token, '=') && (isSign(before, ')') || before?.kind === 'word')) head = null;
    if (head === depth && token.isFirst && !isSign(before, ',')) {
      found.push(brace('{', token.from));
      head = null;
    }
    if (token.kind === 'sign' && opening.test(token.text)) depth += 1;
    else if (token.kind === 'sign' && closing.test(token.text)) depth = Math.max(0, depth - 1);
    if (isWord && token.text === 'end') found.push(brace('}', token.from));
    else if (isWord && opens.now.has(token.text)) found.push(token, brace('{', token.to));
    else {
      found.push(token);
      // `x if y` opens nothing.
      const isModifier = /^(?:if|unless|while|until|rescue)$/.test(token.text) && !token.isFirst && endsValue(before);
      if (isWord && opens.later.has(token.text) && !isModifier) head = depth;
    }
  }
  return found;
}
