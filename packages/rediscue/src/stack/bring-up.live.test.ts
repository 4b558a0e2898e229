import { rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { expect, test } from 'vitest';
import { World } from '../../../../testbed/index.ts';
import type { StackSettings } from '../config/schema/index.ts';
import { takeDown } from './await.ts';
import { bringUp } from './bring-up.ts';
import { differences, prepare, secretsOf, stackOf } from './files/index.ts';
import { RunningStack } from './files/running.fixture.ts';
import { layout } from './layout.ts';
import { findSupervision } from './processes/find.ts';
import type { Stack } from './stack.ts';

const { signal } = new AbortController();
const timeoutMs = 60_000;

/** Applies the current settings. */
async function changed(folder: string, existing: Stack, settings: StackSettings): Promise<Stack> {
  const stack = await stackOf(settings, existing);
  expect(await bringUp(folder, stack, { signal, timeoutMs, mayDiffer: false })).toMatchObject({ isUp: true });
  return stack;
}

test('a stack that grows gets its new node, also where nothing else is changed by it', async () => {
  await using world = new World();
  const directives = { maxmemory: '100mb', 'min-replicas-to-write': 0, 'io-threads': 1 };
  const { folder, stack } = await RunningStack.prepared(world, { replicas: 1, sentinels: 0, directives });
  await changed(folder, stack, { directives });
  const grown = await changed(folder, stack, { directives, replicas: 2 });
  // An `up` that was killed had written the files, but informed no server.
  await prepare(folder, await stackOf({ directives, replicas: 3 }, grown));
  await changed(folder, grown, { directives, replicas: 3 });
});

test('a stopped stack becomes a cache, and keeps its log of writes again when it is none any more', async () => {
  await using world = new World();
  const { folder, stack } = await RunningStack.prepared(world, { topology: 'standalone' });
  let now = await changed(folder, stack, {});
  for (const cache of [true, false]) {
    expect(await takeDown(folder, now, { signal })).toEqual([]);
    now = await changed(folder, now, { cache });
    expect(await differences(folder, now, signal)).toEqual([]);
  }
});

test('a stack whose passwords are lost can be stopped, and brought up with new ones', async () => {
  await using world = new World();
  const running = await RunningStack.prepared(world, { topology: 'standalone' });
  const { folder, stack, secrets } = running;
  await changed(folder, stack, {});
  rmSync(layout(folder).secrets);
  await changed(folder, stack, {});
  expect((await secretsOf(folder)).app).not.toBe(secrets.app);
  rmSync(layout(folder).secrets);
  for (const { pid } of findSupervision(folder)) process.kill(pid, 'SIGKILL');
  expect(await takeDown(folder, stack, { signal: AbortSignal.timeout(timeoutMs) })).toEqual([]);
});

test('a stack does not start where another server uses its port', async () => {
  await using world = new World();
  const running = await RunningStack.prepared(world, { topology: 'standalone' });
  const { port } = running.node(1);
  const stranger = createServer().listen(port, running.stack.host);
  world.defer(() => stranger.close());
  await new Promise((resolve) => stranger.once('listening', resolve));
  await expect(bringUp(running.folder, running.stack, { signal, timeoutMs, mayDiffer: false })).rejects.toMatchObject({
    code: 'stack/port-taken',
    message: expect.stringContaining(`port ${port} is taken`),
  });
});
