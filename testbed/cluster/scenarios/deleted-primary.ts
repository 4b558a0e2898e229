import type { Scenario } from '../scenario.ts';
import { Stack } from '../stack.ts';

/** The primary's pod is deleted ten times. */
export default (async (context) => {
  const stack = await Stack.start(context);
  const writer = await stack.writer();
  const gaps: number[] = [];
  while (gaps.length < 10) {
    await stack.kubectl('delete', 'pod', await stack.primary());
    await stack.settled();
    gaps.push(await writer.longestGapMs());
  }
  const [lower = 0, upper = 0] = gaps.toSorted((a, b) => a - b).slice(4);
  context.report(`Writes stopped for ${(lower + upper) / 2} ms at the median: ${gaps.join(', ')}.`);
  await stack.assertNothingLost();
}) satisfies Scenario;
