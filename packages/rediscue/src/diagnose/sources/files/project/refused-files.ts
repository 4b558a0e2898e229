import { basename } from 'node:path/posix';
import { isCopyName, isForeign, isTemplate, isTemplateName } from '../path-kinds.ts';
import type { DeclaredObject, ReadingProblem, Refusal } from '../reading.ts';

/**
 * Splits the readers' problems into files that their own programs also refuse, each with its first fault, and the rest.
 * Other faults of a refused file may only follow from the first, and are left out.
 */
export function refusedFiles(all: readonly ReadingProblem[]): {
  refused: DeclaredObject[];
  problems: ReadingProblem[];
} {
  const first = new Map<string, ReadingProblem>();
  for (const problem of all) {
    const { file, line = 1 } = problem.place;
    const known = first.get(file)?.place.line ?? Number.POSITIVE_INFINITY;
    if (problem.refusal && isUsed(file) && line < known) first.set(file, problem);
  }
  return {
    refused: [...first.values()].flatMap(({ place, refusal }) =>
      refusal ? [{ kind: 'refused-file', name: place.file, place, data: refusal satisfies Refusal }] : [],
    ),
    problems: all.filter(({ place }) => !first.has(place.file)),
  };
}

/** Examples, templates and copies aren't run as they are. */
function isUsed(file: string): boolean {
  const name = basename(file).replace(/\.[^.]*$/, '');
  return !isForeign(file) && !isTemplate(file) && !isTemplateName(name) && !isCopyName(name);
}
