import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { migrate, migrations, versionOf } from '../schema.ts';
import { Database, failureOf } from './index.ts';

test('what a killed process had half written is undone', async () => {
  await using world = new World();
  const [file, left] = [join(world.folder, 'a.db'), join(world.folder, 'left.db')];
  const writer = new Database(file);
  writer.exec(`CREATE TABLE a (version INTEGER, data BLOB);
    WITH RECURSIVE rows (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM rows WHERE n < 200)
    INSERT INTO a SELECT 1, zeroblob(3000) FROM rows`);
  // With so small a cache, pages reach the file before the commit.
  writer.exec('PRAGMA cache_size = 10; BEGIN; UPDATE a SET version = 2');
  for (const ending of ['', '-journal']) copyFileSync(`${file}${ending}`, `${left}${ending}`);
  // An agent of 0.6.0 on an older Node.js leaves this.
  mkdirSync(`${left}.lock`);
  writer.close();
  const database = new Database(left);
  expect(database.all('SELECT DISTINCT version FROM a')).toEqual([{ version: 1 }]);
  database.close();
});

test('each failure has its name', async () => {
  await using world = new World();
  const failure = (work: () => unknown) => {
    try {
      work();
    } catch (error) {
      return failureOf(error);
    }
    return 'none';
  };
  const file = join(world.folder, 'a.db');
  const writer = new Database(file);
  writer.exec('CREATE TABLE a (id INTEGER); BEGIN EXCLUSIVE');
  const other = new Database(file);
  other.exec('PRAGMA busy_timeout = 0');
  expect(failure(() => other.all('SELECT * FROM a'))).toBe('locked');
  writer.exec('COMMIT');
  expect(failure(() => other.run('INSERT INTO b VALUES (1)'))).toBeNull();
  other.close();
  writer.close();
  expect(failure(() => new Database(join(world.folder, 'none', 'a.db')))).toBe('not-writable');
});

test('a file of an older version gets what is new, whole or not at all', async () => {
  await using world = new World();
  const database = new Database(join(world.folder, 'a.db'));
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
