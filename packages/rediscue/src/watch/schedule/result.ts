import type { Json } from './record.ts';

/** The result of a run. */
export interface Result {
  ok: boolean;
  /** One sentence: what was done, or why it failed, worded to follow a colon. */
  summary: string;
  /** A code of the catalogue, if one fits. */
  cause?: string | null;
  /** One command that helps. */
  next?: string | null;
  /** Whether the same may work a little later; by default it may. */
  isFinal?: boolean;
  /** Numbers and names, such as the id of the backup. */
  details?: { readonly [key: string]: Json };
}
