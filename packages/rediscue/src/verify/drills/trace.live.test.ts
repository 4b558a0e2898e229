import { expect, test } from 'vitest';
import { startServer, World } from '../../../../../testbed/index.ts';
import type { Reply } from '../../redis/index.ts';
import { readTraces } from '../../run/diagnose/drill-traces.ts';
import { beginTrace } from './trace.ts';

test('a drill records the last reset of the counters', async ({ signal }) => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('CONFIG', 'RESETSTAT');
  const ask = async (...words: string[]): Promise<Reply> => Buffer.from(String(await server.call(...words)));
  await beginTrace(world.folder, [{ name: 'one', open: async () => ({ ask, close: () => undefined }) }], 0, signal);
  expect(readTraces(world.folder)[0]?.resets).toEqual({ one: expect.stringMatching(/^calls=1,usec=/) });
});
