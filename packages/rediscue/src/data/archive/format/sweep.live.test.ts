import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { startServer, World } from '../../../../../../testbed/index.ts';
import { contentsOf, restored, startArchive } from '../archive.fixture.ts';
import { sweepArchive } from './sweep.ts';

it('keeps the times at which a server was idle after its backup', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { 'repl-ping-replica-period': '3600' } });
  await server.call('SET', 'a', '1');
  const archive = await startArchive(world, server.port);
  const at = new Date();
  const { contents } = await contentsOf(server);
  await sleep(2000);
  await archive.end();
  await sweepArchive(archive.store, at, new AbortController().signal);
  expect(await restored(world, archive.store, { at })).toEqual(contents);
});
