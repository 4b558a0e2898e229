import { expect, test } from 'vitest';
import { markedIfInDrill } from './during-drill.ts';
import { eventWords } from './event-words.ts';

const drill = {
  from: new Date(0).toISOString(),
  until: new Date(5_000).toISOString(),
  isRunning: false,
  refused: { a: {} },
};

test.each([
  ['a', 3_000, 'a restarted during a drill'],
  ['a', 9_000, 'a restarted'],
  ['b', 3_000, 'b restarted'],
])('the restart of %s at %i ms reads "%s"', (instance, at, says) => {
  expect(eventWords(markedIfInDrill({ kind: 'restart', instance, at }, [drill])).says).toBe(says);
});
