import { expect, test } from 'vitest';
import { StuckQueues } from './queues.ts';

function spansOf(bytes: readonly number[], everyMs = 50) {
  const queues = new StuckQueues();
  for (const [at, each] of bytes.entries()) queues.add(at * everyMs, [{ socket: 'a', bytes: each, minMs: 100 }]);
  return queues.spans;
}

test('a queue that stays or grows is stuck until it was last seen', () => {
  expect(spansOf([0, 5, 5, 10, 10, 0, 5])).toEqual([{ fromMs: 50, untilMs: 200 }]);
});

test('a busy queue that keeps shrinking is not', () => {
  expect(spansOf([9, 5, 7, 3, 8, 2, 9, 1])).toEqual([]);
});

test('one that is never read is not a wait', () => {
  expect(spansOf([5, 5, 5, 5, 5])).toEqual([]);
});

test('our own pause proves nothing', () => {
  expect(spansOf([5, 5, 5, 5, 0], 2000)).toEqual([]);
});
