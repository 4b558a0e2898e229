import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually, startServer, World } from '../../../../../../testbed/index.ts';
import { openStore } from '../../backup/stores/index.ts';
import { contentsOf, restored, startArchive } from '../archive.fixture.ts';
import { OffsetHistory } from './offset-history.ts';

it('knows when a server had written how much', () => {
  const history = new OffsetHistory();
  expect([history.latest, history.lastAt(100), history.moreSince(100)]).toEqual([null, 0, null]);
  history.add(100, 10, 11);
  history.add(100, 20, 21);
  history.add(150, 30, 31);
  history.add(170, 40, 41);
  expect([99, 100, 149, 150, 200].map((offset) => history.lastAt(offset))).toEqual([0, 20, 20, 30, 40]);
  expect([99, 100, 150, 170].map((offset) => history.moreSince(offset))).toEqual([11, 31, 41, null]);
  const timed = (from: number, until: number, since: number) =>
    [...history.timed(from, until, since)].map(({ offset, at }) => [offset, at]);
  expect(timed(120, 200, 45), 'read as it came').toEqual([
    [150, 45],
    [170, 45],
    [200, 45],
  ]);
  expect(timed(120, 200, 5000), 'read late').toEqual([
    [150, 20],
    [170, 30],
    [200, 5000],
  ]);
  history.forget(160);
  expect([history.lastAt(100), history.lastAt(150), history.moreSince(150)]).toEqual([0, 30, 41]);
});

it('reports how far it is behind while the store hangs, and does not confuse that time with the time of the writes', {
  timeout: 120_000,
}, async () => {
  await using world = new World();
  const server = await startServer(world, { config: { 'client-output-buffer-limit': 'replica 0 0 0' } });
  const store = await openStore(join(world.folder, 'store'), {});
  let hanging = Promise.withResolvers<void>();
  hanging.resolve();
  const archive = await startArchive(
    world,
    server.port,
    new Proxy(store, {
      get: (target, name) => {
        if (name !== 'put') {
          const value: unknown = Reflect.get(target, name);
          return typeof value === 'function' ? value.bind(target) : value;
        }
        return async (...args: Parameters<typeof store.put>) => {
          if (args[0].startsWith('archive/segments/')) await hanging.promise;
          return target.put(...args);
        };
      },
    }),
  );
  const last = () => {
    const told = archive.events.findLast((event) => event.event === 'stored');
    return { offset: told?.offsets[0] ?? 0, server: told?.serverOffsets[0] ?? 0, lagMs: told?.lagMs ?? 0 };
  };
  hanging = Promise.withResolvers();
  // More than the archive keeps in memory: the rest waits in the server.
  const client = await server.client();
  for (let n = 0; n < 60; n += 1) await client.call('SET', 'large', Buffer.alloc(1024 * 1024, n));
  await client.call('SET', 'wanted', 'yes');
  const { offset, contents } = await contentsOf(server);
  await eventually('the server has said how far it is', () => last().server >= offset);
  const at = new Date();
  await eventually('the clock goes on', () => Date.now() > at.getTime() + 1000);
  await client.call('SET', 'wanted', 'no');
  client.close();
  await eventually('it reports a lag of more than a second', () => last().lagMs > 1000);
  expect(last().offset).toBeLessThan(offset);
  hanging.resolve();
  await eventually('everything is stored', () => last().offset === last().server && last().lagMs === 0);
  await archive.end();
  expect(await restored(world, store, { at })).toEqual(contents);
});
