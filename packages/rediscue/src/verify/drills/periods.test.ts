import { expect, test } from 'vitest';
import { longestGap, longestOverlap } from './periods.ts';

test('an outage is the longest time without a write anywhere', () => {
  expect(longestGap([])).toBe(0);
  expect(longestGap([{ from: 10, to: 100 }])).toBe(0);
  expect(
    longestGap([
      { from: 130, to: 200 },
      { from: 10, to: 100 },
      { from: 205, to: 300 },
    ]),
  ).toBe(30);
  expect(
    longestGap([
      { from: 10, to: 100 },
      { from: 20, to: 50 },
      { from: 110, to: 120 },
    ]),
    'a shorter one hides nothing',
  ).toBe(10);
});

test('two primaries are two nodes that take writes at once, and not one that does twice', () => {
  const first = [
    { from: 0, to: 10 },
    { from: 50, to: 90 },
  ];
  expect(longestOverlap([first, []])).toBe(0);
  expect(longestOverlap([first, [{ from: 10, to: 40 }]])).toBe(0);
  expect(longestOverlap([first, [{ from: 8, to: 70 }], [{ from: 100, to: 110 }]])).toBe(20);
});
