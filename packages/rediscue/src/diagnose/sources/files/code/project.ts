import type { Entry } from '../reading.ts';
import type { Binding, Call, Node, Scope, Source } from './syntax/tree.ts';
import { lastName } from './syntax/tree.ts';

/** All sources of one language, with lookups across files. */
export interface Project {
  sources: readonly Source[];
  /** The bindings of a name that its own file doesn't declare. `owner` is its qualifier, as written. */
  find(name: string, owner: string | null, from: Source): readonly Binding[];
  /** The file that a name stands for, where files import each other by name. */
  moduleOf(name: string, from: Source): Source | null;
  /** Another file that a file imports; null for packages of others. */
  module(name: string, from: Source): Source | null;
  /** The file that declares what another one hands on by `export * from …`. */
  exporterOf(source: Source, name: string): Source | null;
  /** The one method of any class that is called so. */
  methodOf(name: string): Scope | null;
  /** Calls by the last name of their callee. */
  callsOf(name: string): readonly Call[];
  /** Values that any code gives to a field: by `owner.field` or `.field`, in lower case. */
  fieldsOf(key: string): readonly Node[];
  /** The value under these keys in the application's settings files. */
  setting(keys: readonly string[]): Entry | null;
}

const maxFields = 9;

/** The package that the first part of a path is of, by the file's imports, and its own name there. */
export type ImportResolver = (part: string, source: Source) => { from: string; name: string };

/** How files import names from each other. */
export interface Modules {
  imported: ImportResolver;
  /** The project's file for a module; null for a third-party module. */
  fileOf(module: string, from: string): string | null;
  /** Modules all of whose names a file has: `from .base import *`. */
  stars(source: Source): readonly string[];
}

export function projectOf(
  sources: readonly Source[],
  moduleOf: (owner: string, from: Source) => string,
  modules: Modules | null = null,
): Project {
  const declared = new Map<string, Binding[]>();
  const calls = new Map<string, Call[]>();
  const fields = new Map<string, Node[]>();
  const found = new Map<string, readonly Binding[]>();
  const field = (owners: readonly string[], name: string, value: Node) => {
    for (const owner of new Set([...owners.filter((each) => each !== ''), ''])) {
      const key = `${owner}.${name}`.toLowerCase();
      const known = fields.get(key);
      if (!known) fields.set(key, [value]);
      else if (known.length < maxFields) known.push(value);
    }
  };
  for (const source of sources) {
    for (const scope of source.scopes)
      if (scope.kind !== 'function') for (const [name, bindings] of scope.names) put(declared, name, bindings);
    for (const call of source.calls) put(calls, lastName(call.callee), [call]);
    for (const { type, holder, entries } of source.tables)
      for (const { key, value } of entries)
        if (key !== null) field([type ? lastName(type) : '', holder ?? ''], key, value);
    for (const { target, value } of source.stores)
      if (target.kind === 'member') field([lastName(target.of)], target.name, value);
  }
  return {
    sources,
    moduleOf: () => null,
    module: () => null,
    setting: () => null,
    exporterOf: () => null,
    methodOf: (name) => {
      const [only, ...others] = (declared.get(name) ?? []).filter(({ scope }) => scope.kind === 'type');
      return only?.value?.kind === 'function' && others.length === 0 ? only.value.scope : null;
    },
    callsOf: (name) => calls.get(name) ?? [],
    fieldsOf: (key) => fields.get(key.toLowerCase()) ?? [],
    find: (name, owner, from) => {
      const all = declared.get(name);
      if (all === undefined) return [];
      const module = owner === null ? folderOf(from.file) : moduleOf(owner, from);
      const key = `${name}\n${owner ?? '\n'}\n${module}`;
      const own = found.get(key) ?? (owner === null ? inFolder(all, module) : ofOwner(all, owner, module));
      found.set(key, own);
      // The evaluator remembers values by their list of bindings, so each answer is a list of its own.
      return [...own];
    },
    ...(modules ? importsOf(sources, modules) : {}),
  };
}

const inFolder = (all: readonly Binding[], folder: string): Binding[] =>
  all.filter(({ scope }) => scope.kind === 'file' && folderOf(scope.source.file) === folder).slice(0, 8);

function ofOwner(all: readonly Binding[], owner: string, module: string): Binding[] {
  const own = all.filter(({ scope }) => isIn(scope, owner, module));
  // A name that many files declare says nothing.
  return new Set(own.map(({ scope }) => scope)).size > 1 ? [] : own;
}

const maxImports = 16;

/** Names of other files are known where they are imported. */
function importsOf(sources: readonly Source[], modules: Modules): Pick<Project, 'find' | 'moduleOf'> {
  const byFile = new Map(sources.map((source) => [source.file, source]));
  const sourceOf = (module: string, from: Source): Source | null =>
    module === '' ? null : (byFile.get(modules.fileOf(module, from.file) ?? '') ?? null);
  const named = (name: string, from: Source, seen: Set<Source>): readonly Binding[] => {
    if (seen.has(from) || seen.size > maxImports) return [];
    seen.add(from);
    const { from: module, name: own } = modules.imported(name, from);
    const source = own === '' ? null : sourceOf(module, from);
    if (source) return source.scope.names.get(own) ?? named(own, source, seen);
    for (const star of modules.stars(from).slice(-8)) {
      const other = sourceOf(star, from);
      const found = other && (other.scope.names.get(name) ?? named(name, other, seen));
      if (found && found.length > 0) return found;
    }
    return [];
  };
  const moduleOf = (name: string, from: Source): Source | null => {
    const { from: module, name: own } = modules.imported(name, from);
    return sourceOf(own === '' ? module : `${module.replace(/\.$/, '')}.${own}`, from);
  };
  return {
    moduleOf,
    find: (name, owner, from) => {
      if (owner === null) return named(name, from, new Set());
      const module = moduleOf(owner, from);
      return module ? (module.scope.names.get(name) ?? named(name, module, new Set())) : [];
    },
  };
}

function put<T>(map: Map<string, T[]>, key: string, values: readonly T[]): void {
  const known = map.get(key);
  if (known) known.push(...values);
  else map.set(key, [...values]);
}

const folderOf = (file: string): string => file.slice(0, Math.max(0, file.lastIndexOf('/')));

/** Declared in a type of that name, or in a file or folder that is the module. */
function isIn(scope: Scope, owner: string, module: string): boolean {
  if (scope.kind === 'type') return scope.name === owner;
  const path = scope.source.file.replace(/\.\w+$/, '').replace(/\/(?:index|mod|lib|__init__)$/, '');
  return [path, folderOf(path)].some(
    (each) => each !== '' && (module === each || module.endsWith(`/${each}`) || each.endsWith(`/${module}`)),
  );
}

/** How files find each other by the names of modules, each asked for once. */
export function scriptModules(module: Project['module']): Pick<Project, 'module' | 'exporterOf'> {
  const known = new Map<Source, Map<string, Source | null>>();
  const exporterOf = (source: Source, name: string): Source | null => {
    const own = known.getOrInsert(source, new Map<string, Source | null>());
    const before = own.get(name);
    if (before !== undefined) return before;
    // A circular reference has no value.
    own.set(name, null);
    for (const { value } of source.scope.names.get('*') ?? []) {
      const next = value?.kind === 'import' ? module(value.module, source) : null;
      const isOwn = next?.scope.names.has(name) || next?.scope.names.has('exports');
      const found = next && (isOwn ? next : exporterOf(next, name));
      if (found) own.set(name, found);
      if (found) break;
    }
    return own.get(name) ?? null;
  };
  return { module, exporterOf };
}
