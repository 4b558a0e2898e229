import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { fileName } from '../file.ts';
import { openStore, readStore } from '../index.ts';
import { migrate, migrations, versionOf } from '../schema.ts';
import { Database } from '../sqlite/index.ts';
import { Store } from '../store.ts';
import { apply } from './change.ts';
import { incidents } from './incidents.ts';
import { addLogLines, type LogLine, logCauses, logLines } from './logs.ts';

const now = Date.UTC(2030, 0, 8, 12);
const [minute, day] = [60_000, 86_400_000];
const line = (about: Partial<LogLine> = {}): LogLine => {
  const at = about.at ?? now;
  return {
    at,
    until: at,
    count: 1,
    source: 'cache',
    group: 'cache',
    instance: null,
    cause: null,
    text: 'Hello',
    ...about,
  };
};

test('lines are found by words, cause, group and time', async () => {
  await using world = new World();
  const store = await Store.in(world.folder);
  const refused = line({
    text: 'Redis: ECONNREFUSED 10.0.0.1',
    source: 'web',
    group: null,
    cause: 'network/nothing-listening',
  });
  store.change(
    addLogLines(
      [line({ at: now - day, text: 'Saved “50%” to disk' }), line({ text: "It's <b>'; DROP" }), refused],
      now,
    ),
  );
  const found = (query: object) => store.read((database) => logLines(database, query)).map(({ text }) => text);
  expect(found({})).toEqual([refused.text, "It's <b>'; DROP", 'Saved “50%” to disk']);
  expect(found({ text: 'WEB  econn' })).toEqual([refused.text]);
  expect(found({ text: '*' })).toEqual([]);
  expect(found({ text: '%' })).toEqual(['Saved “50%” to disk']);
  expect(found({ text: "'; drop" })).toEqual(["It's <b>'; DROP"]);
  expect(found({ cause: 'network/nothing-listening' })).toEqual([refused.text]);
  expect(found({ group: 'cache', from: now - minute })).toEqual(["It's <b>'; DROP"]);
  expect(found({ to: now - minute })).toEqual(['Saved “50%” to disk']);
  expect(found({ limit: 1 })).toHaveLength(1);
  expect(store.read((database) => logCauses(database))).toEqual([{ cause: 'network/nothing-listening', count: 1 }]);
  store.close();
});

test('a repeated line counts up for a minute, and one of another log does not', async () => {
  await using world = new World();
  const store = await openStore(world.folder);
  await store.addLogLines([line({ count: 3 }), line({ source: 'jobs' })], now);
  await store.addLogLines([line({ at: now + 1000, count: 2 })], now + 1000);
  await store.addLogLines([line({ at: now + minute })], now + minute);
  const all = await store.logLines();
  expect(all.map(({ source, count, until }) => [source, count, until])).toEqual([
    ['cache', 1, now + minute],
    ['cache', 5, now + 1000],
    ['jobs', 1, now],
  ]);
  await store.close();
});

test('lines are kept for 7 days, and those that name a cause longer than others when there are too many', async () => {
  await using world = new World();
  const database = new Database(join(world.folder, fileName));
  migrate(database);
  const add = (lines: readonly LogLine[], at = now) => {
    for (const each of addLogLines(lines, at, { plain: 1000, known: 20 })) apply(database, each);
  };
  const many = (count: number, about: string) =>
    Array.from({ length: count }, (_, index) => line({ text: `${about} ${index}` }));
  add([
    line({ at: now - 8 * day }),
    line({ at: now - 6 * day, text: 'old' }),
    line({ cause: 'process/crashed', text: 'crash' }),
  ]);
  add(many(600, 'first'));
  add(many(600, 'second'));
  const count = (where: string) => database.all<{ n: number }>(`SELECT count(*) AS n FROM logs WHERE ${where}`)[0]?.n;
  expect([count('cause IS NULL'), count('cause IS NOT NULL'), count("text LIKE 'second%'")]).toEqual([1000, 1, 600]);
  expect(logLines(database, { text: 'crash' })).toHaveLength(1);
  add([line({ at: now + 8 * day, text: 'next week' })], now + 8 * day);
  // A clock that is wrong for a moment takes a few lines, and not all.
  expect(count('true')).toBeGreaterThan(900);
  database.close();
});

test('a file of the first release gets the table, and keeps what it has', async () => {
  await using world = new World();
  const old = new Database(join(world.folder, fileName));
  migrate(old, migrations.slice(0, 1));
  old.exec(`INSERT INTO incidents VALUES ('a', 'k', NULL, NULL, 'critical', 'page', 's', NULL, NULL, 'h', 1, NULL, NULL,
    NULL, '{}')`);
  expect(versionOf(old)).toBe(1);
  old.close();
  const reader = await readStore(world.folder);
  expect([reader.incidents().length, reader.logLines()]).toEqual([1, []]);
  reader.close();
  const store = await Store.in(world.folder);
  store.change(addLogLines([line()], now));
  expect(store.read((database) => [logLines(database).length, incidents(database).length])).toEqual([1, 1]);
  store.close();
});

test('letter case is ignored in any alphabet', async () => {
  await using world = new World();
  const store = await Store.in(world.folder);
  store.change(addLogLines([line({ text: '[db] Ошибка: Échec' })], now));
  for (const text of ['Ошибка', 'échec', '[DB]'])
    expect(store.read((database) => logLines(database, { text }))).toHaveLength(1);
  store.close();
});
