import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { ownTime } from './own-time.ts';

const waitMs = 200;

/** The thread has work, but doesn't run. */
function blockThread(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, waitMs);
}

test.each([
  ['in the middle of its work', blockThread, waitMs],
  ['before it wakes up', () => sleep(waitMs), waitMs],
  ['for a blocking call', blockThread, 0],
])('a wait of the thread counts once: %s', async (_, wait, starvedMs) => {
  let starved = 0;
  const [began, own] = [performance.now(), ownTime(() => starved)];
  await wait();
  starved = starvedMs;
  const ownMs = own();
  expect(ownMs).toBeGreaterThan(waitMs * 0.9);
  expect(ownMs).toBeLessThan(performance.now() - began + waitMs * 0.1);
});
