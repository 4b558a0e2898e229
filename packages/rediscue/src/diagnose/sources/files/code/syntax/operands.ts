import { callOf, parseArguments, tableOf } from './arguments.ts';
import { choice } from './choice.ts';
import { type Cursor, inside, isOver, isSign, isWord, peek, skipGroup, spanTo, unknownTo } from './cursor.ts';
import { arrow } from './functions.ts';
import type { Token } from './lexer.ts';
import type { Node } from './tree.ts';
import { skipAngles, skipType, typeAt } from './types.ts';

const nothing = /^(?:null|nil|None|undefined)$/i;
const yesOrNo = /^(?:true|false)$/i;
/** Words before a value that change nothing here. */
const prefixes = /^(?:async|await|clone|dyn|echo|move|mut|out|print|raise|ref|throw|try|typeof|unsafe|yield)$/;
/** Words that begin a choice, which is a value in some languages. */
const branches = /^(?:begin|case|for|if|loop|match|switch|unless|when|while)$/;
/** Prefix operators that change nothing here. */
const signs = /^(?:[%&*@+~#]|::|\.\.\.|\*\*|\.\.)$/;
const maxParts = 200;

/** The start of an expression, without members, calls or operators. */
export function primary(c: Cursor): Node {
  const token = peek(c);
  const from = token?.from ?? c.source.text.length;
  if (!token) return unknownTo(c, from);
  switch (token.kind) {
    case 'text':
      return textsAt(c, from);
    case 'word':
      return ofWord(c, token, from);
    case 'words':
      return ofWords(c, token);
    case 'sign':
      return ofSign(c, token, from);
    default: {
      c.at += 1;
      const [only] = token.pieces;
      if (token.kind === 'other') return unknownTo(c, from);
      return { kind: 'text', text: typeof only === 'string' ? only : token.text, ...spanTo(c, from) };
    }
  }
}

/** Texts that are side by side are one. */
function textsAt(c: Cursor, from: number): Node {
  const parts: Node[] = [];
  for (let token = peek(c); token?.kind === 'text' && (parts.length === 0 || !isOver(c)); token = peek(c)) {
    c.at += 1;
    const span = spanTo(c, token.from);
    const pieces = token.pieces.length === 0 ? [''] : token.pieces;
    for (const piece of pieces.slice(0, Math.max(0, maxParts - parts.length)))
      parts.push(typeof piece === 'string' ? { kind: 'text', text: piece, ...span } : c.inserted(piece));
  }
  const [only] = parts;
  return only && parts.length === 1 ? { ...only, ...spanTo(c, from) } : { kind: 'row', parts, ...spanTo(c, from) };
}

/** `%w[a b]`. */
function ofWords(c: Cursor, { pieces: [only = ''], from, to }: Token): Node {
  c.at += 1;
  const texts = typeof only === 'string' ? only.split(/\s+/).filter((word) => word !== '') : [];
  const entries = texts.slice(0, maxParts).map((text) => ({
    key: null,
    value: { kind: 'text' as const, text, from, to, source: c.source },
    isSpread: false,
    from,
    to,
  }));
  return { kind: 'table', type: null, entries, scope: c.scope, holder: c.holder, ...spanTo(c, from) };
}

function ofWord(c: Cursor, token: Token, from: number): Node {
  const { text } = token;
  const next = peek(c, 1);
  // A name that is only spelled like a keyword.
  const isName = isSign(next, '(') || isSign(next, '.') || isSign(next, '=');
  const isFunction = c.grammar.functions.has(text) || text === 'lambda';
  if (isFunction) {
    const made = c.function();
    if (made) return made;
  }
  if ((c.grammar.arrows || c.grammar.isScript) && isSign(next, '=>')) return arrow(c);
  // `async (x) => …`
  const isAsync =
    text === 'async' && next !== undefined && !next.isFirst && (isSign(next, '(') || next.kind === 'word');
  if (c.grammar.isScript && isAsync) {
    c.at += 1;
    return c.operand();
  }
  c.at += 1;
  if (text === c.grammar.tableWord && isSign(next, '(')) return tableOf(c, from, null);
  const span = spanTo(c, from);
  if (nothing.test(text)) return { kind: 'nothing', ...span };
  if (yesOrNo.test(text)) return { kind: 'text', text: text.toLowerCase(), ...span };
  if (text === 'new' && next && (c.grammar.isScript || !isSign(next, '(')) && !isSign(next, '.'))
    return created(c, from);
  if (text === 'not' || (text === 'delete' && !isName)) {
    c.source.asked.push(c.expression(5));
    return unknownTo(c, from);
  }
  if (prefixes.test(text) && !isName && !isOver(c)) return c.operand();
  if (c.grammar.arms?.has(text) && !isSign(next, '.')) return choice(c, from);
  if (branches.test(text) && !isSign(next, '.') && !isSign(next, '=')) return branch(c, from);
  return { kind: 'name', name: text, scope: c.scope, ...span };
}

/** `if test { a } else { b }` as a value: the last one of each block. */
function branch(c: Cursor, from: number): Node {
  const outer = c.isHead;
  c.isHead = true;
  const test = isSign(peek(c), '{') ? null : c.expression();
  if (test) c.source.asked.push(test);
  while (peek(c) && !isSign(peek(c), '{') && !isOver(c)) {
    const at = c.at;
    c.expression();
    if (c.at === at) c.at += 1;
  }
  c.isHead = outer;
  const blockAt = () => (isSign(peek(c), '{') ? inside(c, () => c.statements(), false) : null);
  const met = blockAt() ?? unknownTo(c, from);
  if (!isWord(peek(c), 'else')) return met.kind === 'unknown' ? met : unknownTo(c, from);
  c.at += 1;
  const unmet = isSign(peek(c), '{') ? (blockAt() ?? unknownTo(c, from)) : c.expression();
  return { kind: 'either', test, met, unmet, ...spanTo(c, from) };
}

/** `new Type(…)`, `new Type { A = 1 }`, `new Type[] { … }`. */
function created(c: Cursor, from: number): Node {
  const type = (isSign(peek(c), '(') ? grouped(c, from) : typeAt(c)) ?? unknownTo(c, from);
  skipAngles(c);
  if (isSign(peek(c), '<>')) c.at += 1;
  if (isSign(peek(c), '[')) {
    skipGroup(c);
    return isSign(peek(c), '{') ? tableOf(c, from, null) : unknownTo(c, from);
  }
  const given = isSign(peek(c), '(') ? inside(c, () => parseArguments(c)) : [];
  if (isSign(peek(c), '{') && !isOver(c) && !c.isHead) {
    // Entries of the new object, or the body of a class without a name.
    if (c.grammar.initializers) given.push(...inside(c, () => parseArguments(c)));
    else inside(c, () => c.statements(), false);
  }
  return callOf(c, type, given, from, true);
}

function ofSign(c: Cursor, token: Token, from: number): Node {
  const { text } = token;
  if (text === '(') return grouped(c, from);
  if (text === '[') return typedList(c, from) ?? tableOf(c, from, null);
  if (text === '{') return (c.grammar.braceIsFunction ? c.function() : null) ?? tableOf(c, from, null);
  if (text === '->' || text === '|' || text === '||') {
    const made = c.function();
    if (made) return made;
  }
  if (/^[)\]};,]$/.test(text)) return unknownTo(c, from);
  c.at += 1;
  const name = peek(c);
  // Ruby's `:name`.
  if (text === ':' && c.grammar.bareCalls && name?.kind === 'word' && name.isClose) {
    c.at += 1;
    return { kind: 'text', text: name.text, ...spanTo(c, from) };
  }
  if (signs.test(text)) return c.operand();
  if (text !== '-' && text !== '!') return unknownTo(c, from);
  const value = c.operand();
  if (text === '!') c.source.asked.push(value);
  return text === '-' && value.kind === 'text' ? { ...value, text: `-${value.text}`, from } : unknownTo(c, from);
}

