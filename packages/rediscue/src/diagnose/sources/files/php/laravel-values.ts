import type { Shape, Table } from '../code/shape.ts';
import { dotenvReader } from '../dotenv/index.ts';
import { envFiles, modeIn } from '../project/env-files.ts';
import { asLaravelReads } from '../project/framework-rules.ts';
import type { Files } from '../reading.ts';
import { none } from '../settings/index.ts';
import { fixedText, type Value } from '../settings/value.ts';

export const entry = (table: Table, key: string): Shape => table.entries.get(key) ?? none;

export function tableAt(table: Table, key: string): Table | null {
  const found = entry(table, key);
  return found.kind === 'table' ? found : null;
}

/** The value of a variable for the application in this folder, on this machine. */
export function variableHere(name: string, folder: string, files: Files): string | undefined {
  const { variables = [] } = dotenvReader.read(files.paths.filter(dotenvReader.detect), files);
  const own = variables.filter((each) => each.folder === folder);
  const written = envFiles(folder, modeIn(own, files.environment), own).flatMap(
    (layer) => asLaravelReads(layer).variables,
  );
  return files.environment[name] ?? written.find((each) => each.name === name)?.value ?? undefined;
}

/** The value that `env()` returns on this machine. */
export const textHere = (value: Value, folder: string, files: Files): string | null =>
  value.kind === 'variable'
    ? (variableHere(value.name, folder, files) ?? textHere(value.otherwise, folder, files))
    : fixedText(value);
