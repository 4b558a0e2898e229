import type { Words } from '../clients/adapter.ts';

/** Metrics set `record` to learn how long the commands of protected clients take. */
export const timing: { record: ((words: Words, ms: number) => void) | null } = { record: null };

let lastAnswerAt = 0;

function forget(): void {
  lastAnswerAt = 0;
}

/** Answers that are read together share one reading of the clock. It is valid until the application continues. */
export function answeredAt(): number {
  if (lastAnswerAt === 0) {
    lastAnswerAt = performance.now();
    void Promise.resolve().then(forget);
  }
  return lastAnswerAt;
}
