import { createServer, type Server as HttpServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pathToFileURL } from 'node:url';
import { createClient } from '@redis/client';
import { Redis } from 'ioredis';
import { afterAll, describe, expect, test } from 'vitest';
import { eventually, freePort, npmPackage, startServer, World } from '../../../testbed/index.ts';
import { healthOf } from '../../rediscue/src/diagnose/sources/probes/app/health-body.ts';
import type { RedisClient } from '../src/clients/index.ts';
import { type Code, causes, faultWith, withoutCredentials } from '../src/faults/causes.ts';
import { type HealthHandler, health, ready } from '../src/index.ts';

const world = new World();
afterAll(() => world.end());

/** The promise of 800 ms, and room for a busy machine. */
const limitMs = 800 + 1500;

/** What `diagnose` reads: the status code, and whether Redis is healthy. */
async function ask(port: number) {
  const since = performance.now();
  const response = await fetch(`http://127.0.0.1:${port}/ready`);
  const text = await response.text();
  expect(performance.now() - since).toBeLessThan(limitMs);
  expect(text).not.toContain('127.0.0.1');
  expect(response.headers.get('content-type')).toContain('application/json');
  const seen = healthOf(text, (part) => part)?.health;
  const [redis] = seen?.dependencies ?? [];
  return { http: response.status, status: seen?.status, isOk: redis?.isOk, text: redis?.text, body: JSON.parse(text) };
}

function listening(server: HttpServer): Promise<number> {
  world.defer(() => server.close());
  return new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve((server.address() as AddressInfo).port)));
}

function connected<T extends RedisClient>(client: T, close: () => unknown): T {
  world.defer(close);
  return client;
}

const nodeRedis = (port: number) => {
  const client = createClient({ url: `redis://127.0.0.1:${port}` });
  return connected(client, () => client.destroy());
};

const load = async (name: string, version: string, file: string) =>
  import(pathToFileURL(`${npmPackage(name, version)}/${file}`).href);

/** An application in each framework. */
const frameworks: Record<string, (handler: HealthHandler) => Promise<number>> = {
  'node:http': (handler) => listening(createServer(handler)),
  Express: async (handler) => {
    const { default: express } = await load('express', '5.3.0', 'index.js');
    return listening(createServer(express().get('/ready', handler)));
  },
  Fastify: async (handler) => {
    const { default: fastify } = await load('fastify', '5.12.10', 'fastify.js');
    const app = fastify();
    app.get('/ready', handler);
    world.defer(() => app.close());
    await app.listen({ port: 0, host: '127.0.0.1' });
    return app.server.address().port;
  },
  Hono: async (handler) => {
    const { Hono } = await load('hono', '4.13.27', 'dist/index.js');
    const app = new Hono().get('/ready', handler);
    return listening(
      createServer(async (_, response) => {
        const answer: Response = await app.request('/ready');
        response.writeHead(answer.status, Object.fromEntries(answer.headers)).end(await answer.text());
      }),
    );
  },
};

describe.each(Object.entries(frameworks))('%s', (_, start) => {
  test('200, then 503 with the reason', async ({ skip }) => {
    const server = await startServer(world);
    const client = nodeRedis(server.port);
    const port = await start(health(client)).catch((error) => {
      // Without a network, npm can't install the framework.
      if (process.env.CI || !/^npm could not/.test(error.message)) throw error;
      return skip(error.message);
    });
    expect(await ask(port)).toMatchObject({ http: 503, body: { checks: { redis: { code: 'app/never-connected' } } } });
    await ready(client);
    expect(await ask(port)).toMatchObject({ http: 200, status: 'ok', isOk: true });
    await server.stop();
    await eventually('the client notices', () => !client.isReady);
    const text = "Nothing is running on the server's port.";
    expect(await ask(port)).toMatchObject({ http: 503, status: 'unavailable', isOk: false, text });
  });
});

test('an application that works without Redis stays ready', async () => {
  const client = nodeRedis(await freePort());
  const port = await listening(createServer(health(client, { policy: 'degraded' })));
  expect(await ask(port)).toMatchObject({
    http: 200,
    status: 'degraded',
    isOk: false,
    body: { checks: { redis: { code: 'network/nothing-listening', step: 'connect' } } },
  });
});

test('no cause shows the address', () => {
  const subject = { name: 'cache.internal:6390', host: 'cache.internal' };
  const faults = (Object.keys(causes) as Code[]).map((code) => faultWith(code, 'connect', subject));
  for (const { publicCause, fix } of [...faults, withoutCredentials('authenticate', subject)])
    expect(`${publicCause} ${fix}`).not.toMatch(/cache\.internal|6390|NAME|HOST/);
});

test('a server that hangs, refuses writes or is slow', async () => {
  const server = await startServer(world);
  const client = new Redis(server.port);
  connected(client, () => client.disconnect());
  await ready(client);
  const port = await listening(createServer(health(client)));
  const code = async () => (await ask(port)).body.checks.redis.code;
  await server.call('CONFIG', 'SET', 'maxmemory', '1');
  expect(await code()).toBe('memory/full-noeviction');
  await server.call('CONFIG', 'SET', 'maxmemory', '0');
  // Longer than the moment after which the server is asked for the reason.
  const blocked = server.call('DEBUG', 'SLEEP', '0.3');
  expect(await code()).toBeUndefined();
  await blocked;
  server.freeze();
  expect(await code()).toBe('process/unresponsive');
  server.thaw();
  await eventually('it answers again', async () => (await code()) === undefined);
});

test('requests at the same time share one check', async () => {
  const server = await startServer(world);
  const client = nodeRedis(server.port);
  await ready(client);
  const handler = health(client);
  await server.call('CONFIG', 'RESETSTAT');
  const answers = await Promise.all(Array.from({ length: 20 }, () => handler()));
  expect(answers.map(({ status }) => status)).toEqual(Array(20).fill(200));
  expect(String(await server.call('INFO', 'commandstats'))).toMatch(/cmdstat_set:calls=1,/);
});
