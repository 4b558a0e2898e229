import type { Takes } from '../../clients/types.ts';
import type { ClientPart, Value } from '../settings/index.ts';
import type { Origins } from './origins.ts';
import type { ImportResolver, Project } from './project.ts';
import type { Shape } from './shape.ts';
import type { Grammar } from './syntax/grammar.ts';
import type { Binding, Call, Node, Table } from './syntax/tree.ts';

/** For a function that reads a variable: which arguments are the name and the fallback. */
export interface Reader {
  key: number;
  otherwise?: number;
  /** The name that it reads where none is given. */
  usual?: string;
}

/** All that differs between languages beyond their grammar. Paths are written with dots: `os.Getenv`. */
export interface Language {
  grammar: Grammar;
  /** Functions that read the environment. */
  readers: Readonly<Record<string, Reader>>;
  /** A prefix and a fallback that a reader adds to the arguments of its call. */
  read?(call: Call, name: string, ask: Ask): { name: string; otherwise: Value };
  /** The object that holds all variables: `process.env`, `ENV`. */
  environment?: RegExp;
  /** Functions that give what they are given, in another form. */
  passing: RegExp;
  /** Functions that make a list of their arguments. */
  lists?: RegExp;
  /** The first of their arguments that is not empty. */
  first?: RegExp;
  /** They put values into a text: `%s`, `{}`. */
  formats?: RegExp;
  /** Files import names from each other, and functions are known by their full names, whatever a file calls them. */
  importsNames?: true;
  imported: ImportResolver;
  /** The value that an annotation or a field's tag fills in; null for other annotations. */
  annotated?(annotation: Node, ask: Ask): Shape | null;
  /** The extra meaning of a declaration, such as a field of a settings class. */
  declared?(binding: Binding, ask: Ask): Shape | null;
  /** Names of settings in tables that only this language's frameworks have, in lower case. */
  settings?: Readonly<Record<string, Takes>>;
  /** The meaning of a name that a package exports, if it is known; also of the package's usual name. */
  packaged?(from: string, name: string, at: Node): Shape | null;
  /** The setting that a table only describes: `{ env: 'REDIS_HOST', default: 'localhost' }`; null for others. */
  described?(node: Table, table: Extract<Shape, { kind: 'table' }>): Shape | null;
  /** The meaning of a member of something that can't be followed. */
  opaque?(node: Extract<Node, { kind: 'member' }>): Shape | null;
  /** The meaning of a name or dotted path that no code declares. */
  named?(name: string, ask: Ask): Shape | null;
  /** Forms of settings that only this language has, by their words in the table of libraries. */
  forms?: Forms;
  /** Files whose fixed values are settings; absent: none. */
  isSettings?(file: string): boolean;
  /** Settings that a framework gives by a member or an item: `options.Value.Host`. Null for other nodes. */
  setting?(node: Node, ask: Ask): Shape | null;
  /** Calls of frameworks: settings by their keys, flags. Null for other calls. */
  known?(call: Call, path: string, ask: Ask): Shape | null;
}

/** Readers for settings that have a format of their own. */
export type Forms = Readonly<Record<string, (shape: Shape) => ClientPart[]>>;

/** Evaluates nested expressions. */
export interface Ask {
  readonly project: Project;
  readonly language: Language;
  readonly origins: Origins;
  shape(node: Node | null | undefined): Shape;
  value(node: Node | null | undefined): Value;
  ofBindings(bindings: readonly Binding[]): Shape;
  table(node: Pick<Table, 'entries' | 'from' | 'scope'>): Shape;
  /** For a function, its return value. */
  handed(node: Node | null | undefined): Shape;
  /** Null where the same is being evaluated already: it depends on itself. */
  once<T>(subject: unknown, evaluate: () => T): T | null;
}
