import { type EnvSyntax, usual } from './syntax.ts';

/** One assignment of an env file. */
export interface Assignment {
  name: string;
  value: string;
  /** The line on which it begins, from 1. */
  line: number;
  /** The column of its value, from 1. */
  column: number;
  /** `${NAME}` means a variable; in single quotes and backticks it usually doesn't. */
  expands: boolean;
  quoted: boolean;
}

const assignment = /^[^\S\n]*(?:export[^\S\n]+)?([A-Za-z_][A-Za-z0-9_.-]*)(?:[^\S\n]*=|(:)[^\S\n])[^\S\n]*/;

/**
 * Reads an env file: quotes, values over several lines, `export`, comments, any line ends. Lines that assign nothing
 * are skipped. `syntax` decides where programs differ.
 */
export const parseDotenv = (text: string, syntax: EnvSyntax = usual): Assignment[] =>
  scanDotenv(text, syntax).assignments;

export interface Scan {
  assignments: Assignment[];
  /** Lines that aren't an assignment, a comment, blank, or an `export` without a value. */
  others: { line: number; column: number }[];
}

export function scanDotenv(text: string, syntax: EnvSyntax = usual): Scan {
  const found: Assignment[] = [];
  const others: Scan['others'] = [];
  let rest = text.replace(/\r\n?/g, '\n');
  let line = 1;
  while (rest !== '') {
    const whole = rest.slice(0, endOf(rest));
    const match = assignment.exec(whole);
    const start = match?.[2] !== undefined && !syntax.colon ? null : match;
    const after = start ? rest.slice(start[0].length) : '';
    const quoted = start && readQuoted(after, syntax);
    if (start)
      found.push({
        name: start[1] ?? '',
        line,
        column: start[0].length + (quoted ? 2 : 1),
        ...(quoted?.read ?? readBare(`${/\s$/.test(start[0]) ? ' ' : ''}${after.slice(0, endOf(after))}`, syntax)),
      });
    else if (!/^\s*(#|$|export\s+[A-Za-z_][A-Za-z0-9_]*\s*(#|$))/.test(whole))
      others.push({ line, column: whole.search(/\S/) + 1 });
    const end = quoted ? (start?.[0].length ?? 0) + quoted.length : 0;
    const length = end + endOf(rest.slice(end)) + 1;
    line += rest.slice(0, length).split('\n').length - 1;
    rest = rest.slice(length);
  }
  return { assignments: found, others };
}

/** Where the first line ends. */
function endOf(text: string): number {
  const at = text.indexOf('\n');
  return at === -1 ? text.length : at;
}

type ParsedValue = Pick<Assignment, 'value' | 'expands' | 'quoted'>;

/** A quoted value followed by at most a comment. Otherwise null, and the quotes belong to the value. */
function readQuoted(text: string, syntax: EnvSyntax): { read: ParsedValue; length: number } | null {
  const sign = text[0];
  if (sign === undefined || !syntax.quotes.includes(sign)) return null;
  const isEnd = (at: number) =>
    at < text.length && /^[^\S\n]*(#|\n|$)/.test(text.slice(at + 1, at + 1 + endOf(text.slice(at + 1)) + 1));
  let at = closing(text, sign, true);
  // `'C:\'` ends in a backslash, which is no escape then.
  if (!isEnd(at)) at = closing(text, sign, false);
  if (!isEnd(at)) return null;
  const inner = text.slice(1, at);
  return { read: withoutQuotes(inner, sign, syntax), length: at + 1 };
}

function withoutQuotes(inner: string, sign: string, syntax: EnvSyntax): ParsedValue {
  const { escapes, otherEscapes, escapesInSingle, braces, literal } = syntax;
  const meant = (whole: string, escaped: string): string => {
    if (sign === "'") return escapesInSingle.includes(escaped) ? escaped : whole;
    // An escaped dollar sign is left for the expansion of variables.
    return escapes[escaped] ?? (otherEscapes === 'dropped' && escaped !== '$' ? escaped : whole);
  };
  const value = sign === '`' ? inner : inner.replace(/\\(.)/gs, meant);
  return { value, expands: braces && !literal.includes(sign), quoted: true };
}

/** The end of a quoted text. A backslash escapes the closing quote, and in double quotes any character. */
function closing(text: string, sign: string, hasEscapes: boolean): number {
  let at = 1;
  while (at < text.length && text[at] !== sign)
    at += hasEscapes && text[at] === '\\' && (sign === '"' || text[at + 1] === sign) ? 2 : 1;
  return at;
}

/** Quotes around a value that contains the same quote, as in `"x"y"`, don't belong to it. */
function readBare(text: string, syntax: EnvSyntax): ParsedValue {
  const cut = text.replace(syntax.comment, '');
  const value = syntax.blank === 'any' ? cut.trim() : cut.replace(/^[ \t]+|[ \t\r]+$/g, '');
  const sign = value[0] ?? ' ';
  const isQuoted = (sign === '"' || syntax.quotes.includes(sign)) && value.length > 1 && value.endsWith(sign);
  return isQuoted ? withoutQuotes(value.slice(1, -1), sign, syntax) : { value, expands: syntax.braces, quoted: false };
}
