import type { RediscueError } from '../errors/errors.ts';

/** A request that could mean several things. A wrong guess would lose data, so none of them is the default. */
export interface Doubt<Meaning> {
  /** What is unclear, worded like the message of an error. */
  why: string;
  candidates: readonly { what: string; meaning: Meaning }[];
  /** Sentences that help to choose. */
  notes: readonly string[];
  /** The error for a caller that can't be asked. */
  refuse(detail: DoubtDetail): RediscueError;
}

export interface DoubtDetail {
  why: string;
  hint: string;
}

/** The callbacks of a request that may be in doubt. */
export interface Choosing<Meaning> {
  /** Asks for a number from 1 to `count`. Null, or no callback: there is nobody to ask. */
  choose?(question: string, count: number): Promise<number | null>;
  /** The whole command that means one candidate. */
  commandOf(meaning: Meaning): string;
  /** It agrees to a plan, but chooses nothing. */
  yes?: boolean | undefined;
}

/** Asks a person which candidate is meant. For a script, it throws the doubt's error, with a command for each. */
export async function settleDoubt<Meaning>(doubt: Doubt<Meaning>, choosing: Choosing<Meaning>): Promise<Meaning> {
  const { why, candidates, notes } = doubt;
  const question = [
    `${why.charAt(0).toUpperCase()}${why.slice(1)}.`,
    ...notes,
    ...candidates.map(({ what }, index) => `  ${index + 1}. ${what}`),
    'Which one do you mean?',
  ];
  const answer = choosing.yes ? null : await choosing.choose?.(question.join('\n'), candidates.length);
  const chosen = candidates[(answer ?? 0) - 1];
  if (chosen !== undefined) return chosen.meaning;
  const hint = [
    'Nothing was changed. Run the command for the one that you mean.',
    ...candidates.flatMap(({ what, meaning }) => [`  ${what}:`, `    ${choosing.commandOf(meaning)}`]),
    ...notes,
  ];
  throw doubt.refuse({ why, hint: hint.join('\n') });
}
