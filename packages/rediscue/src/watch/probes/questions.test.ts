import { expect, test } from 'vitest';
import { QuestionBook } from './question-book.ts';
import type { QuestionContext } from './questions.ts';
import { unknownState } from './server-state.ts';

test('clients are listed at once when writes begin to be refused, and not again while that lasts', async () => {
  const book = new QuestionBook();
  const texts = new Map([['connected_clients', '3']]);
  const known: QuestionContext = { state: { ...unknownState, role: 'primary' }, texts, databases: 1, clients: null };
  const listedAt: number[] = [];
  for (const [second, refusedWrites] of [7, 7, 50, 90, 130].entries()) {
    known.refusedWrites = refusedWrites;
    await book.put(
      known,
      () => 1000 * second,
      async (commands) => {
        if (commands.some(([name]) => name === 'CLIENT')) listedAt.push(second);
        return commands.map(() => '');
      },
    );
  }
  expect(listedAt).toEqual([0, 2]);
});
