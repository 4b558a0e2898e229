import { expect, test } from 'vitest';
import { Starvation } from './starvation.ts';

/** The second in which it gives up, if in each second this share of a processor is spare. */
function givesUpAfter(shares: readonly number[]): number | null {
  let spareMs = 0;
  const starvation = new Starvation({ atMs: 0, spareMs });
  const index = shares.findIndex((share, second) => {
    spareMs += share * 1000;
    return starvation.isTooLong({ atMs: (second + 1) * 1000, spareMs });
  });
  return index === -1 ? null : index + 1;
}

const seconds = (count: number, share: number): number[] => Array.from({ length: count }, () => share);

test.each([
  ['a quiet machine', seconds(600, 1.5), null],
  ['a third of a processor', seconds(600, 0.33), null],
  ['a short burst at the start', [0, ...seconds(60, 1)], null],
  ['a minute of load in a long scan', [...seconds(300, 1), ...seconds(60, 0), ...seconds(300, 1)], null],
  ['load from the start', seconds(60, 0.003), 2],
  ['load after ten seconds', [...seconds(10, 1), ...seconds(60, 0.003)], 20],
  ['load with short breaks', Array.from({ length: 20 }, () => [1, 0, 0, 0]).flat(), 3],
])('%s', (_, shares, expected) => expect(givesUpAfter(shares)).toBe(expected));
