import { join } from 'node:path/posix';
import { getBOMEncoding } from '../../../../common/files/text-file.ts';
import { placeholderIn } from '../../../../common/secrets/placeholder.ts';
import { isForeign } from '../path-kinds.ts';
import type { EnvProgram, Files, FolderVariables, Reader, ReadingProblem, Variable } from '../reading.ts';
import { alteredValue, gotValue } from './altered.ts';
import { readEnvrc } from './envrc.ts';
import { type EnvFileName, envFileName } from './file-name.ts';
import { type Assignment, parseDotenv, scanDotenv } from './parse.ts';
import { envProgramOf } from './programs.ts';
import { type Resolver, resolverOf } from './resolve.ts';
import { syntaxes, usual } from './syntax.ts';
import { copiedTemplates } from './templates.ts';

/** More would bury the other findings. A file with this many is not an env file. */
const maxProblems = 20;

interface EnvFile extends EnvFileName {
  file: string;
  text: string;
  /** The assignments as their program reads them. */
  assignments: Map<string, Assignment>;
  /** The assignments as their author meant them. */
  meant: Map<string, Assignment>;
}

/**
 * Env files of all folders: `.env`, `.env.local`, `.env.<mode>`, `.env.<mode>.local`, `<name>.env`, `env/<name>.env`,
 * and the exports of an `.envrc`. The stronger of a folder come first, those for all modes before those for one.
 * Templates are not read, and no example's or test's.
 */
export const dotenvReader: Reader = {
  id: 'dotenv',
  detect: (path) => !isForeign(path) && envFileName(path) !== null,
  read(paths, files) {
    const problems: ReadingProblem[] = [];
    const folders = Map.groupBy(paths, (path) => envFileName(path)?.folder ?? '.');
    const variables = [...folders].flatMap(([folder, own]) => {
      const program = envProgramOf(folder, files);
      const found = own.flatMap((path) => fileOf(path, program, files, problems) ?? []);
      return variablesOf(found, program, files, problems);
    });
    return { variables, problems };
  },
  fill: copiedTemplates,
};

const byName = (assignments: readonly Assignment[]) => new Map(assignments.map((each) => [each.name, each]));

const ofRedis = /redis|valkey/i;

/** A byte order mark that keeps the program from reading the file, or the variable of Redis in its first line. */
function markProblems(
  file: string,
  variant: string | null,
  { first, program, files }: { first: Assignment | undefined; program: EnvProgram; files: Files },
): ReadingProblem[] {
  const { mark } = syntaxes[program.syntax];
  const isHurt =
    mark === 'refused' ||
    (mark === 'first-line-lost' && first?.line === 1 && ofRedis.test(`${first.name} ${first.value}`));
  const bytes = isHurt ? files.bytes(file) : null;
  if (!bytes || getBOMEncoding(bytes) === null) return [];
  return [
    {
      place: { file, line: 1 },
      why: 'it begins with a byte-order mark',
      refusal: { by: program.name, format: 'env file', starts: true, variant, fault: 'byte-order-mark' },
    },
  ];
}

function fileOf(path: string, program: EnvProgram, files: Files, problems: ReadingProblem[]): EnvFile | null {
  const name = envFileName(path);
  if (name === null || files.kind(path) !== 'file') return null;
  const text = files.text(path);
  if (text === null) {
    problems.push({ place: { file: path }, why: 'it cannot be read' });
    return null;
  }
  if (name.isShell) return { ...name, file: path, text, assignments: new Map(), meant: new Map() };
  // A key file or an archive of such a name: no line of it means anything.
  if (text.includes('\0')) {
    problems.push({
      place: { file: path, line: text.slice(0, text.indexOf('\0')).split('\n').length },
      why: 'it holds bytes that no text has',
    });
    return null;
  }
  const link = linkIn(text, name.folder, files);
  if (link !== null) {
    problems.push({
      place: { file: path, line: 1 },
      why:
        `it holds no variables, but the path of ${link}: git wrote a link as a text, as on Windows. ` +
        'Check it out again with `git config core.symlinks true`',
      isLeftOut: true,
    });
    return null;
  }
  const { assignments, others } = scanDotenv(text, syntaxes[program.syntax]);
  problems.push(...problemsOf(path, assignments, others));
  const variant = name.variant === 'local' ? null : name.variant;
  if (variant !== null && isTemplate(assignments) && files.kind(join(name.folder, '.env')) === null) return null;
  problems.push(...markProblems(path, variant, { first: assignments[0], program, files }));
  return { ...name, file: path, text, assignments: byName(assignments), meant: byName(parseDotenv(text)) };
}

