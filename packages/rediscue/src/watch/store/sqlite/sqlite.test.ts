import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { migrate, migrations, versionOf } from '../schema.ts';
import { failureOf, loadSqlite } from './index.ts';

const engines = ['built-in', 'webassembly'] as const;

test('each engine reads and changes what the other wrote', async () => {
  await using world = new World();
  const file = join(world.folder, 'a.db');
  const value = [1, 2 ** 52, 0.5, 'text \u{1f600}', Buffer.from([0, 255]), null];
  for (const [round, engine] of [...engines, ...engines].entries()) {
    const database = (await loadSqlite(engine))(file, () => true);
    database.exec('CREATE TABLE IF NOT EXISTS a (id INTEGER PRIMARY KEY, b, c, d, e, f)');
    database.run('INSERT INTO a VALUES (?, ?, ?, ?, ?, ?)', ...[round, ...value.slice(1)]);
    const rows = database.all('SELECT * FROM a ORDER BY id').map((row) => Object.values(row));
    expect(rows).toHaveLength(round + 1);
    for (const [index, row] of rows.entries()) {
      const [id, ...rest] = row;
      expect(id).toBe(index);
      expect(rest.map((each) => (each instanceof Uint8Array ? Buffer.from(each) : each))).toEqual(value.slice(1));
    }
    database.close();
  }
});

test('the character NUL ends no text', async () => {
  await using world = new World();
  for (const engine of engines) {
    const database = (await loadSqlite(engine))(join(world.folder, engine), () => true);
    const [text] = Object.values(database.all('SELECT ?', 'a\0b')[0] ?? {});
    expect(text).toBe(engine === 'built-in' ? 'a\0b' : 'a␀b');
    database.close();
  }
});

test.for(engines)('a lock that a killed process left is removed only where nobody can hold it: %s', async (engine) => {
  await using world = new World();
  const file = join(world.folder, 'a.db');
  const open = await loadSqlite(engine);
  open(file, () => true).close();
  mkdirSync(`${file}.lock`);
  const database = open(file, () => true);
  database.exec('CREATE TABLE a (id INTEGER)');
  database.close();
});

test.for(engines)('what a killed process had half written is undone: %s', async (engine) => {
  await using world = new World();
  const [file, left] = [join(world.folder, 'a.db'), join(world.folder, 'left.db')];
  const open = await loadSqlite(engine);
  const writer = open(file, () => true);
  writer.exec(`CREATE TABLE a (version INTEGER, data BLOB);
    WITH RECURSIVE rows (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM rows WHERE n < 200)
    INSERT INTO a SELECT 1, zeroblob(3000) FROM rows`);
  // With so small a cache, pages reach the file before the commit.
  writer.exec('PRAGMA cache_size = 10; BEGIN; UPDATE a SET version = 2');
  for (const ending of ['', '-journal']) copyFileSync(`${file}${ending}`, `${left}${ending}`);
  mkdirSync(`${left}.lock`);
  writer.close();
  const database = open(left, () => true);
  expect(database.all('SELECT DISTINCT version FROM a')).toEqual([{ version: 1 }]);
  database.close();
});

test.for(engines)('a failure has the same name in both engines: %s', async (engine) => {
  await using world = new World();
  const open = await loadSqlite(engine);
  const failure = (work: () => unknown) => {
    try {
      work();
    } catch (error) {
      return failureOf(error);
    }
    return 'none';
  };
  const file = join(world.folder, 'a.db');
  const writer = open(file, () => false);
  writer.exec('CREATE TABLE a (id INTEGER); BEGIN EXCLUSIVE');
  const other = open(file, () => false);
  if (engine === 'built-in') other.exec('PRAGMA busy_timeout = 0');
  expect(failure(() => other.all('SELECT * FROM a'))).toBe('locked');
  writer.exec('COMMIT');
  expect(failure(() => other.run('INSERT INTO b VALUES (1)'))).toBeNull();
  other.close();
  writer.close();
  expect(failure(() => open(join(world.folder, 'none', 'a.db'), () => true))).toBe('not-writable');
});

test('a file of an older version gets what is new, whole or not at all', async () => {
  await using world = new World();
  const database = (await loadSqlite('built-in'))(join(world.folder, 'a.db'), () => true);
  migrate(database);
  expect(versionOf(database)).toBe(migrations.length);
  database.run("INSERT INTO entries VALUES ('a', '[]')");
  const next = 'ALTER TABLE entries ADD COLUMN note TEXT';
  expect(() => migrate(database, [...migrations, `${next}; CREATE TABLE entries (id)`])).toThrow('already exists');
  expect(versionOf(database)).toBe(migrations.length);
  migrate(database, [...migrations, next]);
  expect(versionOf(database)).toBe(migrations.length + 1);
  expect({ ...database.all('SELECT * FROM entries')[0] }).toEqual({ id: 'a', entry: '[]', note: null });
  database.close();
});
