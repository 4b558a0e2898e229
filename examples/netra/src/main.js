// A chat over web sockets. Who logs in has a room of their own, and all others share the lobby. It only starts when Redis
// is ready. Later, it goes on without Redis.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { createClient } from '@redis/client';
import { createHistory, guardSockets, health, RedisUnavailable, ready } from '@rediscue/client';
import { WebSocketServer } from 'ws';
import { createLogin } from './login.js';
import { chatPage, loginPage } from './page.js';
import { settings } from './settings.js';

const log = (level, message) => console.error(`${new Date().toISOString()} ${level} netra.startup ${message}`);

const redis = createClient(settings.redis);
try {
  const onWait = ({ cause }) => log('WARNING', `still waiting for redis: ${cause}`);
  await ready(redis, { limitMs: settings.readyWithinMs, onWait });
} catch (error) {
  log('CRITICAL', `startup failed: redis is not ready: ${error.message.replaceAll('\n', ' ')}`);
  process.exit(1);
}

// While Redis is away, messages wait in the folder `journal`.
const chat = createHistory(redis, { name: 'netra', limit: 1000, journal: 'journal' });
async function say(room, message) {
  const where = await chat.append(room, message);
  // Whoever misses it finds it in the history.
  if (where === 'redis') redis.publish(`netra:${room}`, message).catch(() => {});
  return where;
}

const login = createLogin(redis, settings.passwords);
const roomOf = async (request) => (await login.userOf(request)) ?? 'lobby';

const isHealthy = health(redis, { policy: 'degraded' });
async function respond(request, response) {
  const { pathname, search } = new URL(request.url, 'http://netra');
  if (pathname === '/') {
    if (request.method === 'POST') return login.logIn(request, response);
    const name = await login.userOf(request);
    response.writeHead(200, { 'content-type': 'text/html' });
    return response.end(name === null ? loginPage(search === '?wrong') : chatPage(name));
  }
  if (pathname !== '/messages') return isHealthy(request, response);
  const room = await roomOf(request);
  if (request.method === 'GET') return response.end(JSON.stringify(await chat.read(room)));
  const where = await say(room, await text(request));
  response.writeHead(202).end(where);
}
// After 30 seconds without Redis, nobody knows whether a user is still logged in.
const server = createServer((request, response) =>
  respond(request, response).catch((error) => {
    if (!(error instanceof RedisUnavailable)) throw error;
    response.writeHead(503).end('Please try again later.');
  }),
);

// Messages from other servers come through Redis. Without it, sockets are closed, and browsers know when to come back.
const sockets = new WebSocketServer({ server });
guardSockets(redis, { server: sockets });
const rooms = new WeakMap();
sockets.on('connection', async (socket, request) => {
  const found = roomOf(request).catch(() => socket.close(1013, 'Please try again later.'));
  socket.on('message', async (message) => {
    const room = await found;
    if (room !== undefined) await say(room, String(message));
  });
  const room = await found;
  if (room === undefined) return;
  rooms.set(socket, room);
  socket.send('welcome');
  for (const message of (await chat.read(room)).messages) socket.send(message);
});
const listener = redis.duplicate().on('error', () => {});
await listener.connect();
await listener.pSubscribe('netra:*', (message, channel) => {
  for (const socket of sockets.clients) if (channel === `netra:${rooms.get(socket)}`) socket.send(message);
});

server.listen(settings.port, '127.0.0.1', () => log('INFO', `netra listens on port ${settings.port}, redis is ready`));
