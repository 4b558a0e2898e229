import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { listen, World } from '../../../../../testbed/index.ts';
import { Inflow } from './inflow.ts';

/** TLS and plain connections differ in how much a socket reads by itself. */
it.each([
  ['leaves its bytes to the system', { readableHighWaterMark: 1 }],
  ['reads on by itself', {}],
])('has every small piece that a server sent before it was killed, where the socket %s', async (_, options) => {
  await using world = new World();
  const pieces = Array.from({ length: 400 }, (_, n) => `${n}\n`);
  const server = await listen(world, async (socket) => {
    socket.setNoDelay(true);
    for (const piece of pieces) {
      socket.write(piece);
      await sleep(1);
    }
    socket.resetAndDestroy();
  });
  const socket = connect({ port: server.port, host: '127.0.0.1', ...options });
  const inflow = new Inflow(socket, 10_000, new AbortController().signal);
  const read: Buffer[] = [];
  for (let bytes = await inflow.read(); bytes !== null; bytes = await inflow.read()) read.push(bytes);
  expect(Buffer.concat(read).toString()).toBe(pieces.join(''));
});
