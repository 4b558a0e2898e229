import { connect } from 'node:net';
import { expect, it } from 'vitest';
import { listen, startServer, World } from '../../../../../testbed/index.ts';
import { contentsOf, restored, startArchive } from './archive.fixture.ts';

/** An archive that hasn't received the last write: a forwarder holds the replication stream back until `release`. */
async function archiveBehind(world: World, user: readonly string[] = []) {
  const server = await startServer(world);
  const client = await server.client();
  await client.call('SET', 'first', '1');
  let stream = { cork() {}, uncork() {} };
  const forwarder = await listen(world, (socket) => {
    const upstream = connect(server.port, '127.0.0.1');
    upstream.on('error', () => socket.destroy());
    socket.on('close', () => upstream.destroy());
    upstream.on('data', (bytes) => {
      if (bytes.includes('+CONTINUE')) stream = socket;
    });
    socket.pipe(upstream).pipe(socket);
  });
  const archive = await startArchive(world, forwarder.port);
  if (user.length > 0) await client.call('ACL', 'SETUSER', 'default', ...user);
  stream.cork();
  await client.call('SET', 'last', 'x'.repeat(10_240));
  return { server, archive, release: () => stream.uncork() };
}

it.each([
  ['says how far it is', []],
  ['refuses INFO', ['-info']],
])('stores the writes that are on their way when it is stopped, where the server %s', async (_, user) => {
  await using world = new World();
  const { server, archive, release } = await archiveBehind(world, user);
  const ending = archive.end();
  release();
  await ending;
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual((await contentsOf(server)).contents);
});

it('says how much it left when the last writes never arrive', async () => {
  await using world = new World();
  const { archive } = await archiveBehind(world);
  await expect(archive.end()).rejects.toMatchObject({
    code: 'archive/not-stored',
    message: expect.stringContaining('at least 10'),
  });
});
