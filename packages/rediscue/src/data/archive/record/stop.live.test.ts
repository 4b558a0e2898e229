import { connect, type Socket } from 'node:net';
import { expect, it } from 'vitest';
import { eventually, listen, startServer, World } from '../../../../../../testbed/index.ts';
import { contentsOf, restored, startArchive } from '../archive.fixture.ts';
import type { ArchiveEvent } from '../index.ts';

/** An archive that hasn't received the last write: a forwarder holds the replication stream back until `release`. */
async function archiveBehind(world: World, user: readonly string[] = []) {
  const server = await startServer(world);
  const client = await server.client();
  await client.call('SET', 'first', '1');
  let stream = { cork() {}, uncork() {} };
  const sockets: Socket[] = [];
  let isBroken = false;
  let refuse: ((socket: Socket) => void) | null = null;
  const forwarder = await listen(world, (socket) => {
    sockets.push(socket);
    if (refuse !== null) return refuse(socket);
    if (isBroken) return;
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
  const breakNetwork = () => {
    isBroken = true;
    for (const socket of sockets) socket.cork();
  };
  const cutOff = (how: 'resetAndDestroy' | 'destroy') => {
    refuse = (socket) => socket.destroyed || socket[how]();
    sockets.forEach(refuse);
  };
  return { server, archive, release: () => stream.uncork(), breakNetwork, cutOff };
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
  expect(uncheckedIn(archive)).toEqual(user.length > 0 ? ['no-offset'] : []);
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual((await contentsOf(server)).contents);
});

it('stops with everything stored if the server has no free connection', async () => {
  await using world = new World();
  const server = await startServer(world);
  const client = await server.client();
  await client.call('SET', 'first', '1');
  const archive = await startArchive(world, server.port);
  await eventually('the offset is asked', async () =>
    /cmd=(info|client.setname)/.test(`${await client.call('CLIENT', 'LIST')}`),
  );
  await client.call('CONFIG', 'SET', 'maxclients', '1');
  await client.call('SET', 'last', '2');
  await archive.end();
  await client.call('CONFIG', 'SET', 'maxclients', '100');
  expect(uncheckedIn(archive)).toEqual([]);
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

it.concurrent('fails if the server neither answers nor has closed the stream', async () => {
  await using world = new World();
  const { archive, breakNetwork } = await archiveBehind(world, ['-info']);
  breakNetwork();
  await expect(archive.end()).rejects.toMatchObject({
    code: 'archive/not-stored',
    message: expect.stringContaining("doesn't answer"),
  });
});

it.concurrent.for([
  ['resetAndDestroy', '+info'],
  ['resetAndDestroy', '-info'],
  ['destroy', '+info'],
] as const)('fails if a proxy cuts it off by %s while the server runs, with %s', async ([how, rule]) => {
  await using world = new World();
  const { archive, cutOff } = await archiveBehind(world, [rule]);
  cutOff(how);
  await archive.seen('trouble');
  await expect(archive.end()).rejects.toMatchObject({
    code: 'archive/not-stored',
    message: expect.stringContaining("didn't announce a shutdown"),
  });
});

/** An archive that has stored everything, and then loses its stream. The server refuses another one. */
async function archiveCutOff(world: World) {
  const server = await startServer(world);
  await server.call('SET', 'first', '1');
  const archive = await startArchive(world, server.port);
  await server.call('ACL', 'SETUSER', 'default', '-psync', '-sync');
  await server.call('CLIENT', 'KILL', 'TYPE', 'replica');
  await archive.seen('trouble');
  return { server, archive };
}

const uncheckedIn = ({ events }: { events: ArchiveEvent[] }) =>
  events.flatMap((each) => (each.event === 'end-unchecked' ? [each.why] : []));

it.concurrent.for([
  ['has newer writes', [], 'at least 10'],
  ['refuses INFO', ['-info'], 'was disconnected from 127.0.0.1'],
  ['has another password', ['>other'], 'was disconnected from 127.0.0.1'],
] as const)('fails if it is disconnected from a running server that %s', async ([, user, text]) => {
  await using world = new World();
  const { server, archive } = await archiveCutOff(world);
  await server.call('SET', 'last', 'x'.repeat(10_240));
  await server.call('ACL', 'SETUSER', 'default', ...user);
  await expect(archive.end()).rejects.toMatchObject({
    code: 'archive/not-stored',
    message: expect.stringContaining(text),
  });
});

it('connects again to store the last writes', async () => {
  await using world = new World();
  const { server, archive } = await archiveCutOff(world);
  await server.call('SET', 'last', '1');
  await server.call('ACL', 'SETUSER', 'default', '+@all');
  await archive.end();
  expect(uncheckedIn(archive)).toEqual([]);
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual((await contentsOf(server)).contents);
});

it('succeeds while it is disconnected, if the server has written nothing since', async () => {
  await using world = new World();
  const { archive } = await archiveCutOff(world);
  await archive.end();
  expect(uncheckedIn(archive)).toEqual([]);
});

it.for([
  ['before', '+info'],
  ['before', '-info'],
  ['with', '+info'],
] as const)('says what it could not check if the server is stopped %s it, with %s', async ([when, rule], { skip }) => {
  await using world = new World();
  const server = await startServer(world);
  skip(String(await server.call('CONFIG', 'GET', 'shutdown-timeout')) === '', 'needs Redis 7');
  // A PING after the announcement would hide it from a user without INFO.
  await server.call('CONFIG', 'SET', 'repl-ping-replica-period', '3600');
  await server.call('SET', 'first', '1');
  await server.call('ACL', 'SETUSER', 'default', rule);
  const archive = await startArchive(world, server.port);
  await server.call('SET', 'last', '1');
  server.child?.kill('SIGTERM');
  if (when === 'before') await archive.seen('trouble');
  await archive.end();
  if (when === 'before') expect(uncheckedIn(archive)).toEqual(['no-answer']);
});
