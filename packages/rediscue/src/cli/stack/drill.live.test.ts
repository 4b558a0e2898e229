import { expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { bringUp } from '../../stack/bring-up.ts';
import { FailoverDrillDocument } from '../../stack/contract.ts';
import { RunningStack } from '../../stack/files/running.fixture.ts';
import type { World as CommandWorld } from '../command.ts';
import { runFailoverDrill } from './drill.ts';

test('a drill freezes the process that is the primary after the person agreed, and sees a single server recover', async () => {
  await using world = new World();
  const { folder, stack } = await RunningStack.prepared(world, { topology: 'standalone' });
  const { signal } = new AbortController();
  const up = () => bringUp(folder, stack, { signal, timeoutMs: 60_000, mayDiffer: false });
  const { status } = await up();
  const person = {
    folder: world.folder,
    environment: {},
    signal,
    ask: async () => {
      process.kill(status.nodes[0]?.pid as number, 'SIGKILL');
      return (await up()).isUp;
    },
    progress: () => ({ [Symbol.dispose]: () => undefined }),
  } as unknown as CommandWorld;
  const options = {
    dir: folder,
    target: undefined,
    fault: 'freeze',
    'outage-within': undefined,
    budget: undefined,
    context: undefined,
    namespace: undefined,
    'dry-run': false,
    yes: false,
    json: true,
  };
  const { stdout } = await runFailoverDrill({ arguments: [], options }, person);
  const drill = FailoverDrillDocument.parse(JSON.parse(stdout));
  expect(drill).toMatchObject({ from: 'node-1', to: 'node-1', lost: 0, twoPrimariesMs: 0, status: 'healthy' });
  expect(drill.outageMs).toBeGreaterThan(200);
});
