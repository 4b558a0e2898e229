import { phpLibraries } from '../../clients/php.ts';
import { readCode } from '../code/reader.ts';
import type { Files, ReadingProblem, Use } from '../reading.ts';
import { php } from './language.ts';
import type { Bound } from './symfony.ts';
import { definedSettings } from './wordpress.ts';

/** Reads connection settings from PHP code. `bound` has the values that a framework injects into constructors. */
export const readSources = (
  paths: readonly string[],
  files: Files,
  bound: Bound = new Map(),
): { uses: Use[]; problems: ReadingProblem[] } =>
  readCode(paths, files, {
    language: {
      ...php,
      declared: ({ name, value, scope }) =>
        value === null && scope.name === '__construct' ? (bound.get(name) ?? null) : null,
    },
    libraries: phpLibraries,
    about: /redis|valkey|resque/i,
    helper: /\bgetenv\(|\$_ENV\b|\benv\(/,
    made: definedSettings,
  });
