import { closeSync, existsSync, openSync, renameSync, statSync } from 'node:fs';
import { storeErrors } from './errors.ts';
import { migrate, migrations, versionOf } from './schema.ts';
import { Database, failureOf } from './sqlite/index.ts';

export const fileName = 'watch.db';

/** Above it, a check of the whole file would delay the start by more than a second. Damage is then noticed in use. */
const checkedBytes = 256 * 1024 * 1024;

/**
 * Opens the file for its only writer. One that is damaged is moved aside, and named in the answer: a new one takes
 * its place.
 *
 * The rollback journal is truncated after each transaction, and not a write-ahead log: the data is one file then,
 * and it never grows while someone reads. What that costs in time is spent in a thread of its own.
 */
export function openFile(file: string): { database: Database; damaged: string | null } {
  try {
    return { database: openIntact(file), damaged: null };
  } catch (error) {
    if (failureOf(error) !== 'damaged') throw error;
    return replaceFile(file);
  }
}

export function replaceFile(file: string): { database: Database; damaged: string } {
  const damaged = moveAside(file);
  const database = openIntact(file);
  rescue(database, damaged);
  return { database, damaged };
}

function openIntact(file: string): Database {
  // SQLite gives its journal the same permissions.
  closeSync(openSync(file, 'a', 0o600));
  const database = new Database(file);
  try {
    database.exec(`PRAGMA page_size = 8192; PRAGMA journal_mode = TRUNCATE; PRAGMA synchronous = NORMAL;
      PRAGMA cache_spill = OFF; PRAGMA temp_store = MEMORY`);
    const version = versionOf(database);
    if (version > migrations.length) throw storeErrors.newer({ file });
    if (statSync(file).size < checkedBytes) check(database);
    migrate(database);
    return database;
  } catch (error) {
    database.close();
    throw error;
  }
}

function check(database: Database): void {
  const [answer] = database.all<{ quick_check: string }>('PRAGMA quick_check(1)');
  if (answer?.quick_check !== 'ok') throw new Error(`database disk image is malformed: ${answer?.quick_check}`);
}

/**
 * Never deleted: someone may want to rescue more of it. The journal goes first, or it would be applied to the new
 * file.
 */
function moveAside(file: string): string {
  const time = new Date().toISOString().slice(0, 19).replaceAll(':', '-');
  let aside = `${file}.damaged-${time}`;
  for (let number = 2; existsSync(aside); number++) aside = `${file}.damaged-${time}-${number}`;
  if (existsSync(`${file}-journal`)) renameSync(`${file}-journal`, `${aside}-journal`);
  renameSync(file, aside);
  return aside;
}

/** Damage is mostly in the series, which are nearly all of the file. */
function rescue(database: Database, damaged: string): void {
  for (const table of ['incidents', 'events', 'entries', 'silences', 'runs', 'reports', 'logs', 'traffic'])
    try {
      database.run('ATTACH ? AS damaged', damaged);
      // One of an earlier release has fewer columns.
      const columns = database.all<{ name: string }>('SELECT name FROM pragma_table_info(?, ?)', table, 'damaged');
      const names = columns.map(({ name }) => name).join();
      database.exec(`INSERT OR IGNORE INTO ${table} (${names}) SELECT ${names} FROM damaged.${table}`);
    } catch {
      // Unreadable data stays in the file.
    } finally {
      detach(database);
    }
}

function detach(database: Database): void {
  try {
    database.exec('DETACH damaged');
  } catch {}
}
