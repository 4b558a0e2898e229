import { expect, test } from 'vitest';
import { observed } from './examples.ts';
import { otherFailure } from './tally.ts';

test('tests that had to be stopped get no tick', () => {
  const { run } = observed();
  expect(otherFailure(observed({ run: { ...run, isTestRun: true } }))).toMatch(/had to be stopped.*still open/);
  expect(otherFailure(observed({ run: { ...run, isTestRun: true, endedBy: 'exit', status: 0 } }))).toBeNull();
});
