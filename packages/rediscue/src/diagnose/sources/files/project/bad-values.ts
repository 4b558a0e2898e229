import { BadValue } from '../../../../facts/shared.ts';
import { targetsFromLayers } from '../environment/index.ts';
import type { Variable } from '../reading.ts';
import { effectiveLayers } from './effective-layers.ts';

/** Reads variables by the rules for any target. A value of null is unknown, and hides those that it may replace. */
export function badValues(given: readonly Pick<Variable, 'name' | 'value'>[]): BadValue[] {
  const variables = given.map(({ name, value }) => ({ name, value, place: null }));
  const { stacks } = effectiveLayers([{ origin: { kind: 'environment' }, variables }], [], () => false);
  return stacks.flatMap(targetsFromLayers).flatMap(({ fact: { problems, sources } }) => {
    if (problems.some(({ kind }) => kind === 'disabled')) return [];
    return problems.flatMap(({ kind, part, text, reason, tolerated }) => {
      const variable = (sources.find((source) => source.part === part) ?? sources[0])?.name;
      const known = BadValue.shape.kind.options.find((each) => each === kind);
      if (!known || !variable || (kind === 'invalid-url' && tolerated)) return [];
      return [{ variable, kind: known, part, text, reason }];
    });
  });
}