/** Go's `[]string{ … }`. */
function typedList(c: Cursor, from: number): Node | null {
  if (!c.grammar.typedTables || c.partner[c.at] !== c.at + 1) return null;
  const start = c.at;
  c.at += 2;
  const type = typeAt(c);
  if (type && isSign(peek(c), '{')) return tableOf(c, from, type);
  // `[]byte(text)` says what the text says.
  if (type && isSign(peek(c), '(')) return grouped(c, from);
  c.at = start;
  return null;
}

/** `(x): Type => …` */
function isTypedArrow(c: Cursor, at: number): boolean {
  if (!c.grammar.isScript || !isSign(c.tokens[at], ':') || at >= c.end) return false;
  const ahead = { ...c, at: at + 1, isHead: false };
  skipType(ahead);
  return isSign(peek(ahead), '=>');
}

/** In brackets before a value: it is only brought into another form. */
const cast = /^\(\s*(?:[a-z]{3,7}|[A-Z]\w*(?:\.[A-Z]\w*)*(?:<[^()]*>)?)(?:\[\])?\s*\)$/;

function grouped(c: Cursor, from: number): Node {
  const close = Math.min(c.partner[c.at] ?? c.end, c.end);
  const next = close + 1 < c.end ? c.tokens[close + 1] : undefined;
  if (isSign(next, '=>') || (isSign(next, '->') && !c.grammar.member.has('->')) || isTypedArrow(c, close + 1)) {
    const made = c.function();
    if (made) return made;
  }
  const written = c.source.text.slice(from, Math.min(c.tokens[close]?.to ?? from, from + 80));
  const isPlain = isSign(next, '(') && /^\((?:string|int|float|bool|array)\)$/.test(written);
  if (
    isPlain ||
    (next && next.kind !== 'sign' && !next.isFirst && cast.test(written) && !/^(?:as|or|and|if|is)$/.test(next.text))
  ) {
    c.at = close + 1;
    return c.operand();
  }
  const entries = inside(c, () => parseArguments(c));
  const [only, second] = entries;
  if (only && !second) return only.value;
  return { kind: 'table', type: null, entries, scope: c.scope, holder: c.holder, ...spanTo(c, from) };
}
