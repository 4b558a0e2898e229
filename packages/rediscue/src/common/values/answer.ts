/**
 * What a check found. A refused command or a missing field is `unknown`, and must never be read as `no`. `why` is a
 * clause.
 */
export type Answer = { is: 'yes' } | { is: 'no'; why?: string } | { is: 'unknown'; why: string };

export const yes = { is: 'yes' } as const satisfies Answer;
export const no = (why?: string): Answer => (why === undefined ? { is: 'no' } : { is: 'no', why });
export const unknown = (why: string): Answer => ({ is: 'unknown', why });
export const answerBy = (isSo: boolean): Answer => (isSo ? yes : no());

/** Tries the ways to know in their order, until one knows. If none does, the first one says why. */
export async function firstKnown(
  first: () => Promise<Answer> | Answer,
  ...others: (() => Promise<Answer | null> | Answer | null)[]
): Promise<Answer> {
  const answer = await first();
  for (const way of answer.is === 'unknown' ? others : []) {
    const other = await way();
    if (other !== null && other.is !== 'unknown') return other;
  }
  return answer;
}

/** Whether all of them are so. One `no` decides it. */
export const joinAnswers = (answers: readonly Answer[]): Answer =>
  answers.find(({ is }) => is === 'no') ?? answers.find(({ is }) => is === 'unknown') ?? yes;
