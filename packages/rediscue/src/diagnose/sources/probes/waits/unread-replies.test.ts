import { expect, test } from 'vitest';
import { UnreadReplies } from './unread-replies.ts';

/** One sample a second, each with the bytes received so far, and for how long the newest have been unread. */
function spansOf(...samples: [number, number | null][]) {
  const replies = new UnreadReplies(100);
  for (const [at, [receivedBytes, unreadMs]] of samples.entries())
    replies.add((at + 1) * 1000, [{ localPort: 1, receivedBytes, unreadMs }]);
  return replies.spans;
}

test('one sample shows a reply that was read late', () => {
  expect(spansOf([5, 700], [5, null])).toEqual([{ fromMs: 300, untilMs: 1000 }]);
  expect(spansOf([5, 700], [5, 1700], [9, null])).toEqual([{ fromMs: 300, untilMs: 2000 }]);
});

test('a reply that has just arrived is no wait, also on a busy connection', () => {
  expect(spansOf([5, 4], [9, 8], [12, 0], [12, null])).toEqual([]);
});

test('neither is what a subscriber never reads', () => {
  expect(spansOf([5, 700], [9, 600], [9, 1600])).toEqual([]);
});
