import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, type Server, startServer, World } from '../../../../../testbed/index.ts';
import { layout as layoutOf } from '../layout.ts';
import type { Stack } from '../stack.ts';
import { writeState } from '../state-file.ts';
import { PrimaryFinder } from './primary-finder.ts';

let world: World;
let other: Server;
let newFinder: (now: () => number) => PrimaryFinder;

/** A primary that needs a replica, and another node that doesn't follow it yet. */
beforeEach(async () => {
  world = new World();
  const layout = layoutOf(world.folder);
  const start = (name: string, config: Record<string, string>) =>
    startServer(world, {
      name,
      config: { unixsocket: layout.member({ name }).socket, user: 'supervisor on >secret ~* +@all', ...config },
    });
  const primary = await start('node-1', { 'min-replicas-to-write': '1' });
  other = await start('node-2', { replicaof: `127.0.0.1 ${primary.port}`, masterauth: 'wrong', masteruser: 'nobody' });
  writeState(layout.leader, { node: 'node-1' });
  const nodes = [primary, other].map(({ port }, index) => ({ name: `node-${index + 1}`, port }));
  newFinder = (now) => new PrimaryFinder({ nodes } as unknown as Stack, layout, 'secret', now);
});
afterEach(() => world.end());

/** How long clients wait for the primary, by the finder's clock, which moves in steps of half a second. */
async function waitedMs(): Promise<number> {
  let now = 0;
  const finder = newFinder(() => now);
  await eventually('clients get the primary', () => {
    now += 500;
    return finder.find();
  });
  return now;
}

test('clients wait for the first replica while another node runs, but not forever', async () => {
  expect(await waitedMs()).toBeGreaterThan(5000);
});

test('clients can read sooner if no other node runs', async () => {
  await other.stop('SIGKILL');
  // An answer that comes late starts the wait again.
  expect(await eventually('the wait is short', async () => (await waitedMs()) < 5000)).toBe(true);
});

test('clients get the primary as soon as a replica follows it', async () => {
  const finder = newFinder(() => 0);
  expect(await finder.find()).toBeNull();
  await (await other.client()).call('CONFIG', 'SET', 'masteruser', 'default');
  expect(await eventually('clients get the primary', () => finder.find())).toMatchObject({ name: 'node-1' });
});

test("clients also wait for the replicas of a primary that the supervisor hasn't named", async () => {
  writeState(layoutOf(world.folder).leader, { node: 'node-2' });
  expect(await waitedMs()).toBeGreaterThan(5000);
});
