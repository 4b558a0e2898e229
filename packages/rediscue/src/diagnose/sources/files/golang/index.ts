import { goLibraries } from '../../clients/go.ts';
import type { Evaluator } from '../code/evaluate.ts';
import { readCode } from '../code/reader.ts';
import { calledPath, pathOf, type Source } from '../code/syntax/tree.ts';
import { isOwnSource } from '../path-kinds.ts';
import type { DeclaredObject, Reader, Use } from '../reading.ts';
import { meaningBeside, meaningOf, oncePerLine, usesOfSetting, type Value } from '../settings/index.ts';
import { cliFlag, flagOf, viperOf } from './frameworks.ts';
import { go } from './language.ts';
import { machineryLogins } from './machinery.ts';
import { prefixesIn, tagsOf } from './tags.ts';

const about = /redis|valkey|rueidis|asynq|redigo|mediocregopher\/radix/i;
/** Helpers that read the environment, and what sets up settings, are in files that know nothing of Redis. */
const helper = /\b(?:Getenv|LookupEnv|AutomaticEnv|SetEnvPrefix)\(/;

/** Reads connection settings from Go sources. */
export const golangReader: Reader = {
  id: 'go',
  detect: (path) =>
    path.endsWith('.go') && !/(_test|\.pb|\.gen|_gen|_generated|_mock|mock_\w*)\.go$/.test(path) && isOwnSource(path),
  read: (paths, files) => {
    const objects: DeclaredObject[] = [];
    const { uses, problems } = readCode(paths, files, {
      language: go,
      libraries: goLibraries,
      about,
      helper,
      moduleOf: (owner, from) => go.imported(owner, from).from,
      made: (source, own) => {
        objects.push(...machineryLogins(source, own, files));
        return [];
      },
      more: (source, own) => [
        ...tagsOf(source, prefixesIn(own.project)).flatMap(({ meaning, value }) => usesFor(meaning, value)),
        ...settingsIn(source, own),
      ],
    });
    return { uses: oncePerLine(uses), objects, problems };
  },
};

const usesFor = (meaning: ReturnType<typeof meaningOf>, value: Value): Use[] =>
  meaning ? usesOfSetting(meaningBeside(meaning, value), value, null) : [];

/** Flags and keys of settings that are named after Redis. */
function settingsIn(source: Source, own: Evaluator): Use[] {
  const calls = source.calls.flatMap((call) => {
    const path = calledPath(call);
    const flag = flagOf(call, path, own);
    if (flag) return usesFor(meaningOf(flag.name), flag.value);
    const [key] = call.given;
    if (!/\.(?:SetDefault|BindEnv)$/.test(path) || key?.value.kind !== 'text') return [];
    const { text } = key.value;
    return usesFor(meaningOf(text), viperOf(own.project).valueOf({ kind: 'text', text, place: source.at(key) }, own));
  });
  const tables = source.tables.flatMap((table) => {
    const type = table.type ? (pathOf(table.type) ?? '') : '';
    const flag = /\.(?:String|Int|Bool|StringSlice)Flag$/.test(type) ? cliFlag(table, own) : null;
    return flag ? usesFor(meaningOf(flag.name), flag.value) : [];
  });
  return [...calls, ...tables];
}
