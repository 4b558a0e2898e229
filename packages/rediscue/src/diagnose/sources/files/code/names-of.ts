import type { Project } from './project.ts';
import { type Argument, type Binding, type Call, lastName, type Node, type Scope } from './syntax/tree.ts';

/** Names for the current object or class. */
export const isOwn = /^(?:\$?this|self|cls|static)$/;

/** The name that an expression begins with. */
export function rootOf(node: Node): Extract<Node, { kind: 'name' }> | null {
  let at = node;
  for (let steps = 0; steps < 400; steps += 1) {
    if (at.kind === 'name') return at;
    if (at.kind === 'member' || at.kind === 'item') at = at.of;
    else if (at.kind === 'call') at = at.callee;
    else return null;
  }
  return null;
}

/** The declared type of a name, without wrappers. */
export function typeOf(name: string, scope: Scope): string | null {
  for (let at: Scope | null = scope; at !== null; at = at.parent) {
    const type = at.names.get(name)?.find((binding) => binding.type !== '')?.type;
    if (type) return type.replace(/^.*[.*&:]/, '');
  }
  return null;
}

/** The argument for a parameter: by name (with `$` in PHP), or by position among the unnamed arguments. */
export function argumentFor(name: string, { parameters }: Scope, { given }: Call): Argument | undefined {
  const named = given.find(({ key }) => key !== null && (key === name || `$${key}` === name));
  const placed = given[parameters.indexOf(name)];
  return named ?? (placed?.key === null ? placed : undefined);
}

/** The project's function that a call refers to; null if there is none, or several. */
export function declaredFunction({ callee }: Call, path: string, project: Project): Scope | null {
  const name = lastName(callee);
  const root = rootOf(callee);
  if (!root || name === '') return null;
  const found = (bindings: readonly Binding[] | undefined): Scope[] =>
    (bindings ?? []).flatMap(({ value }) => (value?.kind === 'function' ? [value.scope] : []));
  if (callee.kind === 'name') {
    for (let at: Scope | null = root.scope; at !== null; at = at.parent) {
      const own = found(at.names.get(name));
      if (own.length > 0) return own[0] ?? null;
    }
    return found(project.find(name, null, root.scope.source))[0] ?? null;
  }
  const owner = path.split('.').at(-2) ?? '';
  if (isOwn.test(owner))
    for (let at: Scope | null = root.scope; at !== null; at = at.parent)
      if (at.kind === 'type') return found(at.names.get(name))[0] ?? null;
  const all = found(project.find(name, owner, root.scope.source));
  return all.length === 1 ? (all[0] ?? null) : null;
}
