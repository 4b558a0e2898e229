import assert from 'node:assert/strict';
import type { Scenario } from '../scenario.ts';
import { Stack } from '../stack.ts';

/** From the distribution's Redis to the newest one, with another quorum. */
export default (async (context) => {
  const stack = await Stack.create(context);
  const [older, newer] = [await stack.loadImage('/usr/bin'), await stack.loadImage()];
  await stack.follow(await stack.render({ quorum: 3, deploy: { image: older } }));
  const writer = await stack.writer();
  await stack.follow(await stack.render({ quorum: 2, deploy: { image: newer } }));
  context.report(`${older} to ${newer}: writes stopped for at most ${await writer.longestGapMs()} ms.`);
  for (const pod of stack.servers)
    assert.ok(String(await stack.ask(pod, ['INFO', 'server'])).includes(`redis_version:${newer.split(':')[1]}`));
  assert.match(String(await stack.ask('redis-sentinel-0', ['SENTINEL', 'MASTER', 'primary'])), /,quorum,2,/);
  await stack.assertNothingLost();
}) satisfies Scenario;
