/**
 * Finds many phrases in one pass over a text. In a phrase, `#` is a number, and one `*` may stand for up to 200
 * characters of the same line. Letter case counts only in words that are all capitals: `MOVED` isn't in "removed".
 * A phrase begins with four plain characters. So no phrase can backtrack badly, and a line without any costs one table
 * lookup for each character. Phrases that begin alike, as many do with "redis", are compared together in a tree.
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
  /** Its place among all phrases. */
  rank: number;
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

/** The phrases whose plain beginning ends here, and the longer ones by their next character. */
interface Branch<T> {
  phrases: Phrase<T>[];
  next: Map<number, Branch<T>>;
}

const newBranch = <T>(): Branch<T> => ({ phrases: [], next: new Map() });

function addPhrase<T>(root: Branch<T>, each: Phrase<T>): void {
  const [plain = ''] = each.phrase.split(/[*#']/, 1);
  let branch = root;
  for (let at = 0; at < plain.length; at += 1) {
    const code = plain.charCodeAt(at) | lowerCaseBit;
    const next = branch.next.getOrInsertComputed(code, newBranch);
    branch = next;
  }
  branch.phrases.push(each);
}

/** The phrases whose plain beginning the text has at this offset, in their order. */
function phrasesAt<T>(root: Branch<T>, text: string, from: number): Phrase<T>[] {
  const found: Phrase<T>[] = [];
  let branch: Branch<T> | undefined = root;
  for (let at = from; branch !== undefined; at += 1) {
    if (branch.phrases.length > 0) found.push(...branch.phrases);
    branch = branch.next.get(text.charCodeAt(at) | lowerCaseBit);
  }
  return found.length > 1 ? found.sort((one, other) => one.rank - other.rank) : found;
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
  const root = newBranch<T>();
  for (const [rank, [phrase, value]] of [...phrases].entries()) {
    isKey[keyOf(phrase)] = 1;
    addPhrase(root, { phrase, value, rank });
  }
  return (text) => {
    const found: FoundPhrase<T>[] = [];
    const done: Phrase<T>[] = [];
    let key = 0;
    for (let end = 0; end < text.length; end += 1) {
      key = nextKey(key, text.charCodeAt(end));
      if (isKey[key] === 0) continue;
      const at = end + 1 - keyLength;
      for (const each of phrasesAt(root, text, at)) {
        if (at < 0 || done.includes(each)) continue;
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
