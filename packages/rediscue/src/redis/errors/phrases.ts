/**
 * Finds many phrases in one pass over a text. In a phrase, `#` is a number, and one `*` may stand for up to 200
 * characters of the same line. Letter case counts only in words that are all capitals: `MOVED` isn't in "removed".
 * A phrase begins with four plain characters. So no phrase can backtrack badly, and a line without any costs one table
 * lookup for each character.
 */

export interface FoundPhrase<T> {
  value: T;
  phrase: string;
  /** Offset in the text. */
  at: number;
  text: string;
}

interface Phrase<T> {
  phrase: string;
  value: T;
  /** Compiled when the beginning is first seen: compiling all would double the time of a short run. */
  pattern?: RegExp;
}

const keyLength = 4;
const lowerCaseBit = 32;

/** Each step shifts the oldest of four characters out. */
const nextKey = (key: number, code: number): number => ((key << 4) ^ (code | lowerCaseBit)) & 0xffff;

function keyOf(text: string): number {
  let key = 0;
  for (let at = 0; at < keyLength; at += 1) key = nextKey(key, text.charCodeAt(at));
  return key;
}

const special = new Set([..."*#'"].map((character) => character.charCodeAt(0)));

/** Whether the text has the phrase's plain beginning at this offset. */
function beginsWith(text: string, at: number, phrase: string): boolean {
  for (let index = 0; index < phrase.length; index += 1) {
    const code = phrase.charCodeAt(index);
    if ((text.charCodeAt(at + index) | lowerCaseBit) !== (code | lowerCaseBit)) return special.has(code);
  }
  return true;
}

function compile(phrase: string): RegExp {
  const source = phrase.replace(/[A-Z]{2,}(?![a-z])|[^\d ]/g, (part) => {
    if (part.length > 1) return part;
    if (part === '*') return '.{0,200}?';
    if (part === '#') return '\\d{1,20}';
    if (part === "'") return '[\'"`]';
    return /[a-z]/i.test(part) ? `[${part.toLowerCase()}${part.toUpperCase()}]` : `\\${part}`;
  });
  // `ASK` isn't in "TASK". Windows puts WSA before the name of an error.
  return new RegExp(/^[A-Z]{3}/.test(phrase) ? `(?<=^|[^A-Z]|WSA)${source}` : source, 'y');
}

/** A function that returns the first place of each phrase in a text, in the order of the text. */
export function phraseFinder<T>(phrases: Iterable<readonly [string, T]>): (text: string) => FoundPhrase<T>[] {
  const isKey = new Uint8Array(0x10000);
  const byKey = new Map<number, Phrase<T>[]>();
  for (const [phrase, value] of phrases) {
    const key = keyOf(phrase);
    isKey[key] = 1;
    const others = byKey.get(key);
    if (others === undefined) byKey.set(key, [{ phrase, value }]);
    else others.push({ phrase, value });
  }
  return (text) => {
    const found: FoundPhrase<T>[] = [];
    const done: Phrase<T>[] = [];
    let key = 0;
    for (let end = 0; end < text.length; end += 1) {
      key = nextKey(key, text.charCodeAt(end));
      if (isKey[key] === 0) continue;
      const at = end + 1 - keyLength;
      for (const each of byKey.get(key) ?? []) {
        if (at < 0 || !beginsWith(text, at, each.phrase) || done.includes(each)) continue;
        each.pattern ??= compile(each.phrase);
        each.pattern.lastIndex = at;
        const match = each.pattern.exec(text);
        if (match === null) continue;
        done.push(each);
        found.push({ value: each.value, phrase: each.phrase, at, text: match[0] });
      }
    }
    return found;
  };
}
