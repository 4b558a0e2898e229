import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { eventually, startProxy, startServer, World } from '../../../../testbed/index.ts';
import { npmPackage } from '../../../../testbed/npm-packages.ts';
import { expressStore } from '../../src/blocks/express.ts';
import { SessionCopies } from '../../src/blocks/session-copies.ts';
import { createSessions } from '../../src/blocks/sessions.ts';
import { RedisUnavailable } from '../../src/breaker/index.ts';
import { ask, openClient, openers } from './clients.ts';

const world = new World();
afterAll(() => world.end());
const durable = { config: { appendonly: 'yes', appendfsync: 'always' } };

test.each(openers)('%s: sessions go on while Redis is away', async (_, open) => {
  const server = await startServer(world, durable);
  const redis = open(world, server.port);
  const sessions = createSessions(redis, { ttl: '1h' });
  const other = createSessions(redis, { ttl: '1h' });
  await sessions.set('known', { user: 1 });
  await sessions.set('leaves', { user: 2 });
  expect(await other.get('known')).toEqual({ user: 1 });
  await server.stop();
  expect(await sessions.get('known')).toEqual({ user: 1 });
  await sessions.set('new "\n{}', { user: 3 });
  await sessions.touch('new "\n{}', '2h');
  await sessions.touch('known', '2h');
  await expect(sessions.destroy('leaves')).rejects.toThrow(RedisUnavailable);
  await sessions.touch('leaves');
  expect(await Promise.all(['new "\n{}', 'leaves', 'unknown'].map((id) => sessions.get(id)))).toEqual([
    { user: 3 },
    null,
    null,
  ]);
  await server.start();
  await eventually('the new session is in Redis', async () => (await other.get('new "\n{}')) !== null);
  await eventually('the end of the other is in Redis', async () => (await other.get('leaves')) === null);
  const hour = 3_600_000;
  for (const key of (await ask(redis, 'KEYS', 'session:{*}')) as string[])
    await eventually('it was touched', async () => Number(await ask(redis, 'PTTL', key)) > hour);
});

test('a session expires, also without Redis', async () => {
  const server = await startServer(world);
  const sessions = createSessions(openClient(world, server.port));
  await sessions.set('a', 1, 1);
  await eventually('it has expired', async () => (await sessions.get('a')) === null);
  await sessions.set('b', 1, 50);
  await server.stop();
  await sessions.set('c', 1, 1);
  for (const id of ['b', 'c']) await eventually('it has expired', async () => (await sessions.get(id)) === null);
});

test('what waits for Redis has a limit', async () => {
  const server = await startServer(world);
  const redis = openClient(world, server.port);
  const sessions = createSessions(redis, { memoryBytes: 10_000 });
  await sessions.set('a', 1);
  await server.stop();
  await sessions.set('b', 'x'.repeat(3000));
  await expect(sessions.set('c', 'x'.repeat(3000))).rejects.toThrow('1 write already waits');
  expect(await sessions.get('b')).toHaveLength(3000);
  // A change that has no room leaves the earlier one.
  await expect(sessions.set('b', 'x'.repeat(9000))).rejects.toThrow(RedisUnavailable);
  expect(await sessions.get('b')).toHaveLength(3000);
  await sessions.set('b', 2);
  await sessions.set('c', 3);
  await server.start();
  await eventually('all are in Redis', async () => Number(await ask(redis, 'DBSIZE')) === 2);
  expect([await sessions.get('b'), await sessions.get('c')]).toEqual([2, 3]);
});

test('keeps the sessions of express-session', async () => {
  const server = await startServer(world, durable);
  // biome-ignore lint/suspicious/noExplicitAny: the package comes without types.
  const session: any = createRequire(import.meta.url)(npmPackage('express-session', '1.19.0'));
  const sessions = createSessions(openClient(world, server.port));
  const handle = session({
    store: expressStore(session, sessions),
    secret: world.secret(),
    resave: false,
    saveUninitialized: false,
    cookie: { maxAge: 3_600_000 },
  });
  type Request = IncomingMessage & { session: { visits?: number; destroy(done: () => void): void } };
  let finishSlow: (() => void) | undefined;
  const web = createServer((request, response: ServerResponse) =>
    handle(request, response, (error: unknown) => {
      const { session } = request as Request;
      if (error) return response.writeHead(500).end(String(error));
      if (request.url === '/leave') return session.destroy(() => response.end('left'));
      if (request.url === '/slow') {
        session.visits = 100;
        finishSlow = () => response.end('slow');
        return;
      }
      session.visits = (session.visits ?? 0) + 1;
      return response.end(String(session.visits));
    }),
  );
  await new Promise<void>((resolve) => web.listen(0, '127.0.0.1', resolve));
  world.defer(() => web.close());
  let cookie = '';
  const visit = async (path = '/') => {
    const url = `http://127.0.0.1:${(web.address() as AddressInfo).port}${path}`;
    const response = await fetch(url, { headers: { cookie, connection: 'close' } });
    cookie = response.headers.get('set-cookie')?.split(';')[0] ?? cookie;
    return response.text();
  };
  expect([await visit(), await visit()]).toEqual(['1', '2']);
  await server.stop();
  expect([await visit(), await visit()]).toEqual(['3', '4']);
  await server.start();
  expect(await visit()).toBe('5');
  expect([await visit('/leave'), await visit()]).toEqual(['left', '1']);
  // A request that began before the logout saves its session after it.
  const oldCookie = cookie;
  const slow = visit('/slow');
  await eventually('the request has its session', () => finishSlow !== undefined);
  expect(await visit('/leave')).toBe('left');
  finishSlow?.();
  await slow;
  cookie = oldCookie;
  expect(await visit()).toBe('1');
});

