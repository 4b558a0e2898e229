import { expect, test } from 'vitest';
import { startServer, World } from '../../../../../testbed/index.ts';
import { otherFailure } from '../causes/app/watched/tally.ts';
import { appFolder, observed } from './observe.fixture.ts';

/** It counts its turns instead of the time, as the hook does, so a busy machine delays both alike. */
const appOf = (port: number, paths: string[], accept: string) => `const http = require('node:http');
  const redis = new (require('ioredis'))(${port});
  let turns = 0;
  const atTurn = (turn, work) => { const timer = setInterval(() => turns >= turn && clearInterval(timer) + work(), 250) };
  const compile = () => { const from = Date.now(); while (Date.now() < from + 60); };
  const answers = {
    '/now': (to) => to.end(), '/stream': (to) => to.write('a'), '/slow': (to) => atTurn(18, () => to.end()),
    '/events': (to) => to.setHeader('Content-Type', 'text/event-stream'), '/compiled': () => setInterval(compile, 50),
  };
  const server = http.createServer(({ url }, to) => redis.get('a').then(() => answers[url]?.(to)));
  server.listen(0, '127.0.0.1', () => {
    const options = { host: '127.0.0.1', port: server.address().port, headers: { accept: '${accept}' } };
    for (const path of ${JSON.stringify(paths)}) http.get({ ...options, path });
    setInterval(() => turns++, 250);
    atTurn(26, () => console.log('the end'));
  });`;

test.concurrent.each([
  [['/never'], '*/*', true],
  [['/now', '/never'], 'text/html', true],
  [['/now', '/never'], '*/*', false],
  [['/stream', '/slow'], 'text/html', false],
  [['/events'], 'text/event-stream', false],
  [['/compiled'], 'text/html', false],
])('whether a request for %j as %s hangs', async (paths, accept, hangs) => {
  await using world = new World();
  const { port } = await startServer(world);
  const stop = new AbortController();
  const { fact } = await observed(appFolder(world, { 'app.js': appOf(port, paths, accept) }), {
    ...{ keep: true, signal: stop.signal },
    onOutput: (_, text) => text.includes('the end') && stop.abort(),
  });
  expect(fact.run.requests).toBe(paths.length);
  expect(otherFailure(fact)).toBe(hangs ? '1 request got no answer, and nothing points to Redis' : null);
});
