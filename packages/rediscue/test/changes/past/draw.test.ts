import { expect, test } from 'vitest';
import { areas } from '../scenes/index.ts';
import { drawTrial } from './draw.ts';
import { reduce } from './reduce.ts';
import { traits } from './traits.ts';

const traitsOf = (seed: number) => drawTrial(seed, Object.values(areas).flat(), ['redis-server']).traits ?? [];

test('a seed always draws the same, and some seed draws each trait', () => {
  expect(traitsOf(7)).toEqual(traitsOf(7));
  const drawn = new Set(Array.from({ length: 400 }, (_, seed) => traitsOf(seed)).flat());
  // Only root can start a server as another user.
  expect(traits.filter((trait) => !drawn.has(trait) && !trait.runsAsNobody)).toEqual([]);
});

test.each([[[]], [[3]], [[1, 6]]])('a failure that needs %j is reduced to that', async (needed: number[]) => {
  const fails = async (parts: readonly number[]) => needed.every((part) => parts.includes(part));
  expect(await reduce([1, 2, 3, 4, 5, 6, 7], fails)).toEqual(needed);
});
