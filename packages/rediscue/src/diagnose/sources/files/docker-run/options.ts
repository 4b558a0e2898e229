import type { Call, Word } from './calls.ts';

/** Options without a value; all others have one. */
const switches: Readonly<Record<Call['does'], ReadonlySet<string>>> = {
  run: new Set(
    (
      'detach interactive tty rm privileged init read-only publish-all no-healthcheck oom-kill-disable sig-proxy ' +
      'disable-content-trust quiet replace'
    ).split(' '),
  ),
  build: new Set('no-cache pull rm force-rm squash quiet push load compress'.split(' ')),
};
const short: Readonly<Record<Call['does'], ReadonlyMap<string, string>>> = {
  run: new Map(
    Object.entries({
      d: 'detach',
      i: 'interactive',
      t: 'tty',
      P: 'publish-all',
      q: 'quiet',
      e: 'env',
      p: 'publish',
      v: 'volume',
      h: 'hostname',
      w: 'workdir',
      u: 'user',
    }),
  ),
  build: new Map(Object.entries({ q: 'quiet', t: 'tag', f: 'file' })),
};

export interface ParsedOptions {
  /** By their long names. */
  options: ReadonlyMap<string, readonly Word[]>;
  /** The image of `run`, the folder of `build`. */
  first: Word | null;
  rest: readonly Word[];
  /** A variable may hold further options. */
  isOpen: boolean;
}

export function parsed({ does, words }: Pick<Call, 'does' | 'words'>): ParsedOptions {
  const options = new Map<string, Word[]>();
  const given = (name: string, word: Word) => options.getOrInsert(name, []).push(word);
  let isOpen = false;
  let at = 0;
  for (; at < words.length; at += 1) {
    const word = words[at] as Word;
    const { raw } = word;
    const next = () => {
      at += 1;
      return words[at] ?? word;
    };
    if (raw.startsWith('--')) {
      const [, name = '', value] = /^--([\w-]+)(?:=(.*))?$/s.exec(raw) ?? [];
      if (value !== undefined) given(name, behind(word, name.length + 3));
      else if (!switches[does].has(name)) given(name, next());
    } else if (raw.startsWith('-') && raw.length > 1) {
      const letters = [...raw.slice(1)];
      const index = letters.findIndex((letter) => !switches[does].has(short[does].get(letter) ?? ''));
      if (index === -1) continue;
      const name = short[does].get(letters[index] ?? '') ?? '';
      given(name, index + 1 < letters.length ? behind(word, index + 2) : next());
    } else if (word.text === null && /^[$\uE000]/.test(raw) && !/image|tag|repo|name|container|[:/]/i.test(raw))
      isOpen = true;
    else break;
  }
  return { options, first: words[at] ?? null, rest: words.slice(at + 1), isOpen };
}

const behind = ({ text, raw, place }: Word, length: number): Word => ({
  text: text?.slice(length) ?? null,
  raw: raw.slice(length),
  place,
});
