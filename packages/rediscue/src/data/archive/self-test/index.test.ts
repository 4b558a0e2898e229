import { expect, it, vi } from 'vitest';
import { hourMs } from '../../../common/time/duration.ts';
import { testRegularly } from './index.ts';

it('asks for another backup every few hours while the test fails', async () => {
  const ending = new AbortController();
  const replace = vi.fn();
  const start = Date.now();
  let hours = 0;
  using _ = vi.spyOn(Date, 'now').mockImplementation(() => start + hours * hourMs);
  await testRegularly({
    bases: { current: {}, replace },
    test: { everyMs: 1, server: () => Promise.reject(new Error('damaged')) },
    onFailed: () => {
      hours += 1;
      if (hours === 10) ending.abort();
    },
    signal: ending.signal,
  } as never);
  expect(replace).toHaveBeenCalledTimes(2);
});
