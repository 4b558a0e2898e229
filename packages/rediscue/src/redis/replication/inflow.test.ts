import { connect, type Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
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

it('does not rest while more is waiting, although TLS delivers each record by itself', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const socket = new PassThrough();
  const inflow = new Inflow(socket as unknown as Socket, 10_000, new AbortController().signal);
  let received = 0;
  const reading = (async () => {
    for (let bytes = await inflow.read(); bytes !== null; bytes = await inflow.read()) received += bytes.length;
  })();
  const record = Buffer.alloc(16 * 1024);
  // One read of 64 KiB in each turn of the event loop. No timer fires, so a rest would never end.
  for (let turn = 0; turn < 20; turn += 1) {
    for (let n = 0; n < 4; n += 1) {
      socket.push(record);
      await new Promise((resolve) => process.nextTick(resolve));
    }
    await nextTurn();
  }
  expect(received).toBe(80 * record.length);
  socket.destroy();
  await reading;
});
