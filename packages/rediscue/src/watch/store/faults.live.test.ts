import { chmodSync, existsSync, readdirSync, readFileSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { asNobody, can, eventually, overwrite, smallDisk, World } from '../../../../../testbed/index.ts';
import type { Subject } from '../subject.ts';
import { replaceFile } from './file.ts';
import { openStore, readStore, type Store } from './index.ts';
import { readSeries } from './series/read.ts';
import { Store as LocalStore } from './store.ts';
import { entries, saveEntry } from './tables/entries.ts';
import { addEvent, events } from './tables/events.ts';
import { reports, saveReport } from './tables/reports.ts';
import { StoreThread } from './thread-calls.ts';

const subject: Subject = { kind: 'server', group: 'cache', host: 'a', instance: 'a:6379' };
const start = Date.UTC(2030, 0, 1);
const fixture = fileURLToPath(import.meta.resolve('./writer.fixture.ts'));

const samples = (value: number) => [{ name: 'redis_up', value }];
const everything = { subject: {}, name: 'redis_up', from: start, to: start + 86_400_000, maxPoints: 300 };
const fill = (disk: string) => {
  const { bavail, bsize } = statfsSync(disk);
  writeFileSync(join(disk, 'filler'), Buffer.alloc(bavail * bsize));
};
const counted = (charts: readonly { count: readonly number[] }[]) =>
  charts.flatMap(({ count }) => count).reduce((sum, count) => sum + count, 0);
const countIn = async (store: Store) => counted(await store.series(everything));

test('what was written survives kill -9 at any moment', async () => {
  await using world = new World();
  const folder = join(world.folder, 'data');
  let next = 0;
  for (let round = 0; round < 6; round++) {
    let printed = '';
    const wanted = 1 + Math.floor(Math.random() * 80);
    const child = world.spawn(process.execPath, [fixture, folder, `${next}`], {
      onOutput: (text) => {
        printed += text;
        if (printed.split('\n').length > wanted) child.kill('SIGKILL');
      },
    });
    await new Promise((resolve) => child.once('close', resolve));
    const written = Number(printed.trimEnd().split('\n').at(-1));

    const store = await LocalStore.in(folder);
    const query = { ...everything, from: start, to: start + (written + 2) * 60_000, maxPoints: 5000 };
    const charts = store.read((database, { names }) => readSeries(database, names, query));
    const numbers = store.read((database) => entries(database))[0]?.entry as number[];
    store.close();
    // One more when it was killed between writing and printing.
    const last = Number(numbers.at(-1));
    expect(last - written).toBeLessThanOrEqual(1);
    expect(numbers).toEqual(Array.from({ length: last + 1 }, (_, index) => index));
    expect(charts).toHaveLength(5);
    for (const { count } of charts) expect(count.reduce((sum, each) => sum + each, 0)).toBe(last + 1);
    next = last + 1;
  }
  expect(readdirSync(folder).filter((name) => name.includes('damaged'))).toEqual([]);
});

test.skipIf(!can('mounts'))('a full disk: it says so, keeps the newest, and goes on when there is room', async () => {
  await using world = new World();
  const disk = join(world.folder, 'disk');
  smallDisk(world, disk, 1024 * 1024);
  const store = await LocalStore.in(disk);
  const kinds = () => store.read((database) => events(database)).map(({ kind }) => kind);
  const count = () => counted(store.read((database, { names }) => readSeries(database, names, everything)));
  store.change(addEvent({ at: start, kind: 'agent-started' }));
  expect(store.state.problem).toBeNull();

  fill(disk);
  for (let second = 0; second < 3000; second++)
    store.record([{ at: start + second * 1000, subject, samples: samples(1) }]);
  store.change(addEvent({ at: start + 1, kind: 'failover', group: 'cache' }));
  store.change(addEvent({ at: null as never, kind: 'restart' }));
  expect(store.state).toEqual({ problem: 'full', dropped: 0 });
  // What waits can be read.
  expect(count()).toBe(3000);
  expect(kinds()).toEqual(['failover', 'agent-started']);

  writeFileSync(join(disk, 'filler'), '');
  store.flush();
  expect(store.state).toEqual({ problem: null, dropped: 0 });
  expect(count()).toBe(3000);
  store.close();
  const reader = await readStore(disk);
  expect(reader.events()).toHaveLength(2);
  expect(counted(reader.series(everything))).toBe(3000);
  reader.close();
});

test.skipIf(!can('mounts'))('a disk that stays full: the newest samples stay in memory, within a bound', async () => {
  await using world = new World();
  const disk = join(world.folder, 'disk');
  smallDisk(world, disk, 1024 * 1024);
  const store = await LocalStore.in(disk);
  fill(disk);
  store.change(addEvent({ at: start, kind: 'agent-started' }));
  const seconds = 100_000;
  for (let second = 0; second < seconds; second++)
    store.record([{ at: start + second * 1000, subject, samples: samples(1) }]);
  const { problem, dropped } = store.state;
  expect(problem).toBe('full');
  expect(dropped).toBeGreaterThan(10_000);
  const charts = store.read((database, { names }) => readSeries(database, names, { ...everything, to: start + 2e8 }));
  expect(counted(charts)).toBe(seconds - dropped);
  expect(charts[0]?.at.at(-2)).toBeGreaterThan(start + (seconds - 1000) * 1000);
  store.close();
});

test.skipIf(!can('mounts'))('an agent starts on a full disk with the data of the last one', async () => {
  await using world = new World();
  const disk = join(world.folder, 'disk');
  smallDisk(world, disk, 1024 * 1024);
  const first = await openStore(join(disk, 'data'));
  await first.addEvent({ at: start, kind: 'agent-started' });
  await first.close();
  fill(disk);

  const store = await openStore(join(disk, 'data'));
  await store.addEvent({ at: start + 1, kind: 'agent-started' });
  expect(await store.events()).toHaveLength(2);
  expect(store.state.problem).toBe('full');
  await expect(openStore(join(disk, 'new'))).rejects.toMatchObject({
    code: 'watch/folder-not-writable',
    message: expect.stringContaining('the disk is full'),
  });
  await store.close();
});

test.for([
  ['no database at all', 0],
  ['a damaged page', 8192],
])('a damaged file is moved aside and kept: %s', async ([, at]) => {
  await using world = new World();
  const first = await openStore(world.folder);
  for (let second = 0; second < 100; second++) first.record(start + second * 1000, subject, samples(1));
  await first.addEvent({ at: start, kind: 'failover' });
  await first.close();
  const file = join(world.folder, 'watch.db');
  overwrite(file, Number(at), Buffer.alloc(4096, 'x'));
  const damaged = readFileSync(file);

  const store = await openStore(world.folder);
  const event = (await store.events()).find(({ kind }) => kind === 'store-damaged');
  const { file: aside } = (event?.details ?? {}) as { file: string };
  expect(readFileSync(aside).equals(damaged)).toBe(true);
  store.record(start, subject, samples(1));
  expect(await countIn(store)).toBe(1);
  await store.close();
});

test('a file that is damaged while it is used: incidents are rescued, and the agent goes on', async () => {
  await using world = new World();
  const store = await LocalStore.in(world.folder);
  const record = (from: number, to: number) => {
    for (let minute = from; minute < to; minute++)
      store.record([{ at: start + minute * 60_000, subject, samples: samples(Math.random()) }]);
    store.flush();
  };
  store.change(saveEntry({ id: 'a', entry: 'waits' }));
  store.change(saveReport({ id: 'a', at: start, report: 'tasks' }));
  record(0, 20_000);
  const file = join(world.folder, 'watch.db');
  // The samples, which are behind the tables of incidents.
  const { size } = statSync(file);
  overwrite(file, 40 * 8192, Buffer.alloc(size - 40 * 8192, 'x'));
  // Its counter of changes: SQLite trusts what it has in memory as long as this stays.
  overwrite(file, 24, Buffer.from([9, 9, 9, 9]));
  record(20_000, 20_100);
  const query = { ...everything, from: start + 20_000 * 60_000, to: start + 20_100 * 60_000 };
  const [chart] = store.read((database, { names }) => readSeries(database, names, query));
  expect(chart?.count.reduce((sum, count) => sum + count, 0)).toBe(100);
  const kinds = store.read((database) => database.all<{ kind: string }>('SELECT kind FROM events'));
  expect(kinds).toEqual([{ kind: 'store-damaged' }]);
  expect(store.read((database) => reports(database))).toMatchObject([{ report: 'tasks' }]);
  expect(store.read((database) => entries(database))).toEqual([{ id: 'a', entry: 'waits' }]);
  expect(store.state.problem).toBeNull();
  store.close();
});

test('a damaged file of an earlier release is rescued', async () => {
  await using world = new World();
  const store = await LocalStore.in(world.folder);
  store.change(addEvent({ at: start, kind: 'failover', group: 'cache' }));
  // A column that this release added.
  store.change([{ sql: 'ALTER TABLE events DROP COLUMN instance', values: [] }]);
  store.close();
  const { database } = replaceFile(join(world.folder, 'watch.db'));
  expect(events(database)).toEqual([{ at: start, kind: 'failover', group: 'cache', details: null }]);
  database.close();
});

test('a thread that crashes is reported, and another one goes on', async () => {
  await using world = new World();
  const thread = new StoreThread(world.folder, new URL('crashing.fixture.ts', import.meta.url));
  await thread.isReady;
  const record = (second: number) => thread.record([{ at: start + second * 1000, subject, samples: samples(second) }]);
  await record(0);
  await thread.call('flush');
  await expect(thread.call('crash')).rejects.toThrow('ended');
  expect(thread.state.problem).toBe('crashed');
  await eventually('another one writes', () => thread.state.problem === null);
  await record(1);
  const charts = (await thread.call('series', everything)) as Parameters<typeof counted>[0];
  expect(counted(charts)).toBe(2);
  await thread.close();
});

test('a thread that is still starting after a crash is closed too', async () => {
  await using world = new World();
  const thread = new StoreThread(world.folder, new URL('crashing.fixture.ts', import.meta.url));
  await thread.isReady;
  await expect(thread.call('crash')).rejects.toThrow('ended');
  await new Promise((resolve) => process.once('worker', resolve));
  await expect(thread.close()).resolves.toBeUndefined();
});

test('a second agent in the same folder is refused', async () => {
  await using world = new World();
  let printed = '';
  const child = world.spawn(process.execPath, [fixture, world.folder, '0', '0'], {
    onOutput: (text) => {
      printed += text;
    },
  });
  await eventually('the first agent writes', () => printed !== '');
  await expect(openStore(world.folder)).rejects.toMatchObject({
    code: 'watch/folder-in-use',
    exit: 3,
    message: `another \`rediscue watch\` (process ${child.pid}) is using ${world.folder}`,
  });
  // Where its process cannot be seen, as in another container, its lock is still there.
  writeFileSync(join(world.folder, 'agent.json'), JSON.stringify({ pid: 1, startedAt: -1, engine: 'built-in' }));
  await expect(openStore(world.folder)).rejects.toMatchObject({ code: 'watch/folder-in-use' });
  child.kill('SIGKILL');
  await new Promise((resolve) => child.once('close', resolve));
  await (await openStore(world.folder)).close();
  expect(existsSync(join(world.folder, 'agent.json'))).toBe(false);
});

test('a file of a later version is left alone', async () => {
  await using world = new World();
  const store = await LocalStore.in(world.folder);
  store.change([{ sql: 'PRAGMA user_version = 99', values: [] }]);
  store.close();
  const before = readFileSync(join(world.folder, 'watch.db'));
  await expect(openStore(world.folder)).rejects.toMatchObject({ code: 'watch/newer-data' });
  await expect(readStore(world.folder)).rejects.toMatchObject({ code: 'watch/newer-data' });
  expect(readFileSync(join(world.folder, 'watch.db')).equals(before)).toBe(true);
});

test.skipIf(!can('readableClone'))('a folder that may not be written to is named', async () => {
  await using world = new World();
  chmodSync(world.folder, 0o755);
  const script = `
    const { openStore } = await import(${JSON.stringify(join(import.meta.dirname, 'index.ts'))});
    const opened = openStore(${JSON.stringify(join(world.folder, 'data'))});
    await opened.catch(({ code, message }) => console.log(code, message));
  `;
  const [program, ...user] = asNobody();
  const printed = world.run(program, [...user, process.execPath, '--input-type=module', '-e', script], { cwd: '/' });
  expect(printed.trim()).toBe(`watch/folder-not-writable can't write to ${world.folder}/data: permission denied`);
});

test('the clock jumps: it is an event', async () => {
  await using world = new World();
  let now = start;
  let steady = 0;
  const store = await openStore(world.folder, { now: () => now, steady: () => steady });
  for (const jump of [0, 0, 3_600_000, 0, -7_200_000, 300, 0]) {
    now += 1000 + jump;
    steady += 1000;
    store.record(now, subject, samples(1));
  }
  const events = await store.events();
  expect(events.map(({ kind, details }) => [kind, details])).toEqual([
    ['clock-jumped', { byMs: 3_600_000 }],
    ['clock-jumped', { byMs: -7_200_000 }],
  ]);
  await store.close();
});
