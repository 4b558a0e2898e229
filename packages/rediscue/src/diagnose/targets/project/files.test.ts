import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { withTimeToRead } from './files.ts';

/** The budgets of all searches. Each one waits instead of working, as on an overloaded machine. */
async function budgets(isCutShort: boolean): Promise<number[]> {
  const given: number[] = [];
  await withTimeToRead(100, async (ms) => {
    given.push(ms);
    await sleep(300);
    return { isCutShort };
  });
  return given;
}

test('a search that was cut short while waiting for a processor is repeated once, with more time', async () => {
  // The threads of the test's own process may compile or collect garbage meanwhile.
  const usage = vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 1000, system: 0 });
  onTestFinished(() => usage.mockRestore());
  expect(await budgets(true)).toEqual([100, 90_000]);
  expect(await budgets(false)).toEqual([100]);
  usage.mockReturnValue({ user: 1e9, system: 0 });
  expect(await budgets(true)).toEqual([100]);
});
