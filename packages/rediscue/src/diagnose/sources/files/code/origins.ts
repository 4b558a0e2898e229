import type { ImportResolver, Project } from './project.ts';
import { type Binding, type Call, calledPath, lastName, type Node, pathOf, type Scope } from './syntax/tree.ts';

/**
 * What an expression names: a module, a type or an instance of one by its scope, or something of others by its path.
 * `from`: the module that the path begins with.
 */
export type Origin = { scope: Scope; path?: undefined } | { from: string; path: string; scope?: undefined };

/** How a language imports names. */
interface ImportRules {
  importsNames?: true;
  imported: ImportResolver;
}

const maxDepth = 24;
const isOwn = /^(?:\$?this|self|cls)$/;

/** Follows names through imports, variables and types: `env.int` is `environ.Env().int`. */
export class Origins {
  readonly #project: Project;
  readonly #language: ImportRules;
  readonly #known = new Map<Binding, Origin | null>();

  constructor(project: Project, language: ImportRules) {
    this.#project = project;
    this.#language = language;
  }

  /** The full path of a third-party name. */
  pathOf(node: Node): string | null {
    return this.#language.importsNames ? (this.of(node)?.path ?? null) : pathOf(node);
  }

  /** The path that a call calls: `os.getenv`, or `.get` if the receiver isn't a plain name. */
  calledPath(call: Call): string {
    return this.#language.importsNames ? (this.pathOf(call.callee) ?? `.${lastName(call.callee)}`) : calledPath(call);
  }

  of(node: Node | null, depth = 0): Origin | null {
    if (node === null || depth > maxDepth) return null;
    if (node.kind === 'type' || node.kind === 'function') return { scope: node.scope };
    if (node.kind === 'name') return this.#ofName(node.name, node.scope, depth + 1);
    if (node.kind === 'call') return this.#made(this.of(node.callee, depth + 1), depth + 1);
    if (node.kind !== 'member') return null;
    const of = this.of(node.of, depth + 1);
    if (!of?.scope) return of && { ...of, path: `${of.path}.${node.name}` };
    const binding = this.membersOf(of.scope, node.name).at(-1);
    return binding ? this.#ofBinding(binding, depth + 1) : null;
  }

  /** The bindings of a name in a module or a type, including its base types. */
  membersOf(scope: Scope, name: string, depth = 0): readonly Binding[] {
    const own = scope.names.get(name);
    if (own || depth > 8) return own ?? [];
    if (scope.kind === 'file') return this.#project.find(name, null, scope.source);
    for (const base of this.basesOf(scope)) {
      const found = base.scope && base.scope !== scope ? this.membersOf(base.scope, name, depth + 1) : [];
      if (found.length > 0) return found;
    }
    return [];
  }

  /** The base types of a type. */
  basesOf(scope: Scope): Origin[] {
    return scope.given.slice(0, 8).flatMap(({ key, value }) => (key === null ? (this.of(value) ?? []) : []));
  }

  #ofName(name: string, scope: Scope, depth: number): Origin | null {
    for (let at: Scope | null = scope; at !== null; at = at.parent) {
      if (at.kind === 'type' && isOwn.test(name)) return { scope: at };
      // Methods don't see the names of their class.
      const binding = at.kind === 'type' && at !== scope ? undefined : at.names.get(name)?.at(-1);
      if (binding)
        return isOwn.test(name) ? this.#ofName(name, at.parent ?? at, depth) : this.#ofBinding(binding, depth);
    }
    const module = this.#project.moduleOf(name, scope.source);
    if (module) return { scope: module.scope };
    const [binding] = this.#project.find(name, null, scope.source);
    if (binding) return this.#ofBinding(binding, depth);
    const { from, name: own } = this.#language.imported(name, scope.source);
    return from.startsWith('.') ? null : { from, path: [from, own].filter((part) => part !== '').join('.') };
  }

  #ofBinding(binding: Binding, depth: number): Origin | null {
    const known = this.#known.get(binding);
    if (known !== undefined) return known;
    this.#known.set(binding, null);
    const typed = /^[\w.]+$/.test(binding.type) ? this.#ofType(binding, depth) : null;
    const given = binding.index === null ? binding.value : null;
    const origin = typed?.scope ? typed : this.of(given, depth);
    this.#known.set(binding, origin);
    return origin;
  }

  #ofType({ type, scope }: Binding, depth: number): Origin | null {
    const [first = '', ...rest] = type.split('.');
    const source = scope.source;
    const span = { from: 0, to: 0, source };
    const name: Node = { kind: 'name', name: first, scope, ...span };
    return this.of(
      rest.reduce<Node>((of, each) => ({ kind: 'member', of, name: each, ...span }), name),
      depth,
    );
  }

  /** The result of a call: an instance, or the return value of a project's function. */
  #made(callee: Origin | null, depth: number): Origin | null {
    if (!callee?.scope) return callee && { ...callee, path: `${callee.path}()` };
    if (callee.scope.kind !== 'function') return callee;
    return this.of(callee.scope.returns.at(-1) ?? null, depth);
  }
}
