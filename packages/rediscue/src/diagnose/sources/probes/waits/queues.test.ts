import { expect, test } from 'vitest';
import { StuckQueues } from './queues.ts';

function queuesOf(bytes: readonly number[], everyMs = 50) {
  const queues = new StuckQueues();
  for (const [at, each] of bytes.entries()) queues.add(at * everyMs, [{ socket: 'a', bytes: each, minMs: 100 }]);
  return queues;
}

const spansOf = (bytes: readonly number[], everyMs?: number) => queuesOf(bytes, everyMs).spans;

test('a queue that stays or grows is stuck until it was last seen', () => {
  expect(spansOf([0, 5, 5, 10, 10, 0, 5])).toEqual([{ fromMs: 50, untilMs: 200 }]);
});

test('a busy queue that keeps shrinking is not', () => {
  expect(spansOf([9, 5, 7, 3, 8, 2, 9, 1])).toEqual([]);
});

test('one that never empties is stuck, and has not ended', () => {
  expect(queuesOf([5, 5, 5, 5, 5])).toMatchObject({ spans: [{ fromMs: 0, untilMs: 200 }], ended: [] });
});

test('our own pause proves nothing', () => {
  expect(spansOf([5, 5, 5, 5, 0], 2000)).toEqual([]);
});

test('requests of one size that all get their reply are not one that is stuck', () => {
  const queues = new StuckQueues();
  for (let at = 0; at < 9; at++) queues.add(at * 100, [{ socket: 'a', bytes: 5, minMs: 250, received: at * 7 }]);
  expect(queues.spans).toEqual([]);
});
