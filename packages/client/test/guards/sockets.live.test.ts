import { once } from 'node:events';
import { createServer, get, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@redis/client';
import { Redis } from 'ioredis';
import { afterAll, expect, test } from 'vitest';
import { WebSocketServer } from 'ws';
import { eventually, World } from '../../../../testbed/index.ts';
import { keepOpen, type Wait } from '../../src/guards/browser.ts';
import { acceptHandshake } from '../../src/guards/close-frame.ts';
import { guardSockets } from '../../src/guards/sockets.ts';
import { testRedis } from '../../src/testkit/index.ts';

const world = new World();
afterAll(() => world.end());

/** How a web socket ends, as a browser sees it. */
const closing = async (socket: WebSocket): Promise<{ code: number; reason: string }> =>
  new Promise((resolve) => socket.addEventListener('close', resolve as () => void));

const open = async (url: string): Promise<WebSocket> => {
  const socket = new WebSocket(url);
  await once(socket, 'open');
  return socket;
};

test('ws: open and new sockets are closed with 1013, and come back after the outage', async () => {
  await using redis = await testRedis();
  const client = new Redis(redis.url);
  client.on('error', () => undefined);
  world.defer(() => client.disconnect());
  await client.ping();
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1' });
  world.defer(() => server.close());
  await once(server, 'listening');
  const guarded = guardSockets(client, { server, awayAfterMs: 300, retryMs: 200 });
  world.defer(() => guarded.stop());
  const url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}`;

  const waits: Wait[] = [];
  let opened = 0;
  const stop = keepOpen(
    () => {
      const socket = new WebSocket(url);
      socket.addEventListener('open', () => {
        opened += 1;
      });
      return socket;
    },
    (wait) => waits.push(wait),
  );
  const others = await Promise.all(Array.from({ length: 20 }, () => open(url)));
  await eventually('the browser is connected', () => opened === 1);
  const closed = Promise.all(others.map(closing));
  await redis.cut({ refuse: true });
  const reasons = (await closed).map(({ code, reason }) => {
    expect(code).toBe(1013);
    expect(reason).toMatch(/^network\/nothing-listening; retry in \d+ ms$/);
    return reason;
  });
  expect(new Set(reasons).size).toBeGreaterThan(10);
  expect((await closing(new WebSocket(url))).code).toBe(1013);

  // The browser may be back before this test sees that Redis is.
  const before = opened;
  await redis.accept();
  await eventually('Redis answers again', () => guarded.fault === null);
  await eventually('the browser comes back, and stays', () => opened > before && server.clients.size === 1);
  expect(waits[0]).toEqual({ code: 'network/nothing-listening', waitMs: expect.any(Number) });
  stop();
  await eventually('the browser has left', () => server.clients.size === 0);
});

test('a browser comes back after any other interruption, but not when the server has ended the connection', async () => {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1' });
  world.defer(() => server.close());
  await once(server, 'listening');
  let opened = 0;
  const waits: Wait[] = [];
  const url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}`;
  server.on('connection', (socket) => {
    opened += 1;
    if (opened === 1) socket.terminate();
    else socket.close(1000);
  });
  const stop = keepOpen(
    () => new WebSocket(url),
    (wait) => waits.push(wait),
  );
  await eventually('it is back, and has left', () => opened === 2 && server.clients.size === 0);
  // Longer than its pause.
  await sleep(1500);
  expect(opened).toBe(2);
  expect(waits).toEqual([{ code: '1006', waitMs: expect.any(Number) }]);
  stop();
});

test('node:http without a library: a frozen Redis closes sockets, and refuses handshakes', async () => {
  await using redis = await testRedis();
  const client = createClient({ url: redis.url });
  client.on('error', () => undefined);
  await client.connect();
  world.defer(() => client.destroy());
  const guarded = guardSockets(client, { awayAfterMs: 300 });
  world.defer(() => guarded.stop());
  const server = createServer().listen(0, '127.0.0.1');
  world.defer(() => server.close());
  await once(server, 'listening');
  server.on('upgrade', (request, socket) => {
    if (guarded.refuse(request, socket, request.url === '/http' ? 'http' : 'close')) return;
    acceptHandshake(request, socket);
    guarded.add(socket);
  });
  const { port } = server.address() as AddressInfo;
  const socket = await open(`ws://127.0.0.1:${port}/`);

  redis.freeze();
  expect(await closing(socket)).toMatchObject({
    code: 1013,
    reason: expect.stringMatching(/^process\/unresponsive; /),
  });
  expect(await closing(new WebSocket(`ws://127.0.0.1:${port}/`))).toMatchObject({ code: 1013, wasClean: true });
  const headers = {
    connection: 'Upgrade',
    upgrade: 'websocket',
    'sec-websocket-key': 'x',
    'sec-websocket-version': '13',
  };
  const answer = await new Promise<IncomingMessage>((resolve, reject) =>
    get({ port, host: '127.0.0.1', path: '/http', headers }, resolve).on('error', reject),
  );
  answer.resume();
  expect(answer.statusCode).toBe(503);
  expect(Number(answer.headers['retry-after'])).toBeGreaterThan(1);

  redis.thaw();
  await eventually('Redis answers again', () => guarded.fault === null);
  const again = await open(`ws://127.0.0.1:${port}/`);
  again.close();
});
