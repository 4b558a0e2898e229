import { expect, it } from 'vitest';
import { startServer, World } from '../../../../../../testbed/index.ts';
import { clear } from '../../backup/restore/clear.ts';
import { contentsOf, restored, startArchive } from '../archive.fixture.ts';

const never = new AbortController().signal;

it('replays the commands of a server that renamed them', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { 'rename-command': ['FLUSHALL wipe_b840fc', 'DEL del_9a77'] } });
  const archive = await startArchive(world, server.port);
  await server.call('MSET', 'a', '1', 'b', '2', 'c', '3');
  // The server replicates this one as DEL, the name that it doesn't have itself.
  await server.call('PEXPIRE', 'c', '-1');
  await server.call('del_9a77', 'a');
  const before = await contentsOf(server);
  await server.call('Wipe_b840fc');
  await server.call('SET', 'after', '1');
  const after = await contentsOf(server);
  await archive.holds(after.offset);
  await archive.seen('renamed', 2);
  await archive.end();
  expect(before.contents).toMatchObject({ databases: { 0: { keys: 1 } } });
  expect(await restored(world, archive.store, { beforeCommand: ['flushall'] })).toEqual(before.contents);
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual(after.contents);

  // As an earlier release wrote it.
  for await (const { name } of archive.store.list('archive/commands/', { signal: never }))
    await archive.store.remove(name, { signal: never });
  await expect(restored(world, archive.store, { at: 'latest' })).rejects.toMatchObject({
    code: 'archive/unknown-command',
    message: expect.stringContaining('del_9a77'),
  });
});

it.each([
  { renamed: ['FLUSHALL x'] },
  { renamed: ['FLUSHALL x', 'FLUSHDB ""'] },
  { renamed: ['FLUSHALL x', 'FLUSHDB y', 'UNLINK z'] },
])('empties a server with $renamed', async ({ renamed }) => {
  await using world = new World();
  const server = await startServer(world, { config: { 'rename-command': renamed } });
  const client = await server.client();
  await client.call('DEBUG', 'POPULATE', '1200');
  await client.call('SELECT', '3');
  await client.call('SET', 'a', '1');
  await clear((await server.client()).connection, 'the server', never);
  expect(await client.info('db0')).toBeUndefined();
  expect(await client.info('db3')).toBeUndefined();
});
