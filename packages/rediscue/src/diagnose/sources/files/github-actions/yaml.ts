import type { FilePlace } from '../../../../facts/index.ts';
import { linesOf } from '../lines.ts';
import type { ReadingProblem } from '../reading.ts';
import { buildYaml, type YamlEntry, type YamlScalar } from '../yaml/build.ts';
import { parseYaml } from '../yaml/parse.ts';

/** Beyond what the host of the pipelines takes. */
const maxLength = 512 * 1024;

type PlaceOf = (offset: number) => FilePlace;

export interface YamlText {
  text: string;
  place: FilePlace;
  /** Place of an offset of the text. */
  at(offset: number): FilePlace;
}

/** A value of a pipeline's file. */
export interface YamlNode {
  place: FilePlace;
  /** Null when it is no scalar. The text as it is written, of numbers and booleans, too. */
  scalar(): YamlText | null;
  /** The entries of a mapping; empty for other nodes. If a key repeats, the last one wins. */
  entries(): Map<string, YamlNode>;
  get(key: string): YamlNode | null;
  /** The items of a sequence; empty for other nodes. */
  items(): YamlNode[];
  /** Place of a key of a mapping. */
  keyPlace(key: string): FilePlace;
}

/** Null when there is nothing to read. GitHub knows anchors, and no merge keys; others have both. */
export function readYaml(
  file: string,
  text: string,
  problems: ReadingProblem[],
  keys: 'plain' | 'merges' = 'plain',
): YamlNode | null {
  if (text.length > maxLength) {
    problems.push({ place: { file }, why: 'it is too large for a pipeline', isLeftOut: true });
    return null;
  }
  const parsed = parseYaml(text);
  const placeOf: PlaceOf = (offset) => {
    const { line, col } = parsed.lines.linePos(offset);
    return { file, line: Math.max(1, line), column: Math.max(1, col) };
  };
  problems.push(...parsed.problems.map(({ from, ...problem }) => ({ ...problem, place: placeOf(from) })));
  const [root] = buildYaml<YamlNode>(
    parsed,
    {
      place: (line, column) => ({ file, line, column }),
      scalar: (scalar) => ({ ...nodeAt(scalar.place), scalar: () => textOf(scalar, parsed.text, placeOf) }),
      list: (items, { place }) => ({ ...nodeAt(place), items: () => [...items] }),
      map: (entries, { place }) => mapAt(entries, place),
      ...(keys === 'plain' ? { hasNoMerge: true } : { tags: new Set(['!reference']) }),
    },
    (problem) => problems.push(problem),
  );
  return root ?? null;
}

const nodeAt = (place: FilePlace): YamlNode => ({
  place,
  scalar: () => null,
  entries: () => new Map(),
  get: () => null,
  items: () => [],
  keyPlace: () => place,
});

function mapAt(entries: ReadonlyMap<string, YamlEntry<YamlNode>>, place: FilePlace): YamlNode {
  return {
    ...nodeAt(place),
    entries: () => new Map([...entries].map(([name, { value }]) => [name, value])),
    get: (key) => entries.get(key)?.value ?? null,
    keyPlace: (key) => entries.get(key)?.key ?? place,
  };
}

function textOf({ text, style, from: start, to: end }: YamlScalar, source: string, placeOf: PlaceOf): YamlText {
  const isQuoted = style === 'quoted';
  const place = placeOf(start + (isQuoted && end > start + 1 ? 1 : 0));
  if (style !== 'literal') {
    // A folded or escaped value has other offsets than its text: its beginning is the place.
    const isPlain = style !== 'folded' && source.startsWith(text, start + (isQuoted ? 1 : 0));
    return { text, place, at: (offset) => (isPlain ? placeOf(start + (isQuoted ? 1 : 0) + offset) : place) };
  }
  const lines = linesOf(place.file, text);
  const [written = ''] = source.slice(source.indexOf('\n', start) + 1, end).split(/\r?\n/, 1);
  const [first = ''] = text.split('\n', 1);
  const indent = Math.max(0, written.length - first.length);
  return {
    text,
    place,
    at: (offset) => {
      const { line, column } = lines.at(offset);
      return { file: place.file, line: (place.line ?? 1) + line, column: indent + column };
    },
  };
}
