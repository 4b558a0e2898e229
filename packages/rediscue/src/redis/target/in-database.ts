import { partsOfTarget, shownName } from './build.ts';
import type { Target } from './types.ts';

/**
 * Another database of the same server, with the same credentials. No file has chosen that database, so no file is to
 * blame for it.
 */
export function inDatabase(target: Target, database: number): Target {
  const { fact } = target;
  if (fact.database === database) return target;
  return {
    ...target,
    hasOtherDatabase: true,
    rivals: [],
    fact: {
      ...fact,
      name: shownName({ ...partsOfTarget(target), database }),
      database,
      sources: [{ kind: 'argument', name: null, place: null }],
      problems: fact.problems.filter(({ part }) => part !== 'database'),
    },
  };
}
