import type { Urgency } from './causes/row.ts';
import { traitsOf } from './causes/traits.ts';

/** Among findings of one severity, the lower rank comes first. */
export const urgencyRank: Readonly<Record<Urgency, number>> = {
  now: 0,
  'standing-risk': 1,
  'good-practice': 1,
  'not-about-redis': 2,
};

export const urgencyOf = (code: string): Urgency => traitsOf(code).urgency ?? 'now';
