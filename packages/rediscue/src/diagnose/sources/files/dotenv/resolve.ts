import type { Environment } from '../../../../redis/target/index.ts';
import { type ExpandedValue, expand } from './expand.ts';
import type { Assignment } from './parse.ts';
import { type EnvSyntax, usual } from './syntax.ts';

const maxDepth = 64;
/** The most characters that all values of a folder may grow to. Nested references could fill the memory. */
const budget = 16 * 1024 * 1024;

export interface Resolver {
  /** The intended value of an assignment in one of the files. */
  meant(own: Assignment): ExpandedValue;
  /** Whether the values outgrew the budget. Later ones then stay as they are written. */
  isExhausted(): boolean;
}

/** Resolves references over the files of a folder, the stronger first, below the process's environment. */
export function resolverOf(
  files: readonly ReadonlyMap<string, Assignment>[],
  environment: Environment,
  { bare }: EnvSyntax = usual,
): Resolver {
  const known = new Map<Assignment, ExpandedValue>();
  const busy = new Set<Assignment>();
  let spent = 0;
  const meant = (own: Assignment): ExpandedValue | undefined => {
    if (!own.expands) return { value: own.value, unset: [] };
    // A variable with a circular or endless reference has no value.
    if (busy.has(own) || busy.size >= maxDepth) return undefined;
    const before = known.get(own);
    if (before !== undefined) return before;
    if (spent > budget) return { value: own.value, unset: [] };
    busy.add(own);
    const expanded = expand(own.value, lookup, bare);
    busy.delete(own);
    spent += expanded.value.length;
    known.set(own, expanded);
    return expanded;
  };
  const lookup = (name: string): string | undefined => {
    // `${constructor}` is no variable, though every object has it.
    if (Object.hasOwn(environment, name) && environment[name] !== undefined) return environment[name];
    const own = files.find((assignments) => assignments.has(name))?.get(name);
    return own && meant(own)?.value;
  };
  return { meant: (own) => meant(own) ?? { value: '', unset: [] }, isExhausted: () => spent > budget };
}
