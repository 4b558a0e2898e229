import type { Scenario } from '../scenario.ts';
import { Stack } from '../stack.ts';

/** All pods restart one by one, while the name service gives out their old addresses for up to 30 seconds. */
export default (async (context) => {
  const stack = await Stack.start(context);
  context.cluster.nameCacheSeconds = 30;
  context.world.defer(() => {
    context.cluster.nameCacheSeconds = 0;
  });
  const writer = await stack.writer();
  await stack.kubectl('rollout', 'restart', 'statefulset');
  await stack.settled();
  context.report(`Writes stopped for at most ${await writer.longestGapMs()} ms.`);
  context.cluster.nameCacheSeconds = 0;
  await stack.assertNothingLost();
}) satisfies Scenario;
