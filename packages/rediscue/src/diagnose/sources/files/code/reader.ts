import type { ClientLibrary } from '../../clients/types.ts';
import type { Files, ReadingProblem, Use } from '../reading.ts';
import { oncePerLine } from '../settings/index.ts';
import { ClientReader } from './clients.ts';
import { Evaluator } from './evaluate.ts';
import { usesOfGroups } from './groups.ts';
import type { Language } from './language.ts';
import type { MajorOf } from './libraries.ts';
import { usesOfNames } from './names.ts';
import { type Modules, projectOf, scriptModules } from './project.ts';
import { loaderOf, parsedSources } from './sources.ts';
import type { Source } from './syntax/tree.ts';

/** How the sources of one language are read. */
export interface CodeReader {
  language: Language;
  libraries: readonly ClientLibrary[];
  /** Words without which a file has nothing to say. */
  about: RegExp;
  /** Files that say nothing of Redis, but may help others that do. */
  helper: RegExp;
  /** The module that a name stands for, as a path. */
  moduleOf?(owner: string, from: Source): string;
  /** How files import names from each other. */
  modules?: Omit<Modules, 'imported'>;
  /** Sources that are read several times, by their paths: each is parsed once. */
  parsed?: Map<string, Source>;
  /** The project's file that an import means; null for a package of others. */
  resolve?(from: string, name: string): string | null;
  /** The part of the project that a file belongs to: each has an environment of its own. */
  partOf?(file: string): string;
  majorOf?: MajorOf;
  /** Clients that frameworks make of settings in ways of their own. */
  made?(source: Source, own: Evaluator): Use[];
  /** Settings that frameworks name in ways of their own. */
  more?(source: Source, own: Evaluator): Use[];
}

/** Finds the connection settings in source files: the most certain first, and each once. */
export function readCode(
  paths: readonly string[],
  files: Files,
  {
    language,
    libraries,
    about,
    helper,
    moduleOf = (owner) => owner,
    modules,
    parsed,
    resolve,
    partOf = () => '',
    majorOf,
    made,
    more,
  }: CodeReader,
): { uses: Use[]; problems: ReadingProblem[] } {
  const problems: ReadingProblem[] = [];
  const { own, helpers } = parsedSources(paths, files, { language, about, helper, problems, parsed });
  const sources = [...own, ...helpers];
  const load = loaderOf(sources, files, language.grammar);
  const project = {
    ...projectOf(sources, moduleOf, modules ? { ...modules, imported: language.imported } : null),
    ...scriptModules((name, from) => load(resolve?.(from.file, name) ?? null)),
    setting: files.setting ?? (() => null),
  };
  const evaluator = new Evaluator(project, language);
  const clients = new ClientReader(evaluator, libraries, majorOf);
  const uses = own.flatMap((source) => [...clients.usesIn(source), ...(made?.(source, evaluator) ?? [])]);
  for (const client of clients.unread)
    problems.push({
      ...client,
      why: 'the files do not show which Redis this client connects to',
      isLeftOut: true,
      isRead: true,
    });
  const variableOf = ({ variable, place }: Use) => `${partOf(place.file)} ${variable}`;
  const variables = new Set(uses.map(variableOf));
  const places = new Set(uses.map(placeOf));
  const byName = own.flatMap((source) => [
    ...usesOfGroups(evaluator, source),
    ...usesOfNames(evaluator, source),
    ...(more?.(source, evaluator) ?? []),
  ]);
  // A constant says nothing beside the variable that falls back to it.
  for (const use of byName) if (use.variable !== null && use.fallback !== null) places.add(placeOf(use));
  const added = byName.filter((use) =>
    use.variable === null ? !places.has(placeOf(use)) : !variables.has(variableOf(use)),
  );
  return { uses: oncePerLine([...uses, ...added]), problems };
}

const placeOf = ({ place }: Use): string => `${place.file}:${place.line}:${place.column}`;
