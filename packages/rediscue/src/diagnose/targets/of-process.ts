import type { Target } from '../../redis/target/index.ts';
import { processLayer, targetsFromLayers } from '../sources/files/environment/index.ts';
import type { Candidates } from '../sources/probes/running/find.ts';
import type { ChosenTargets } from './index.ts';

export const targetsIn = (variables: Record<string, string>): Target[] => targetsFromLayers([processLayer(variables)]);

/** A named process may get its Redis from a service or a shell, and from no file. */
export function withOwnTargets(chosen: ChosenTargets, { processes }: Candidates): ChosenTargets {
  const targets = targetsIn(processes[0]?.variables ?? {});
  const names = targets.flatMap(({ fact }) => fact.sources.map(({ name }) => name));
  const isInFile = chosen.layers.some(({ variables }) => variables.some(({ name }) => names.includes(name)));
  return targets.length === 0 || isInFile ? chosen : { ...chosen, targets, model: null };
}
