import type { CauseCode, Family } from '../diagnose/causes/catalogue.ts';
import type { Check, CountedServer } from '../redis/checks/check.ts';
import type { Category } from './category.ts';
import type { Subject } from './subject.ts';

/**
 * must: without it, the app doesn't work. gate: the app works, but isn't ready for users. `--level must` leaves these
 * out.
 */
type Level = 'must' | 'gate';

/** What shows that a check passed. */
export interface Proof {
  /** One sentence with what was measured: `99 % of 200 PINGs took less than 0.6 ms.` */
  summary: string;
  /** Empty only for a check that isn't about Redis. */
  servers: readonly CountedServer[];
}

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
