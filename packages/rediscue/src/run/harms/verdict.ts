import type { Check } from '../contract/documents.ts';

/** What the guard saw after a change, in whole sentences. */
export interface Verdict {
  /** With one of these, the command doesn't exit with 0. */
  harms: { key: 'run/keys-lost' | 'run/new-errors' | 'run/not-saved' | 'run/restart-loses-keys'; summary: string }[];
  /** Warnings, and what couldn't be checked. */
  notes: string[];
  /** Those of the notes that say whether written data survives a restart. They are part of a command's result. */
  afterRestart?: string[];
  /** What was compared, on every server that had answered before. */
  checked?: Check[];
}

export const noVerdict: Verdict = { harms: [], notes: [] };

export const noteOf = (note: string | null): Verdict => ({ harms: [], notes: note === null ? [] : [note] });

export const allOf = (...verdicts: Verdict[]): Verdict => ({
  ...Object.assign({}, ...verdicts),
  harms: verdicts.flatMap(({ harms }) => harms),
  notes: [...new Set(verdicts.flatMap(({ notes }) => notes))],
  checked: [...new Set(verdicts.flatMap(({ checked = [] }) => checked))],
});
