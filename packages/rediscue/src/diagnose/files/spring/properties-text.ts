import type { AlteredValue, Files } from '../reading.ts';
import { type Entry, parseProperties } from './properties-format.ts';

/** Quarkus reads UTF-8, and so do other programs of MicroProfile. */
const isUtf8 = (path: string, text: string): boolean =>
  !path.endsWith('.properties') || path.includes('microprofile') || /^\s*["%\w,-]*\.?quarkus\./m.test(text);

/** A settings file as its program reads it: Java and Spring take `.properties` for ISO-8859-1, whatever it is. */
export function textOf(path: string, files: Files): string | null {
  const text = files.text(path);
  if (text === null || isUtf8(path, text) || !/[^\x00-\x7f]/.test(text)) return text;
  return files.bytes(path)?.toString('latin1') ?? text;
}

const encoding: AlteredValue = {
  why: 'Java reads this file as ISO-8859-1, and it is saved as UTF-8',
  instead: 'with escapes such as `\\u00e4` for `ä`',
};

/** Two characters that are one in UTF-8. */
const torn = /[\u00c2-\u00f4][\u0080-\u00bf]/;

/** Its entries, with those that are read otherwise than an editor shows them. */
export const entriesOf = (text: string): Entry[][] =>
  parseProperties(text).map((entries) =>
    entries.map((entry) => (torn.test(entry.value) ? { ...entry, altered: encoding } : entry)),
  );
