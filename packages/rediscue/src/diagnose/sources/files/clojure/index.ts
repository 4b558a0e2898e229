import { carmine } from '../../clients/clojure.ts';
import { usesOfFound } from '../code/client-uses.ts';
import { isUnread, optionParts } from '../code/options.ts';
import type { Table } from '../code/shape.ts';
import { isOwnSource } from '../path-kinds.ts';
import type { Reader, Use } from '../reading.ts';
import { linesOf, textValue, unknown, type Value, variablesIn, variableValue } from '../settings/index.ts';

/** The table of one connection, with calls but no table in it. */
const spec = /:spec\s*\{([^{}]{0,2000})\}/g;
const variableRead = String.raw`System/getenv\s+"(\w+)"|(?:environ\.core/)?env\s+:([\w-]+)`;
const readWithDefault = String.raw`\((?:or\s+\()?(?:${variableRead})\)(?:\s+"([^"\n]*)"\s*\))?`;
/** `:host "cache"`, `:port 6379`, `:uri (System/getenv "REDIS_URL")`, `:uri (or (env :redis-url) "redis://h")`. */
const entry = new RegExp(String.raw`:([\w-]+)\s+(?:"([^"\n]*)"|(\d+)|${readWithDefault}|\S)`, 'g');

/** Reads the Redis settings that Clojure code gives to Carmine. */
export const clojureReader: Reader = {
  id: 'clojure',
  detect: (path) => /\.cljc?$/.test(path) && isOwnSource(path) && !/_test\.cljc?$/.test(path),
  read: (paths, files) => ({
    uses: paths.flatMap((path) => {
      const text = files.text(path);
      return text?.includes('taoensso.carmine')
        ? usesIn(
            path,
            text.replace(/;[^\n]*/g, (each) => ' '.repeat(each.length)),
          )
        : [];
    }),
    problems: [],
  }),
};

function usesIn(file: string, text: string): Use[] {
  const lines = linesOf(file, text);
  return [...text.matchAll(spec)].flatMap((found) => {
    const place = lines.at(found.index);
    const from = found.index + found[0].indexOf('{') + 1;
    const table: Table = { kind: 'table', entries: new Map(), isOpen: false, place };
    let ignored: Use['ignored'];
    for (const each of (found[1] ?? '').matchAll(entry)) {
      const name = each[1] ?? '';
      const at = lines.at(from + each.index);
      const value = valueFrom(each, at);
      table.entries.set(name, value);
      const takes = Object.entries(carmine.options).find(([key]) => key === name)?.[1];
      if (ignored || !takes || !isUnread(takes, value) || at.line === undefined) continue;
      const instead = takes.replace('ignored ', '');
      const edits = [{ line: at.line, find: `:${name}`, replace: instead }];
      ignored = { name: `:${name}`, place: at, instead, by: carmine.id, variables: variablesIn(value), edits };
    }
    const parts = optionParts(table, carmine.options);
    return usesOfFound({ library: carmine, parts, place, holder: null, ...(ignored && { ignored }) });
  });
}

function valueFrom([, , text, number, variable, key, otherwise]: RegExpExecArray, at: Use['place']): Value {
  const fixed = text ?? number;
  if (fixed !== undefined) return textValue(fixed, at);
  const name = variable ?? key?.replaceAll('-', '_').toUpperCase();
  if (name === undefined) return unknown;
  return otherwise === undefined ? variableValue(name, at) : variableValue(name, at, textValue(otherwise, at));
}
