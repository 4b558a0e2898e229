import { expect, test } from 'vitest';
import { can, World } from '../../../../testbed/index.ts';
import { type Scene, sides } from './draw.ts';
import { trial } from './trial.ts';

const usual = { client: 'node', hasTls: false, isShared: false, limitMs: 1000 } as const;
/** An app that was found is only followed if time is left, and a busy machine may use up the default. */
const budget = ['--budget', '40s'];

test.runIf(process.platform === 'linux').each<Scene>([
  { ...usual, fault: 'blocked-loop', how: 'found' },
  { ...usual, fault: 'holds-all-connections', how: 'pid', isShared: true },
  { ...usual, fault: 'slow-script', how: 'watched', hasTls: true },
])('$fault is blamed on its side, for an app that is $how', async (scene) => {
  await using world = new World();
  const { exit, named, report } = await trial(world, scene, budget);
  expect({ exit, named, app: report.app }).toEqual({ exit: 1, named: [sides[scene.fault]], app: 'fails' });
});

test.runIf(can('pythonClients'))('a worker that waits in BLPOP is healthy', async () => {
  await using world = new World();
  const { exit, named } = await trial(world, { ...usual, client: 'python', fault: 'waiting-worker', how: 'watched' });
  expect({ exit, named }).toEqual({ exit: 0, named: [] });
});
