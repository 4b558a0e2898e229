import { rubyLibraries } from '../../clients/ruby.ts';
import type { Evaluator } from '../code/evaluate.ts';
import { readCode } from '../code/reader.ts';
import { calledPath, type Source } from '../code/syntax/tree.ts';
import type { Files, ReadingProblem, Use } from '../reading.ts';
import { meaningOf, usesOfSetting } from '../settings/index.ts';
import { ruby } from './language.ts';

/** Reads connection settings from Ruby code. */
export const readSources = (paths: readonly string[], files: Files): { uses: Use[]; problems: ReadingProblem[] } =>
  readCode(paths, files, {
    language: ruby,
    libraries: rubyLibraries,
    about: /redis|valkey|redlock|resque|sidekiq/i,
    helper: /\bENV\b/,
    more: settings,
  });

/** Sinatra's `set :redis_url, ENV['…']`. */
const settings = (source: Source, own: Evaluator): Use[] =>
  source.calls.flatMap((call) => {
    const [name, value] = call.given;
    const meaning = calledPath(call) === 'set' && name?.value.kind === 'text' ? meaningOf(name.value.text) : null;
    return meaning ? usesOfSetting(meaning, own.value(value?.value), null) : [];
  });
