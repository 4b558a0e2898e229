import { expect, it } from 'vitest';
import { restoreWords } from './restore-words.ts';

it('restores only the database that the target names', () => {
  const accident = { at: 1000, database: 3, position: { replicationId: 'a', offset: 23 } } as never;
  const context = { target: 'cache', hasSeveralIds: false, request: { identityFiles: [] } };
  expect(restoreWords(accident, context)).toMatch(/--to cache$/);
  expect(restoreWords(accident, { ...context, isOneDatabase: true })).toMatch(/--to cache --db 3$/);
});
