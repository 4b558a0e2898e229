import type { AlteredValue, EnvProgram } from '../reading.ts';
import { parseDotenv } from './parse.ts';
import { resolverOf } from './resolve.ts';
import { type EnvSyntax, syntaxes } from './syntax.ts';

/** A `#` in the login tears a URL for every reader: it has to be escaped there, whatever the quotes are. */
const tornUrl = /^[a-z][a-z0-9+.-]*:\/\/[^@]*#.*@/i;

/** The `value` that the program gets. For a URL that was cut, the whole text, so that the fault can be shown. */
export const gotValue = (value: string, meant: string): string => (tornUrl.test(meant) ? meant : value);

/** Why `value` is read, though `meant` is written; null where they are the same, or only a reference is left. */
export function alteredValue(value: string, meant: string, { name, syntax }: EnvProgram): AlteredValue | null {
  // White space at an end is reported with the password, and a reference that nothing replaces as what it is.
  if (value.trim() === meant.trim() || /\$\{?[A-Za-z_]/.test(value)) return null;
  // Clients pass over what follows `#` in a URL.
  if (meant.includes('://') && meant.startsWith(value)) return null;
  return { why: `${name} ${differenceOf(value, meant)}`, instead: writingOf(meant, syntaxes[syntax]) };
}

function differenceOf(value: string, meant: string): string {
  const rest = value.replace(/^["'`]/, '');
  if (meant.startsWith(rest) && /^\s*#/.test(meant.slice(rest.length))) return 'ends the value at `#`';
  if (meant.includes('$') && !value.includes('$')) return 'takes what follows `$` for a variable, which is not set';
  if (value.includes('`') && !meant.includes('`')) return 'takes the backticks for a part of the value';
  const isKept = value.split('\\').length > meant.split('\\').length;
  return isKept ? 'keeps each backslash in double quotes' : 'leaves out the backslash in double quotes';
}

const dollars = (text: string): string => text.replaceAll('$', '\\$');
const backslashes = (text: string): string => text.replaceAll('\\', '\\\\');

/** The simplest first. */
const writings: readonly [advice: string, write: (text: string) => string][] = [
  ['without quotes', (text) => text],
  ['in single quotes', (text) => `'${text}'`],
  ['in double quotes', (text) => `"${text}"`],
  ['in backticks', (text) => `\`${text}\``],
  ['with `\\$` for `$`', dollars],
  ['in single quotes, with `\\$` for `$`', (text) => `'${dollars(text)}'`],
  ['in double quotes, with `\\$` for `$`', (text) => `"${dollars(text)}"`],
  ['in double quotes, with `\\\\` for `\\`', (text) => `"${backslashes(text)}"`],
  ['in double quotes, with `\\\\` for `\\` and `\\$` for `$`', (text) => `"${dollars(backslashes(text))}"`],
];

function writingOf(meant: string, syntax: EnvSyntax): string | null {
  const isReadBack = (written: string): boolean => {
    const [own, ...others] = parseDotenv(`A=${written}`, syntax);
    return own !== undefined && others.length === 0 && resolverOf([], {}, syntax).meant(own).value === meant;
  };
  return writings.find(([, write]) => isReadBack(write(meant)))?.[0] ?? null;
}
