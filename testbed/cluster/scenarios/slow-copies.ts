import assert from 'node:assert/strict';
import type { Scenario } from '../scenario.ts';
import { Stack } from '../stack.ts';

/** A rollout in which each copy of the data takes 40 seconds, as that of a large data set would. */
export default (async (context) => {
  const stack = await Stack.start(context);
  const writer = await stack.writer();
  for (const pod of stack.servers) await stack.ask(pod, ['CONFIG', 'SET', 'repl-diskless-sync-delay', '40']);
  const since = performance.now();
  await stack.follow(await stack.render({ directives: { 'repl-diskless-sync-delay': '40' } }));
  const seconds = Math.round((performance.now() - since) / 1000);
  context.report(`The rollout took ${seconds} s. Writes stopped for at most ${await writer.longestGapMs()} ms.`);
  assert.equal(writer.errors.NOREPLICAS, undefined);
  await stack.assertNothingLost();
}) satisfies Scenario;
