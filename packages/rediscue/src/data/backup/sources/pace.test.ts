import { expect, it } from 'vitest';
import { Pace } from './pace.ts';

const { signal } = new AbortController();

it('never exceeds its rate, with any number of readers', async () => {
  const began = performance.now();
  const pace = new Pace(1_000_000);
  const transfer = async () => {
    for (let count = 0; count < 50; count += 1) await pace.pass(5000, signal);
  };
  await Promise.all([transfer(), transfer()]);
  // Half a million bytes take half a second, less what could be caught up.
  expect(performance.now() - began).toBeGreaterThanOrEqual(290);
});
