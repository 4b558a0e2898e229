import type { AlteredValue } from '../reading.ts';
import { buildYaml, isNullText, type YamlScalar } from '../yaml/build.ts';
import { parseYaml as parse } from '../yaml/parse.ts';
import type { Entry } from './properties-format.ts';

export interface YamlRead {
  documents: Entry[][];
  /** The offsets of faults, each with a clause. */
  problems: { at: number; why: string; isLeftOut?: true }[];
}

const unquoted: AlteredValue = {
  why: 'without quotes, YAML reads it as a number or a switch, which is written differently',
  instead: 'in quotes',
};

/** The most entries of a file, with aliases followed. A file with more isn't a settings file. */
const maxEntries = 20_000;

/** A value, or values by the rest of their key: `.host`, `[0]`. */
type Part = { scalar: YamlScalar } | { parts: [string, Part][] };

/**
 * The scalars of a YAML file by their dotted keys, with `[0]` for items, as Spring flattens it. `plain`: what the
 * program makes of a scalar without quotes. `isEmpty`: keys that it gives an empty text where they have no value.
 */
export function parseYaml(
  text: string,
  plain: (text: string) => string = (same) => same,
  isEmpty: (key: string) => boolean = () => false,
): YamlRead {
  const parsed = parse(text);
  const read: YamlRead = {
    documents: [],
    // Build tools fill in `@project.version@`, which YAML itself does not allow to begin a value.
    problems: parsed.problems
      .filter(({ from }) => parsed.text[from] !== '@')
      .map(({ from, ...problem }) => ({ ...problem, at: from })),
  };
  const roots = buildYaml<Part>(
    parsed,
    {
      place: (line, column) => ({ file: '', line, column }),
      scalar: (scalar) => ({ scalar }),
      list: (items) => ({ parts: items.map((item, index) => [`[${index}]`, item]) }),
      map: (entries) => ({
        parts: [...entries].map(([key, { value }]) => [key.startsWith('[') ? key : `.${key}`, value]),
      }),
    },
    ({ why, isLeftOut }) => {
      if (isLeftOut) read.problems.push({ at: 0, why, isLeftOut });
    },
  );
  let left = maxEntries;
  for (const root of roots) {
    const entries: Entry[] = [];
    const enter = (part: Part, path: string): void => {
      left -= 1;
      if (left <= 0) return;
      if ('parts' in part) for (const [key, inner] of part.parts) enter(inner, path + key);
      else if (path !== '' && !isNullText(part.scalar))
        entries.push(entryOf(path.replace(/^\./, ''), part.scalar, plain));
      else if (isEmpty(path)) entries.push({ key: path.replace(/^\./, ''), value: '', at: part.scalar.from });
    };
    enter(root, '');
    read.documents.push(entries);
  }
  if (left <= 0)
    read.problems.push({
      at: 0,
      why: `it has more than ${maxEntries} values; the rest is not read`,
      isLeftOut: true,
    });
  return read;
}

function entryOf(key: string, { text, style, tag, from }: YamlScalar, plain: (text: string) => string): Entry {
  const value = style === 'plain' && tag === null ? plain(text) : text;
  return { key, value, at: from, ...(value === text ? {} : { altered: unquoted }) };
}
