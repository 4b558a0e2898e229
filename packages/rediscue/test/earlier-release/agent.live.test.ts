import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { projectFolder, World } from '../../../../testbed/index.ts';
import { homeOf } from '../../src/watch/agent/home.ts';
import { readStore } from '../../src/watch/store/index.ts';
import { claim } from '../../src/watch/store/owner.ts';
import { apart, rediscue } from '../run.ts';

const instance = '127.0.0.1:6479';
const saved = gunzipSync(readFileSync(join(import.meta.dirname, 'agent/watch.db.gz')));

/** With what an agent of version 0.1.0 had stored when it was stopped: the memory of its only server was full. */
function earlierProject(world: World): { folder: string; home: string } {
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://${instance}/0\n` });
  const home = homeOf(folder);
  mkdirSync(home, { recursive: true });
  writeFileSync(join(home, 'watch.db'), saved);
  return { folder, home };
}

test('the file of an earlier agent that is still running is read, and stays as it is', async () => {
  await using world = new World();
  const { folder, home } = earlierProject(world);
  const release = await claim(home);
  try {
    // Not apart: it has to see this process.
    const alerts = await rediscue(world, ['alerts'], { folder });
    expect(alerts.stdout, alerts.stderr).toMatch(/its memory is full.*incident 054bce7c/s);
    const store = await readStore(home);
    expect(store.traffic()).toEqual([]);
    store.close();
  } finally {
    release();
  }
  expect(readFileSync(join(home, 'watch.db')).equals(saved)).toBe(true);
});

test("the file of an agent whose locks we can't see isn't opened", async () => {
  await using world = new World();
  const { folder, home } = earlierProject(world);
  using _ = { [Symbol.dispose]: await claim(home) };
  const file = join(home, 'agent.json');
  writeFileSync(file, readFileSync(file, 'utf8').replace('built-in', 'webassembly'));
  const alerts = await rediscue(world, ['alerts'], { folder });
  expect(alerts).toMatchObject({ status: 3, stderr: expect.stringContaining('(watch/older-node)') });
});

test('an agent goes on with everything that an earlier one stored', async () => {
  await using world = new World();
  const { folder, home } = earlierProject(world);
  const stored = async () => {
    const store = await readStore(home);
    const [samples] = store.series({
      subject: { instance },
      name: 'redis_memory_max_bytes',
      maxPoints: 10,
      from: Date.parse('2026-12-22T08:28:00Z'),
      to: Date.parse('2026-12-22T08:29:00Z'),
    });
    const known = {
      open: store.incidents({ isOpen: true }).map(({ id }) => id),
      events: store.events({ from: 0, to: Number.MAX_SAFE_INTEGER }).map(({ kind }) => kind),
      entries: store.entries().map(({ id }) => id),
      limit: samples?.max.find((value) => value !== null),
    };
    store.close();
    return known;
  };
  const before = await stored();
  expect(before).toEqual({
    open: ['054bce7c'],
    events: ['agent-stopped', 'agent-started'],
    limit: 4 * 1024 ** 2,
    entries: ['agent-state', 'clients', 'notices'],
  });
  const run = (...args: string[]) => rediscue(world, args, { folder, through: apart });
  expect((await run('alerts')).stdout).toMatch(/its memory is full.*incident 054bce7c/s);
  expect((await run('watch', '--once')).status).toBe(1);
  const after = await stored();
  // The server is gone now. That doesn't mean that its memory has room again.
  expect(after.open).toContain('054bce7c');
  expect(after.events).toEqual(expect.arrayContaining(before.events));
});