test('trustMemory limits how long a session is accepted without Redis', async () => {
  const server = await startServer(world, durable);
  const redis = openClient(world, server.port);
  const [limited, never] = [
    createSessions(redis, { trustMemory: '1h', every: '1h' }),
    createSessions(redis, { trustMemory: 0 }),
  ];
  const now = performance.now.bind(performance);
  let minutes = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + minutes * 60_000);
  onTestFinished(() => clock.mockRestore());
  for (const id of ['idle', 'read']) await limited.set(id, 1);
  await never.set('a', 1);
  minutes = 40;
  await limited.get('read');
  await server.stop();
  for (const id of ['a', 'unknown']) await expect(never.get(id)).rejects.toThrow(RedisUnavailable);
  await expect(never.set('b', 1)).rejects.toThrow(RedisUnavailable);
  await expect(never.destroy('a')).rejects.toThrow(RedisUnavailable);
  // A change that only waits doesn't renew the trust.
  await limited.set('idle', 2);
  expect(await limited.get('idle')).toBe(2);
  minutes = 80;
  await expect(limited.get('idle')).rejects.toThrow(RedisUnavailable);
  expect(await limited.get('read')).toBe(1);
  await server.start();
  await eventually('Redis is back', async () => (await limited.get('idle')) === 2);
  expect([await never.get('a'), await never.get('b')]).toEqual([null, null]);
});

test('a process that is cut off accepts a session for 30 seconds after Redis last had it', async () => {
  const server = await startServer(world);
  const proxy = await startProxy(world, server.port);
  const here = createSessions(openClient(world, proxy.port), { every: 10 });
  const elsewhere = createSessions(openClient(world, server.port));
  const now = performance.now.bind(performance);
  let seconds = 0;
  using _ = vi.spyOn(performance, 'now').mockImplementation(() => now() + seconds * 1000);
  using renew = vi.spyOn(SessionCopies.prototype, 'renewTrust');
  for (const id of ['idle', 'reused']) await here.set(id, 'first');
  // Both happen before the process can look.
  await server.call(
    'EVAL',
    `redis.call('SET', KEYS[1], '"second"', 'KEEPTTL')
    redis.call('XADD', KEYS[2], '*', 'key', KEYS[1])`,
    '2',
    'session:{reused}',
    'session:logouts',
  );
  seconds = 20;
  const since = performance.now();
  await eventually('Redis has confirmed the idle session', () => renew.mock.calls.some(([, at]) => at >= since));
  proxy.lead(null);
  await elsewhere.destroy('idle');
  seconds = 35;
  expect(await here.get('idle')).toBe('first');
  await expect(here.get('reused')).rejects.toThrow(RedisUnavailable);
  await here.touch('idle');
  await here.update('idle', 'changed');
  seconds = 50;
  await expect(here.get('idle')).rejects.toThrow(RedisUnavailable);
  proxy.lead(server.port);
  await eventually('it learns of the logout', async () => (await here.get('idle')) === null);
  expect([await elsewhere.get('idle'), await here.get('reused')]).toEqual([null, 'second']);
});

test.each(openers)('%s: a touch that has waited leaves the TTL of a later change', async (_, open) => {
  const server = await startServer(world);
  const [redis, admin] = [open(world, server.port), open(world, server.port)];
  const sessions = createSessions(redis, { ttl: '1m' });
  await sessions.set('a', 1);
  await ask(admin, 'CONFIG', 'SET', 'min-replicas-to-write', '1');
  await sessions.touch('a');
  await ask(admin, 'CONFIG', 'SET', 'min-replicas-to-write', '0');
  await sessions.set('a', 2, '30d');
  expect(await sessions.get('a')).toBe(2);
  expect(Number(await ask(admin, 'TTL', 'session:{a}'))).toBeGreaterThan(60);
});