/** `.env.dev` may be a template, too, which one copies to `.env`: its secrets are still to be filled in. */
const isTemplate = (assignments: readonly Assignment[]): boolean =>
  assignments.filter(({ value }) => /^<.+>$/.test(value) && placeholderIn(value) !== null).length > 1;

/** The file that a link led to which git wrote as a text. */
function linkIn(text: string, folder: string, files: Files): string | null {
  const path = text.trim();
  const target = /^[\w./-]{1,200}$/.test(path) ? join(folder, path) : null;
  return target !== null && files.kind(target) === 'file' ? target : null;
}

function problemsOf(
  file: string,
  assignments: readonly Assignment[],
  others: readonly { line: number; column: number }[],
): ReadingProblem[] {
  // Lines of one value that misses its quotes belong together.
  const found: ReadingProblem[] = others
    .filter(({ line }, index) => others[index - 1]?.line !== line - 1)
    .map((place) => ({ place: { file, ...place }, why: 'this line assigns nothing: `NAME=value` is expected' }));
  for (const { line, column, value, quoted } of assignments) {
    const sign = quoted ? '' : (/^["'`]/.exec(value)?.[0] ?? '');
    if (sign !== '' && !value.slice(1).includes(sign))
      found.push({
        place: { file, line, column },
        why: 'the quote that opens here is closed nowhere, so it belongs to the value',
      });
  }
  const sorted = found.toSorted((a, b) => (a.place.line ?? 0) - (b.place.line ?? 0));
  return sorted.length <= maxProblems
    ? sorted
    : [
        ...sorted.slice(0, maxProblems),
        { place: { file }, why: `${sorted.length - maxProblems} more places of it cannot be read` },
      ];
}

function variablesOf(
  folder: readonly EnvFile[],
  program: EnvProgram,
  files: Files,
  problems: ReadingProblem[],
): FolderVariables[] {
  const variants = Map.groupBy(
    folder.toSorted((a, b) => a.rank - b.rank || a.file.localeCompare(b.file)),
    ({ variant }) => variant,
  );
  const base = variants.get(null) ?? [];
  const local = program.order.includes('local') ? (variants.get('local') ?? []) : [];
  const found: FolderVariables[] = [];
  for (const variant of [
    null,
    'local',
    ...[...variants.keys()].filter((key) => key !== null && key !== 'local').toSorted(),
  ]) {
    const own = variants.get(variant) ?? [];
    const chain = [...(variant === null ? local : own), ...base].filter(({ isShell }) => !isShell);
    const syntax = syntaxes[program.syntax];
    // biome-ignore format: a call each
    const resolver = resolverOf(chain.map(({ assignments }) => assignments), files.environment, syntax);
    // biome-ignore format: a call each
    const meaning = syntax === usual ? resolver : resolverOf(chain.map(({ meant }) => meant), files.environment);
    for (const each of own) {
      const variables = each.isShell
        ? shellVariables(each, files, problems)
        : fileVariables(each, resolver, meaning, program);
      found.push({ file: each.file, folder: each.folder, variant: each.variant, readBy: program, variables });
    }
    const last = own.at(-1);
    if (last && resolver.isExhausted())
      problems.push({
        place: { file: last.file },
        why: 'its references grow beyond what is read; some are left as they are written',
      });
  }
  return found;
}

function shellVariables({ file, text }: EnvFile, files: Files, problems: ReadingProblem[]): Variable[] {
  const read = readEnvrc(file, text, files.environment);
  problems.push(...read.problems);
  return read.variables;
}

/** The variables of a single file that a command names, as `program` reads them. */
export function namedFileVariables(file: string, text: string, program: EnvProgram, files: Files): Variable[] {
  const syntax = syntaxes[program.syntax];
  const [assignments, meant] = [byName(parseDotenv(text, syntax)), byName(parseDotenv(text))];
  const resolver = resolverOf([assignments], files.environment, syntax);
  const meaning = syntax === usual ? resolver : resolverOf([meant], files.environment);
  return fileVariables({ file, assignments, meant }, resolver, meaning, program);
}

/** `meaning` resolves the values as a person means them. */
function fileVariables(
  { file, assignments, meant }: Pick<EnvFile, 'file' | 'assignments' | 'meant'>,
  resolver: Resolver,
  meaning: Resolver,
  program: EnvProgram,
): Variable[] {
  return [...assignments.values()].map((own) => {
    const { value: read, unset } = resolver.meant(own);
    const written = meaning === resolver ? undefined : meant.get(own.name);
    const whole = written === undefined ? read : meaning.meant(written).value;
    const value = gotValue(read, whole);
    const altered = alteredValue(value, whole, program);
    return {
      name: own.name,
      value,
      place: { file, line: own.line, column: own.column },
      ...(unset.length === 0 ? {} : { unset: [...new Set(unset)] }),
      ...(altered === null ? {} : { altered }),
    };
  });
}
