import type { CauseCode, Family } from '../diagnose/judge/causes/catalogue.ts';
import type { Check, Proof } from '../redis/checks/check.ts';
import type { Category } from './category.ts';
import type { Subject } from './subject.ts';

/**
 * must: without it, the app doesn't work. gate: the app works, but isn't ready for users. `--level must` leaves these
 * out.
 */
type Level = 'must' | 'gate';

/** A check of `rediscue verify`. Each has a file of its own. */
export interface VerifyCheck extends Check<Subject, Proof> {
  category: Category;
  level: Level;
  /** Root causes of a diagnosis that make this check fail, and no earlier one. A family stands for all its codes. */
  causes: readonly (CauseCode | `${Family}/*`)[];
  /** What people notice while it runs, if they notice anything: the plan shows it, and asks. */
  disturbs?: (subject: Subject) => string | null;
  /** It writes keys of its own. With `--no-write` it is left out. */
  writes?: true;
}

export const defineCheck = (check: VerifyCheck): VerifyCheck => check;
