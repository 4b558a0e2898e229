import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Scenario } from '../scenario.ts';
import { Stack } from '../stack.ts';

/** Five servers and five Sentinels become three, while the primary is among the removed ones, and five again. */
export default (async (context) => {
  const stack = await Stack.create(context);
  const resize = async (count: number) => {
    const commands = await stack.render({ replicas: count - 1, sentinels: count }, '--yes');
    // Five servers request more cores than a small machine has.
    const file = join(stack.folder, 'base/servers.yaml');
    writeFileSync(file, readFileSync(file, 'utf8').replace('cpu: 500m', 'cpu: 200m'));
    await stack.follow(commands);
  };
  await resize(5);
  // A primary hands over to the first replica that may be promoted.
  for (const pod of ['redis-1', 'redis-2']) await stack.ask(pod, ['CONFIG', 'SET', 'replica-priority', '0']);
  await stack.kubectl('delete', 'pod', await stack.primary());
  for (const pod of ['redis-1', 'redis-2']) await stack.ask(pod, ['CONFIG', 'SET', 'replica-priority', '100']);
  await stack.settled();
  const writer = await stack.writer();
  for (const count of [3, 5]) {
    const primary = await stack.primary();
    await resize(count);
    context.report(`To ${count}, primary ${primary}: writes stopped for at most ${await writer.longestGapMs()} ms.`);
  }
  await stack.assertNothingLost();
}) satisfies Scenario;
