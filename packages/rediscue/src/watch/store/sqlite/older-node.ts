import { rmdirSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import sqlite from 'node-sqlite3-wasm';
import { type Connection, type Database, PreparedDatabase, type Value } from './database.ts';
import { failureOf } from './failure.ts';

const waitMs = 5000;
/** A transaction takes some milliseconds. */
const abandonedMs = 1000;

/** This engine's lock is a folder beside the file, which stays when its process is killed. */
export function open(file: string, mayFree: () => boolean): Database {
  const lock = `${file}.lock`;
  const patiently = <T>(work: () => T): T => {
    const started = performance.now();
    let holder: string | null = null;
    let since = started;
    for (let isFirst = true; ; isFirst = false) {
      try {
        return isFirst ? work() : undoingHalfWritten(lock, work);
      } catch (error) {
        const now = performance.now();
        if (failureOf(error) !== 'locked' || now - started > waitMs) throw error;
        const present = identityOf(lock);
        if (present !== holder) since = now;
        holder = present;
        if (holder !== null && now - since > abandonedMs && mayFree()) free(lock);
        // SQLite itself would wait at full load here.
        else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
      }
    }
  };
  const database = new sqlite.Database(file);
  const connection: Connection = {
    exec: (sql) => patiently(() => database.exec(sql)),
    prepare: (sql) => {
      const statement = new RenewedStatement(database, sql);
      return {
        run: (values) => void patiently(() => statement.use((each) => each.run(values.map(whole)))),
        all: (values) => patiently(() => statement.use((each) => each.all(values.map(whole)))),
        finalize: () => statement.finalize(),
      };
    },
    close: () => database.close(),
  };
  return new PreparedDatabase(connection);
}

/**
 * After a crash, SQLite undoes a half-written transaction only if no other process has a lock. This engine takes its
 * own lock for another process's, and would leave the file damaged. Its locks are all exclusive, so while `work` runs,
 * that question is answered with no.
 */
function undoingHalfWritten<T>(lock: string, work: () => T): T {
  const fs = process.getBuiltinModule('node:fs');
  const { accessSync } = fs;
  fs.accessSync = (path, mode) => {
    if (basename(String(path)) === basename(lock)) throw new Error('nobody else has the lock');
    accessSync(path, mode);
  };
  try {
    return work();
  } finally {
    fs.accessSync = accessSync;
  }
}

/** This engine refuses to run a statement again that has failed once, if only because the file was locked. */
class RenewedStatement {
  readonly #database: sqlite.Database;
  readonly #sql: string;
  #statement: sqlite.Statement | null = null;

  constructor(database: sqlite.Database, sql: string) {
    this.#database = database;
    this.#sql = sql;
  }

  use<T>(work: (statement: sqlite.Statement) => T): T {
    this.#statement ??= this.#database.prepare(this.#sql);
    try {
      return work(this.#statement);
    } catch (error) {
      this.finalize();
      throw error;
    }
  }

  finalize(): void {
    try {
      this.#statement?.finalize();
    } catch {
      // It repeats the last failure.
    }
    this.#statement = null;
  }
}

/** This engine takes the character NUL for the end of a text: its picture takes its place. */
const whole = (value: Value): Value => (typeof value === 'string' ? value.replaceAll('\0', '\u2400') : value);

function identityOf(lock: string): string | null {
  try {
    const { ino, ctimeMs } = statSync(lock);
    return `${ino} ${ctimeMs}`;
  } catch {
    return null;
  }
}

function free(lock: string): void {
  try {
    rmdirSync(lock);
  } catch {
    // Someone else was faster.
  }
}
