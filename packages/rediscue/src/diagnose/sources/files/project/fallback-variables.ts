import type { PreferredVariable, Use, Variable, Yields } from '../reading.ts';

/** The variables that one layer sets. */
interface Setting {
  variables: readonly Pick<Variable, 'name' | 'value' | 'unset'>[];
}

/** The state of a variable when code reads it. The strongest layer decides. */
type State = 'text' | 'empty' | 'elsewhere' | 'unset';

function stateOf(name: string, layers: readonly Setting[]): State {
  for (const { variables } of layers)
    for (const variable of variables) {
      if (variable.name !== name) continue;
      if (variable.value !== null) return variable.value === '' ? 'empty' : 'text';
      // With no value and an unset reference, it isn't known to be set.
      if ((variable.unset ?? []).length === 0) return 'elsewhere';
    }
  return 'unset';
}

/** Whether any layer sets a variable; false for null. */
export const isSet = (name: string | null, layers: readonly Setting[]): boolean =>
  name !== null && stateOf(name, layers) !== 'unset';

/** When the same code asks for another variable in the place of a use's own; null: it asks for no other. */
export type FallbackRule = (use: Use) => Yields | null;

export function nextIn(uses: readonly Use[]): FallbackRule {
  const keyOf = (means: string, variable: string) => `${means} ${variable}`;
  const found = new Map<string, Yields>();
  for (const { means, after = [] } of uses)
    for (const { variable, yields } of after) found.set(keyOf(means, variable), yields);
  return ({ variable, means }) => (variable === null ? null : (found.get(keyOf(means, variable)) ?? null));
}

/**
 * The uses whose variable the code takes or would take. That excludes a fallback of a variable that is set, and a
 * variable whose empty value is skipped.
 */
export function askedFor(uses: readonly Use[], layers: readonly Setting[], nextOf: FallbackRule): Use[] {
  const isTaken = ({ variable, yields }: PreferredVariable): boolean => {
    const state = stateOf(variable, layers);
    return state === 'text' || state === 'elsewhere' || (state === 'empty' && yields === 'unset');
  };
  return uses.filter((use) => {
    const { variable, after = [] } = use;
    if (after.some((each) => each.variable !== variable && isTaken(each))) return false;
    return variable === null || nextOf(use) !== 'empty' || stateOf(variable, layers) !== 'empty';
  });
}
