import type {
  DanglingReference,
  Declarations,
  DeclaredObject,
  Files,
  PlacedValue,
  Program,
  ReadingProblem,
  SyntaxFault,
} from '../reading.ts';
import { type EnvFile, parseEnvFile } from './env-file.ts';
import { type InterpolatedValue, interpolate } from './interpolate.ts';
import { refusedAt, refusedEnvFile, refusedFile } from './refused.ts';
import { type Node, placeOf, type Scalar, type SourcePosition } from './tree.ts';
import { parseYaml, type YamlFile } from './yaml-file.ts';

/** The most entries of one project: with aliases, a few bytes can mean millions. */
const maxEntries = 50_000;
/** The same for all projects of one call. */
const maxAll = 300_000;
const maxProblems = 200;

/** The state of one call of the reader: parsed files, and results. */
export interface Session {
  files: Files;
  programs: Program[];
  objects: DeclaredObject[];
  /** Null when there is no such file. */
  yaml(file: string): YamlFile | null;
  /** `by`: the compose file that names it first. */
  env(file: string, raw: boolean, by?: string): EnvFile | null;
  /** `fault`: compose itself refuses the file for it. `meant`: the name that the fault is about. */
  problem(at: SourcePosition, why: string, fault?: SyntaxFault, meant?: string | null): void;
  /** Something that can't be read, though it may matter. */
  leftOut(at: SourcePosition, why: string): void;
  dangling(kind: DanglingReference['kind'], name: string, by: string, at: SourcePosition): void;
  /** Whether there is room for this many more entries in the project that is being read. */
  spend(count: number, at: SourcePosition): boolean;
  beginProject(): void;
  reading(): Declarations;
}

export function sessionOf(files: Files): Session {
  const yamls = new Map<string, YamlFile | null>();
  const envs = new Map<string, EnvFile | null>();
  const problems = new Map<string, ReadingProblem>();
  const dangling = new Map<string, DanglingReference>();
  const refused: ReadingProblem[] = [];
  let left = maxEntries;
  let leftOfAll = maxAll;
  const report = (problem: ReadingProblem) => {
    const { place, why, isLeftOut } = problem;
    if (isLeftOut || problems.size < maxProblems)
      problems.set(`${place.file}:${place.line}:${place.column}:${why}`, problem);
  };
  const cached = <T>(cache: Map<string, T | null>, key: string, file: string, read: (text: string) => T): T | null => {
    const known = cache.get(key);
    if (known !== undefined) return known;
    const text = files.text(file);
    const made = text === null ? null : read(text);
    cache.set(key, made);
    return made;
  };
  const session: Session = {
    files,
    programs: [],
    objects: [],
    yaml: (file) => cached(yamls, file, file, parseYaml),
    env: (file, raw, by) =>
      cached(envs, `${raw} ${file}`, file, (text) => {
        const read = parseEnvFile(file, text, raw);
        for (const { place, why } of read.problems) report({ place, why });
        refused.push(...refusedEnvFile(read, by));
        return read;
      }),
    problem: (at, why, fault, meant) => {
      report({ place: placeOf(at), why });
      if (fault !== undefined) refused.push(...refusedAt(at, files.text(at.source.file) ?? '', fault, meant));
    },
    leftOut: (at, why) => report({ place: placeOf(at), why, isLeftOut: true }),
    dangling: (kind, name, by, at) => {
      const place = placeOf(at);
      if (dangling.size < maxProblems)
        dangling.set(`${kind} ${name} ${by} ${place.file}:${place.line}:${place.column}`, { kind, name, by, place });
    },
    spend: (count, at) => {
      left -= count;
      leftOfAll -= count;
      if (left >= 0) return true;
      if (left + count >= 0) session.leftOut(at, 'the project repeats too much; the rest of it is not read');
      left = -1;
      return false;
    },
    beginProject: () => {
      left = Math.max(0, Math.min(maxEntries, leftOfAll));
    },
    reading: () => {
      // Problems of a whole file come first, because they explain the rest.
      const ofFiles = [...yamls].flatMap(([file, read]) =>
        (read?.problems ?? []).map(
          ({ line, column, ...problem }): ReadingProblem => ({ ...problem, place: { file, line, column } }),
        ),
      );
      for (const [file, read] of yamls) if (read) refused.push(...refusedFile(file, read));
      return {
        programs: session.programs,
        dangling: [...dangling.values()],
        objects: session.objects,
        files: session.objects.flatMap((object) => (object.kind === 'compose-project' ? object.data.files : [])),
        problems: [...ofFiles.slice(0, maxProblems), ...problems.values(), ...refused],
      };
    },
  };
  return session;
}

/** A scalar's text after interpolation, or null. Anything that Compose refuses becomes a problem. */
export function textOf(session: Session, node: Node | undefined): (InterpolatedValue & { node: Scalar }) | null {
  if (node === undefined) return null;
  if (node.kind !== 'scalar') {
    session.problem(node, `a text is expected here, not a ${node.kind}`);
    return null;
  }
  if (node.text === null) return null;
  const read = interpolate(node.text, node.source.scope);
  if (read.problem !== null) session.problem(node, read.problem);
  return { ...read, node };
}

/** The same, with only the text and its place. Null for an empty text. */
export function placedText(session: Session, node: Node | undefined): PlacedValue<string> | null {
  const read = textOf(session, node);
  return read === null || read.value === '' ? null : { value: read.value, place: placeOf(read.node) };
}

/** The interpolated text, for comparisons. It reports no problems. */
export const quietText = (node: Node | undefined): string | null =>
  node?.kind === 'scalar' && node.text !== null ? interpolate(node.text, node.source.scope).value : null;

/** `true` as compose casts it. */
export const isTrue = (node: Node | undefined): boolean => /^(true|y|yes|on|1)$/i.test(quietText(node) ?? '');
