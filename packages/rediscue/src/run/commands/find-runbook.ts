import { similarWords } from '../../common/text/nearest-word.ts';
import { printable } from '../../common/text/printable.ts';
import { runErrors } from '../contract/errors.ts';
import type { Runbook } from '../plan/runbook.ts';

/** Throws `run/unknown-runbook`. */
export function findRunbook(name: string, runbooks: readonly Runbook[]): Runbook {
  const found = runbooks.find((runbook) => runbook.name === name);
  if (found !== undefined) return found;
  const [nearest = null] = similarWords(
    name,
    runbooks.map((runbook) => runbook.name),
  );
  throw runErrors.unknownRunbook({ name: printable(name), nearest });
}

/**
 * Values for a runbook: words in the order of its parameters, `NAME=VALUE`, and by name. Throws `run/bad-parameter`.
 */
export function valuesFor(
  { name, parameters }: Pick<Runbook, 'name' | 'parameters'>,
  words: readonly string[],
  settings: readonly string[],
  byName: Readonly<Record<string, string>> = {},
): Record<string, string> {
  const names = Object.keys(parameters);
  const example = () => {
    const [first] = names;
    return first === undefined
      ? `${name} takes no values.`
      : `For example: rediscue run ${name} --set ${first}=${parameters[first]?.example}`;
  };
  const values: Record<string, string> = {};
  const give = (key: string, value: string) => {
    if (!names.includes(key))
      throw runErrors.badParameter({ why: `${name} has no value named "${printable(key)}"`, right: example() });
    if (value === '') throw runErrors.badParameter({ why: `${key} is empty`, right: example() });
    if (values[key] !== undefined) throw runErrors.badParameter({ why: `${key} is given twice`, right: example() });
    values[key] = value;
  };
  for (const [index, word] of words.entries()) {
    const key = names[index];
    if (key === undefined)
      throw runErrors.badParameter({ why: `"${printable(word)}" is more than ${name} takes`, right: example() });
    give(key, word);
  }
  for (const setting of settings) {
    const at = setting.indexOf('=');
    if (at < 1) throw runErrors.badParameter({ why: `--set needs a name and a value`, right: example() });
    give(setting.slice(0, at), setting.slice(at + 1));
  }
  for (const [key, value] of Object.entries(byName)) give(key, value);
  const missing = names.find((key) => parameters[key]?.isRequired && values[key] === undefined);
  if (missing !== undefined) {
    const { what = '', example: right = '' } = parameters[missing] ?? {};
    throw runErrors.badParameter({
      why: `${name} needs ${missing}: ${what}`,
      right: `For example: rediscue run ${name} --set ${missing}=${right}`,
    });
  }
  return values;
}
