import { upperFirst } from '../../../../common/text/letter-case.ts';
import type { ClientLibrary, Takes } from '../../clients/types.ts';
import type { Evaluator } from './evaluate.ts';
import { lastName, type Node, pathOf } from './syntax/tree.ts';

/** A class, function or type of a library. */
export interface LibrarySymbol {
  library: ClientLibrary;
  name: string;
  /** The arguments that it takes. */
  takes?: Takes | undefined;
}

/** The major version of a package that a file gets; null where that is unknown. */
export type MajorOf = (name: string, file: string) => number | null;

/** An own entry of a table. */
export const own = <T>(record: Readonly<Record<string, T>>, key: string): T | undefined =>
  Object.hasOwn(record, key) ? record[key] : undefined;

/** What a field takes. Kotlin writes `hostName = …` for `setHostName(…)`. */
export const fieldOf = (fields: Readonly<Record<string, Takes>>, name: string): Takes | undefined =>
  own(fields, name) ?? own(fields, `set${upperFirst(name)}`);

/** Finds the libraries of the table by what code calls them. */
export class Libraries {
  readonly #own: Evaluator;
  readonly #libraries: readonly ClientLibrary[];
  readonly #majorOf: MajorOf;
  /** The names of all known calls and types, to rule out most calls of a project quickly. */
  readonly #names: ReadonlySet<string>;

  constructor(evaluator: Evaluator, libraries: readonly ClientLibrary[], majorOf: MajorOf) {
    this.#own = evaluator;
    this.#majorOf = majorOf;
    this.#libraries = libraries;
    this.#names = new Set(libraries.flatMap(({ calls = {}, types = {} }) => Object.keys({ ...calls, ...types })));
  }

  /** The library that a name is of, and its name there. */
  named(node: Node): LibrarySymbol | null {
    const { from, name } = this.#nameOf(node);
    const method = `.${lastName(node)}`;
    if (from === null && !this.#names.has(method)) return null;
    for (const library of this.#libraries) {
      const { since = 0, calls = {}, like = [], types = {} } = library;
      const takenBy = (key: string) =>
        own(calls, key) ?? like.find(([pattern]) => pattern.test(key))?.[1] ?? own(calls, '*');
      // `*`: it may be imported by a star, or stand in the same package.
      const isOf = from === '*' || (from !== null && library.from?.test(from) === true);
      const isOlder = isOf && since > 0 && (this.#majorOf(from ?? '', node.source.file) ?? 0) < since;
      if (isOf && !isOlder && (takenBy(name) !== undefined || own(types, name) !== undefined)) {
        const named = library.id === '*' ? { ...library, id: from?.replace(/\..*$/, '') ?? '' } : library;
        return { library: named, name, takes: takenBy(name) };
      }
      if (own(calls, method) !== undefined || own(types, method) !== undefined)
        return { library, name: method, takes: own(calls, method) };
    }
    return null;
  }

  /**
   * The package that a name is imported from, and what it is called there; of modules within it only the last counts.
   */
  #nameOf(node: Node): { from: string | null; name: string } {
    const { language, origins } = this.#own;
    if (language.grammar.isScript) {
      const shape = this.#own.shape(node);
      if (shape.kind !== 'package') return { from: null, name: '' };
      return { from: shape.from, name: shape.name === '*' ? 'default' : shape.name.replace(/^(?:default\.)+/, '') };
    }
    if (language.importsNames) {
      const origin = origins.of(node);
      if (origin?.path === undefined) return { from: null, name: '' };
      const name = origin.path.slice(origin.from === '' ? 0 : origin.from.length + 1);
      return { from: origin.from, name: name.replace(/^(?:[a-z_]\w*\.)+/, '') };
    }
    const path = pathOf(node);
    if (path === null) return { from: null, name: '' };
    const [first = '', ...rest] = path.split('.');
    const { from, name } = language.imported(first, node.source);
    const whole = [name, ...rest].filter((each) => each !== '').join('.');
    // Rust's modules within a crate: `redis::cluster::ClusterClient`.
    return { from, name: whole.replace(/^(?:[a-z_]\w*\.)+(?=[A-Z])/, '') };
  }
}
