import { type ParseError, parseTree, printParseErrorCode } from 'jsonc-parser';
import type { FileUser, ReadingProblem, SyntaxFault } from '../reading.ts';
import { type Fault, faultAt, refusal } from './refusal.ts';

const faults: Readonly<Record<string, SyntaxFault>> = {
  CloseBraceExpected: 'unclosed',
  CloseBracketExpected: 'unclosed',
  ColonExpected: 'no-colon',
  CommaExpected: 'missing-comma',
  InvalidCharacter: 'escape',
  InvalidCommentToken: 'comment',
  InvalidEscapeCharacter: 'escape',
  InvalidSymbol: 'unquoted',
  InvalidUnicode: 'escape',
  UnexpectedEndOfString: 'unclosed',
};
/** Syntax that only JSON5 has: names and strings without double quotes, and more forms of numbers. */
const json5 = /^(?:'|[\p{L}$_][\p{L}\p{N}$_]*\s*:|[+-]?(?:Infinity|NaN|0?x[\da-f]|\.\d)|\+|\\)/iu;
/** The same, by the parser's names: other escapes, texts over several lines, tabs in them, `5.`. */
const json5Errors = new Set(['InvalidEscapeCharacter', 'InvalidCharacter', 'UnexpectedEndOfNumber']);
/** A value that another tool fills in: `$PORT`, `${PORT}`, `#{PORT}#`, `<port>`. */
const placeholder = /^(?:[$#]\{?|<)\w/;

/**
 * The problem of a program with its JSON file; none where it takes the text. `isStrict`: it takes JSON alone. Others
 * may also know comments, commas at the end or JSON5, as most readers of settings do.
 */
export function jsonRefusal(
  file: string,
  text: string,
  user: Omit<FileUser, 'format'>,
  { isStrict }: { isStrict: boolean },
): ReadingProblem[] {
  return refusal(file, text, { ...user, format: 'JSON' }, jsonFault(text, isStrict));
}

function jsonFault(text: string, isStrict: boolean): Fault | null {
  if (isStrict && isJson(text)) return null;
  const errors: ParseError[] = [];
  try {
    parseTree(text, errors, { disallowComments: isStrict, allowTrailingComma: !isStrict });
  } catch {
    // Its own recursion ends the parser on texts that are nested without end.
    return null;
  }
  const [error] = errors;
  if (error === undefined) return null;
  const code = printParseErrorCode(error.error);
  const rest = text.slice(error.offset, error.offset + 200);
  if (!isStrict && (json5Errors.has(code) || json5.test(rest) || placeholder.test(rest))) return null;
  const comma = /,\s*$/.exec(text.slice(0, error.offset));
  if (comma && /[\]}]/.test(text[error.offset] ?? '')) return faultAt(text, comma.index, 'trailing-comma');
  return faultAt(text, error.offset, faults[code] ?? 'unexpected');
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
