import { expect, test } from 'vitest';
import { eventually, World } from '../../../../testbed/index.ts';
import { takeDown } from './await.ts';
import { bringUp } from './bring-up.ts';
import { RunningStack } from './files/running.fixture.ts';
import { layout } from './layout.ts';
import { processOf } from './processes/find.ts';
import { findMembers } from './processes/members.ts';
import { supervisorOf } from './supervisor/ensure.ts';

const limitMs = 60_000;

test('other programs in the folders of a stack are not its processes, and a paused supervisor still exits', async () => {
  await using world = new World();
  const running = await RunningStack.prepared(world, { topology: 'standalone' });
  const { folder, stack } = running;
  const files = layout(folder);
  const bystanders = [folder, files.member(running.node(1)).data].map((cwd) => world.spawn('sleep', ['600'], { cwd }));
  const signal = AbortSignal.timeout(2 * limitMs);
  expect(await bringUp(folder, stack, { signal, timeoutMs: limitMs, mayDiffer: false })).toMatchObject({ isUp: true });
  expect([...findMembers(files, stack).values()].map(({ pid }) => pid)).not.toContain(bystanders[1]?.pid);

  const supervisor = supervisorOf(folder) as number;
  process.kill(supervisor, 'SIGSTOP');
  await eventually('it is paused', () => processOf(supervisor)?.isStopped);
  expect(await takeDown(folder, stack, { signal })).toEqual([]);
  expect(bystanders.map(({ exitCode, signalCode }) => exitCode ?? signalCode)).toEqual([null, null]);
});
