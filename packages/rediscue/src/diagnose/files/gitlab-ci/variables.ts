import type { YamlNode } from '../github-actions/yaml.ts';
import type { Variable } from '../reading.ts';

type VariablesByName = ReadonlyMap<string, Variable>;

interface ExpandedValue {
  /** Null where a variable of it is set elsewhere, such as in the settings of the project at GitLab. */
  value: string | null;
  parts: NonNullable<Variable['parts']>;
}

/** `NAME: value`, or a mapping with `value` and a description; as they are written. */
export const variablesIn = (node: YamlNode | null): Variable[] =>
  [...(node?.entries() ?? [])].flatMap(([name, each]) => {
    const scalar = each.scalar() ?? each.get('value')?.scalar();
    return scalar ? [{ name, value: scalar.text, place: scalar.place }] : [];
  });

/** Puts the values of other variables into a text, as GitLab does before a job starts. */
export function expand(text: string, known: VariablesByName, depth = 0): ExpandedValue {
  const parts: ExpandedValue['parts'] = [];
  let isWhole = depth < 10;
  const value = text.replace(/\$\$|\$\{(\w+)\}|\$(\w+)/g, (whole, braced?: string, bare?: string) => {
    if (whole === '$$') return '$';
    const variable = known.get(braced ?? bare ?? '');
    const inner = variable && isWhole ? expand(variable.value ?? '', known, depth + 1).value : null;
    isWhole &&= inner !== null;
    if (variable && inner !== null) parts.push({ name: variable.name, value: inner, place: variable.place });
    return inner ?? '';
  });
  return isWhole ? { value, parts } : { value: null, parts: [] };
}

/** A variable as the job sees it. */
export function valued(variable: Variable, known: VariablesByName): Variable {
  const { value, parts } = expand(variable.value ?? '', known);
  if (value === null) return { ...variable, value, from: { what: 'a variable of the pipeline', place: null } };
  return { ...variable, value, ...(parts.length > 0 && { parts }) };
}
