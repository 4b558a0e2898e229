import { expect, test } from 'vitest';
import { StartUp } from './start-up.ts';

/** When a process whose first thread sleeps was last busy, within ten seconds. */
function lastBusyMs(cpuMsAt: (nowMs: number) => number): number | null {
  const startUp = new StartUp([]);
  startUp.openedAtMs = 0;
  for (let nowMs = 250; nowMs <= 10_000; nowMs += 250)
    startUp.update([{ pid: 7, parent: 1, group: 7, isBusy: false, cpuMs: cpuMsAt(nowMs) }], nowMs);
  return startUp.busyAtMs;
}

test('work in another thread counts, also with a tenth of a core', () => {
  expect(lastBusyMs((nowMs) => nowMs)).toBe(10_000);
  expect(lastBusyMs((nowMs) => nowMs / 10)).toBe(10_000);
});

test("a runtime's timers are no work", () => {
  expect(lastBusyMs((nowMs) => nowMs / 100)).toBeNull();
  expect(lastBusyMs((nowMs) => Math.min(nowMs, 4000) + nowMs / 100)).toBe(4000);
});
