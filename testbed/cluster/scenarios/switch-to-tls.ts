import assert from 'node:assert/strict';
import type { Scenario } from '../scenario.ts';
import { Stack } from '../stack.ts';

/** Rendering refuses TLS for a running stack. The way that it names works, while an app writes. */
export default (async (context) => {
  const stack = await Stack.start(context);
  await stack.writer();
  await assert.rejects(stack.render({ tls: true }), /render\/needs-stop.*--stopped/s);
  const since = performance.now();
  const following = stack.follow(await stack.render({}, '--stopped'));
  await Promise.all([
    following,
    stack.writer().then(() => context.report(`Writes with TLS after ${Math.round(performance.now() - since)} ms.`)),
  ]);
  for (const pod of [...stack.servers, 'redis-sentinel-0'])
    await assert.rejects(stack.ask(pod, ['PING'], { tls: false }));
  await stack.kubectl('delete', 'pod', await stack.primary());
  await stack.settled();
  await stack.assertNothingLost();
}) satisfies Scenario;
