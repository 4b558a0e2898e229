import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect, test } from 'vitest';
import { freePort, listenSlowly, startServer, World } from '../../../../testbed/index.ts';
import soak from '../../src/verify/checks/soak.ts';
import { startEcho } from './echo-server.ts';
import { subjectAt } from './subject.ts';

const world = new World();
afterAll(() => world.end());

/** Far too long for a test: a failure has to end it. */
const run = (port: number, time = '10m') =>
  soak.run(subjectAt(`redis://127.0.0.1:${port}`, { settings: { soak: time } }));

test.concurrent('a healthy server lasts', async () => {
  const server = await startServer(world);
  const { summary, servers } = await run(server.port, '1500ms');
  expect(summary).toMatch(/ accepted [23] connections in 2 s, without a restart\. The slowest PING took /);
  expect(servers[0]?.commands).toBeGreaterThanOrEqual(10);
});

test.concurrent('a restart is noticed, however short it was', async () => {
  const server = await startServer(world);
  const running = run(server.port);
  running.catch(() => undefined);
  await sleep(500);
  await server.stop();
  await server.start();
  await expect(running).rejects.toThrow(/^After \d+ s, 127\.0\.0\.1:\d+ was restarted|nothing listens there/);
});

test.concurrent('a connection that fails, and slow answers, end it at once', async () => {
  const server = await startServer(world);
  const slow = await listenSlowly(world, server, 20);
  await expect(run(slow.port, '5s')).rejects.toThrow(/PINGs to .* took longer than 10 ms\.$/);
  await expect(run(await freePort())).rejects.toThrow('nothing listens there');
  await expect(run((await startEcho(world)).port)).rejects.toThrow('its servers counted 0');
});
