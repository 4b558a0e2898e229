import assert from 'node:assert/strict';
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Scenario } from '../scenario.ts';
import { Stack } from '../stack.ts';

const users = ['app', 'admin', 'metrics', 'replication', 'sentinel'];

/** All passwords change, by the steps of the manual. */
export default (async (context) => {
  const stack = await Stack.start(context);
  const file = (name: string) => join(stack.folder, 'secrets', name);
  const old = users.map((username) => ({ username, password: stack.password(username) }));
  const oldApp = await stack.writer();
  for (const user of users) renameSync(file(user), file(`${user}.previous`));
  await stack.follow(await stack.render());
  context.report(`Adding the new ones: writes stopped for at most ${await oldApp.longestGapMs()} ms.`);

  const newApp = await stack.writer();
  await oldApp.stop();
  for (const user of users) rmSync(file(`${user}.previous`));
  await stack.follow(await stack.render());
  context.report(`Removing the old ones: writes stopped for at most ${await newApp.longestGapMs()} ms.`);
  for (const pod of [...stack.servers, 'redis-sentinel-0', 'redis-sentinel-1', 'redis-sentinel-2'])
    for (const login of old) await assert.rejects(stack.ask(pod, ['PING'], login), /WRONGPASS/);
  await stack.assertNothingLost();
}) satisfies Scenario;
