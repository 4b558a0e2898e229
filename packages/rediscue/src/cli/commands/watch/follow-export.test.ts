import { expect, test } from 'vitest';
import type { OwnProblem } from '../../../watch/incidents/index.ts';
import { followExport } from './own-problems.ts';

test('a failed export is printed at once, and is a problem from the second round until it works again', () => {
  const problems: OwnProblem[] = [];
  const printed: string[] = [];
  const onRound = followExport(problems, (text) => printed.push(text));
  const counts = [null, 'It refuses.', 'It refuses.', 'It refuses.', null].map((failure) => {
    onRound(failure);
    return problems.length;
  });
  expect(counts).toEqual([0, 0, 1, 1, 0]);
  expect(printed).toEqual([
    "Metrics can't be sent to OpenTelemetry. It refuses.",
    'Metrics are sent to OpenTelemetry again.',
  ]);
});
