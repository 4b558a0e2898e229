import { expect, test } from 'vitest';
import type { OwnProblem } from '../incidents/index.ts';
import { BusyProblem, followExport } from './own-problems.ts';

function simulated(servers = 5) {
  let [now, own] = [0, 0];
  const problem = new BusyProblem(() => {
    const before = own;
    return () => own - before;
  });
  return (seconds: number, share: number, isBehind = false) => {
    for (let second = 0; second < seconds; second += 1) {
      [now, own] = [now + 1000, own + share * 1000];
      problem.at(now, { servers, isBehind });
    }
    return problem.at(now, { servers, isBehind });
  };
}

test('an agent says that it is too slow after a minute of it, and no more once it has had time for a while', () => {
  const pass = simulated();
  const after = (seconds: number, share: number) => pass(seconds, share).map(({ since }) => since / 1000);
  expect(after(20, 0.1)).toEqual([]);
  expect(after(50, 1)).toEqual([]);
  expect(after(20, 1)).toEqual([21]);
  // Almost as busy as before is no end, and neither is a calm moment.
  expect([after(30, 0.8), after(60, 0.3), after(20, 1)]).toEqual([[21], [21], [21]]);
  expect(after(140, 0.3)).toEqual([]);
  // A moment of work, such as a diagnosis of many servers.
  expect([after(30, 1), after(60, 0.5)]).toEqual([[], []]);
});

test("diagnoses that don't end count as slowness, and only many servers get the advice to shard", () => {
  expect(simulated(5)(80, 0, true)).toMatchObject([{ next: expect.not.stringContaining('--shard') }]);
  expect(simulated(800)(80, 1)).toMatchObject([{ next: expect.stringContaining('--shard') }]);
});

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
