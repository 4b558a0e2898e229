import type { ProjectTarget } from '../../run/diagnose/find-targets.ts';

/** A target by its name in reports, and as it is typed. */
export interface ChosenTarget {
  name: string;
  text: string;
}

/** Which ones are diagnosed next; null: all, as some can't be named. */
export type Choose = (found: readonly ProjectTarget[], isUrgent: boolean) => ChosenTarget[] | null;

/** A diagnosis of this many takes a second of processor time. */
export const maxTargetsAtOnce = 50;

interface DiagnosisHistory {
  failing: ReadonlySet<string>;
  /** When one was diagnosed last; 0: never. */
  lookedAt(name: string): number;
}

/** In a hurry those that fail, and otherwise all in turn. */
export function chooseTargets(
  found: readonly ProjectTarget[],
  isUrgent: boolean,
  about: DiagnosisHistory,
): ChosenTarget[] | null {
  const all = found.flatMap(({ target, argument }) =>
    argument === null ? [] : [{ name: target.fact.name, text: argument }],
  );
  if (all.length < found.length) return null;
  const failing = isUrgent ? all.filter(({ name }) => about.failing.has(name)) : [];
  return (failing.length > 0 ? failing : all)
    .toSorted((one, other) => about.lookedAt(one.name) - about.lookedAt(other.name))
    .slice(0, maxTargetsAtOnce);
}
