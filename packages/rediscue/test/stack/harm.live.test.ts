import { expect, test } from 'vitest';
import { World } from '../../../../testbed/index.ts';
import { StatusDocument } from '../../src/stack/contract.ts';
import { rediscue, runCommand } from '../run.ts';
import { ManagedStack } from './managed-stack.ts';

test('status fails while a stack refuses writes, and shows the harm afterwards', async () => {
  await using world = new World();
  const stack = await ManagedStack.up(world, ['--topology', 'standalone']);
  const send = (input: string) => rediscue(world, ['cli', '--admin'], { input });
  const status = () => runCommand(world, ['status']);
  expect(await status()).toMatchObject({ status: 0, stdout: expect.not.stringContaining('refused') });

  await send(`CONFIG SET maxmemory 1\n${'LPUSH jobs x\n'.repeat(62)}`);
  expect(await status()).toMatchObject({ status: 1, stdout: expect.stringContaining('fail (OOM)') });

  await send('CONFIG SET maxmemory 100mb\nCONFIG SET min-replicas-to-write 1\n');
  expect(await status()).toMatchObject({ status: 1, stdout: expect.stringContaining('NOREPLICAS') });

  await send('CONFIG SET min-replicas-to-write 0\nFLUSHALL\n');
  expect(await status()).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/is healthy.*FLUSHALL emptied.*refused 62 commands with OOM/s),
  });
  const { harm } = StatusDocument.strict().parse(await stack.status());
  expect(harm).toContainEqual(expect.objectContaining({ reason: 'OOM', count: 62 }));
});
