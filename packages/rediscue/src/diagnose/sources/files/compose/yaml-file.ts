import type { FilePlace } from '../../../../facts/index.ts';
import type { ReadingProblem } from '../reading.ts';
import { buildYaml } from '../yaml/build.ts';
import { type ParsedYaml, parseYaml as parse } from '../yaml/parse.ts';
import { goScalar } from './go-scalar.ts';
import type { Entry, Node, Source } from './tree.ts';

/** A file's documents before they are tied to a project, so that a file is parsed once however often it is used. */
export interface YamlFile extends Omit<ParsedYaml, 'problems'> {
  problems: { line: number; column: number; why: string; isLeftOut?: true }[];
}

/** More than people write. It bounds the time for pathological input. */
const maxBytes = 512 * 1024;
const maxProblems = 20;

/** The effect of these tags on an entry of the file below, when files are merged. */
const tags = new Map<string | null, NonNullable<Node['tag']>>([
  ['!reset', 'reset'],
  ['!override', 'override'],
]);

export function parseYaml(text: string): YamlFile {
  const isTooLong = text.length > maxBytes;
  const parsed = parse(isTooLong ? '' : text);
  const tooLong = `it is larger than ${maxBytes / 1024} KiB, and such compose files are not read`;
  const problems = parsed.problems.map(({ from, ...problem }) => {
    const { line, col } = parsed.lines.linePos(from);
    return { ...problem, line: Math.max(line, 1), column: Math.max(col, 1) };
  });
  return { ...parsed, problems: isTooLong ? [{ line: 1, column: 1, why: tooLong, isLeftOut: true }] : problems };
}

/** The documents as nodes of a project. Problems go to `file.problems`, once. */
export function treesOf(file: YamlFile, source: Source): Node[] {
  const report = ({ place: { line = 1, column = 1 }, ...problem }: ReadingProblem) => {
    const isKnown = file.problems.some(
      (each) => each.line === line && each.column === column && each.why === problem.why,
    );
    if (!isKnown && (problem.isLeftOut || file.problems.length < maxProblems))
      file.problems.push({ ...problem, line, column });
  };
  const at = ({ line = 1, column = 1 }: FilePlace) => ({ source, line, column });
  return buildYaml<Node>(
    { ...file, problems: [] },
    {
      place: (line, column) => ({ file: source.file, line, column }),
      scalar: ({ text, style, tag, from, place }) => {
        // Compose turns a value with an unknown tag into an empty string.
        const isText = style !== 'plain' || tag?.endsWith(':str') || (tag?.startsWith('!') && !tags.has(tag));
        const first = from + (style === 'quoted' ? 1 : 0);
        // Escapes and folded lines shift the offsets after them.
        const isVerbatim = (style === 'quoted' || style === 'plain') && file.text.startsWith(text, first);
        return {
          kind: 'scalar',
          text: isText ? text : goScalar(text),
          inner: isVerbatim ? (place.column ?? 1) + first - from : null,
          tag: tags.get(tag) ?? null,
          ...at(place),
        };
      },
      list: (items, { tag, place }) => ({ kind: 'list', items, tag: tags.get(tag) ?? null, ...at(place) }),
      map: (entries, { tag, place }) => ({
        kind: 'map',
        entries: new Map(
          [...entries].map(([name, { key, value }]): [string, Entry] => [name, { key: at(key), value }]),
        ),
        tag: tags.get(tag) ?? null,
        ...at(place),
      }),
      isCounted: true,
      tags: new Set([...tags.keys()].flatMap((tag) => tag ?? [])),
      repeated: (_, key, before) =>
        report({
          place: key,
          why:
            `line ${before.line} already has this key: Docker Compose refuses the file, ` +
            'and other tools use the last value',
        }),
    },
    report,
  );
}
