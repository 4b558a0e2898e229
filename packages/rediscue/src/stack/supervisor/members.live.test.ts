import { expect, test } from 'vitest';
import { eventually, World } from '../../../../../testbed/index.ts';
import { RunningStack } from '../files/running.fixture.ts';
import { layout } from '../layout.ts';
import { Members } from './members.ts';
import { ProcessWatch } from './process-watch.ts';

test('a missing server program does not stop the supervisor: the next start waits, and does not count as a crash', async () => {
  await using world = new World();
  const { stack, folder, secrets } = await RunningStack.prepared(world);
  const members = new Members(
    { ...stack, server: `${folder}/gone` },
    layout(folder),
    secrets.supervisor,
    () => undefined,
  );
  await members.find();
  await expect(members.start(members.node('node-1'), null)).rejects.toThrow(`can't start ${folder}/gone`);
  const [node] = members.view().nodes;
  expect(node).toMatchObject({ process: 'ended', deaths: 0 });
  expect(node?.waitMs).toBeGreaterThan(0);
});

test('a process is killed once, however long it takes to exit, and so is the next one', async () => {
  await using world = new World();
  const watch = new ProcessWatch({ name: 'node-1', port: 1 }, layout('unused'), () => undefined);
  for (let started = 0; started < 2; started += 1) {
    watch.adopt(world.spawn('sleep', ['600']).pid as number);
    expect([watch.kill(), watch.kill()]).toEqual([true, false]);
    await eventually('it has exited', () => watch.check());
  }
});
