import { dirname, join } from 'node:path/posix';
import { findNodeAtLocation, type ParseError, parseTree } from 'jsonc-parser';
import type { FilePlace } from '../../../../facts/index.ts';
import { linesOf } from '../lines.ts';
import { isForeign, isOwnSource } from '../path-kinds.ts';
import type { Files, ReadingProblem } from '../reading.ts';
import { jsonRefusal } from '../refusal/json.ts';

export interface Script {
  name: string;
  text: string;
  /** Place of an offset of the text. */
  at(offset: number): FilePlace;
}

export interface PackageFile {
  file: string;
  folder: string;
  /** The package's name; null without one. */
  name: string | null;
  scripts: Map<string, Script>;
  /** The packages that it runs with. */
  needs: { name: string; place: FilePlace }[];
}

/** Reads the scripts of a `package.json`; null when there is none or it is no JSON. */
export function readPackage(file: string, files: Files, problems: ReadingProblem[] = []): PackageFile | null {
  const text = files.kind(file) === 'file' ? files.text(file) : null;
  // A template's text is no JSON, and nothing that runs reads it.
  if (text === null || /\{\{|<%/.test(text.slice(0, 2000))) return null;
  const lines = linesOf(file, text);
  const errors: ParseError[] = [];
  const root = treeOf(text, errors);
  const [error] = errors;
  if (root === null || root?.type !== 'object' || error) {
    const refused = isOwnSource(file)
      ? jsonRefusal(file, text, { by: 'npm', starts: true, variant: null }, { isStrict: true })
      : [];
    const why = root === null ? 'its JSON is nested too deep' : 'it is no valid JSON from here on';
    problems.push(...(refused.length > 0 ? refused : [{ place: lines.at(error?.offset ?? 0), why }]));
    if (root?.type !== 'object') return null;
  }
  const scripts = new Map<string, Script>();
  for (const property of findNodeAtLocation(root, ['scripts'])?.children ?? []) {
    const [key, value] = property.children ?? [];
    if (typeof key?.value !== 'string' || typeof value?.value !== 'string') continue;
    const raw = text.slice(value.offset + 1, value.offset + value.length - 1);
    const offsetIn = rawOffsets(raw);
    scripts.set(key.value, {
      name: key.value,
      text: value.value,
      at: (offset) => lines.at(value.offset + 1 + offsetIn(offset)),
    });
  }
  const needs = (findNodeAtLocation(root, ['dependencies'])?.children ?? []).flatMap(({ children: [key] = [] }) =>
    typeof key?.value === 'string' ? [{ name: key.value, place: lines.at(key.offset) }] : [],
  );
  const name: unknown = findNodeAtLocation(root, ['name'])?.value;
  return { file, folder: dirname(file), name: typeof name === 'string' ? name : null, scripts, needs };
}

function treeOf(text: string, errors: ParseError[]) {
  try {
    return parseTree(text, errors, { disallowComments: true });
  } catch {
    return null;
  }
}

/** Maps an offset in a JSON string's value to the offset in its source text. */
function rawOffsets(raw: string): (offset: number) => number {
  let offsets: number[] | null = null;
  return (offset) => {
    if (!raw.includes('\\')) return offset;
    offsets ??= [...raw.matchAll(/\\u.{4}|\\.|./gs)].map(({ index }) => index);
    return offsets[offset] ?? raw.length;
  };
}

/** The packages of a project, read when they are asked for. */
export interface Packages {
  in(folder: string): PackageFile | null;
  named(name: string): PackageFile | null;
  /** Whether any of them has a script of that name. */
  haveScript(name: string): boolean;
}

export function packagesOf(files: Files): Packages {
  const known = new Map<string, PackageFile | null>();
  const read = (folder: string) => {
    const at = join(folder, '.');
    const before = known.get(at);
    if (before !== undefined) return before;
    const found = readPackage(join(at, 'package.json'), files);
    known.set(at, found);
    return found;
  };
  let byName: Map<string, PackageFile> | null = null;
  const scripts = new Set<string>();
  const all = () => {
    if (byName !== null) return byName;
    byName = new Map();
    for (const path of files.paths.filter(isPackageFile)) {
      const found = read(dirname(path));
      if (found?.name) byName.set(found.name, found);
      for (const name of found?.scripts.keys() ?? []) scripts.add(name);
    }
    return byName;
  };
  return {
    in: read,
    named: (name) => all().get(name) ?? null,
    haveScript: (name) => all() !== null && scripts.has(name),
  };
}

export const isPackageFile = (path: string): boolean => /(^|\/)package\.json$/.test(path) && !isForeign(path);
