import type { ReadingProblem } from '../reading.ts';
import { type Lines, none, unknown, type Value } from '../settings/index.ts';
import { buildYaml, isNullText } from '../yaml/build.ts';
import { parseYaml } from '../yaml/parse.ts';
import type { Shape } from './shape.ts';

/** A settings file as a table, with the first thing that is wrong in it. */
export interface ParsedYaml {
  shape: Shape;
  problem: ReadingProblem | null;
}

/** How a format reads the parts of YAML. */
export interface Dialect {
  /** The text that is YAML, of the same length as the file's. */
  text: string;
  /** A scalar with its offsets, quotes included. */
  scalar(value: string, from: number, to: number): Value;
  key(name: string): string;
}

/** Longer files are data. */
const maxLength = 400_000;

/** YAML of any dialect. Never throws. */
export function readDialect(dialect: Dialect, lines: Lines): ParsedYaml {
  if (dialect.text.length > maxLength) {
    const why = 'it is too long for a settings file, and is not read';
    return { shape: unknown, problem: { place: lines.at(0), why, isLeftOut: true } };
  }
  const parsed = parseYaml(dialect.text);
  const [first] = parsed.problems;
  let problem: ReadingProblem | null = null;
  if (first) {
    const { from, ...rest } = first;
    problem = { ...rest, place: lines.at(from) };
  }
  const file = lines.at(0);
  const [shape] = buildYaml<Shape>(
    parsed,
    {
      place: (line, column) => ({ ...file, line, column }),
      // `password: 0123` and `db: 1` are meant as they are written.
      scalar: (scalar) => (isNullText(scalar) ? none : dialect.scalar(scalar.text, scalar.from, scalar.to)),
      list: (items, { place }) => ({ kind: 'items', items: items.slice(0, 64), place }),
      map: (entries, { place }) => ({
        kind: 'table',
        entries: new Map([...entries].map(([name, { value }]) => [dialect.key(name), value])),
        isOpen: false,
        place,
      }),
    },
    (each) => {
      problem ??= each;
    },
  );
  return { shape: shape ?? unknown, problem };
}
