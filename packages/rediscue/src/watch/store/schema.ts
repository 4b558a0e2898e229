import { type Database, transaction } from './sqlite/index.ts';

/**
 * One script a version, run in order. A published one never changes: files of every release are opened by all later
 * ones.
 */
export const migrations: readonly string[] = [
  `
  -- Programs that were watched. Rows of \`raw\` up to \`folded\` are in the blocks too.
  CREATE TABLE subjects (
    id INTEGER PRIMARY KEY, kind TEXT NOT NULL, grp TEXT NOT NULL, host TEXT NOT NULL, instance TEXT NOT NULL,
    folded INTEGER NOT NULL DEFAULT 0, UNIQUE (kind, instance)
  );
  -- An id is never used again: blocks of an old series may still be there. \`seen\` is the day of the last block.
  CREATE TABLE series (
    id INTEGER PRIMARY KEY AUTOINCREMENT, subject INTEGER NOT NULL, name TEXT NOT NULL, labels TEXT NOT NULL,
    seen INTEGER NOT NULL
  );
  -- What came last, as it came: one row for all samples that a subject gave at once.
  CREATE TABLE raw (id INTEGER PRIMARY KEY, subject INTEGER NOT NULL, at INTEGER NOT NULL, samples BLOB NOT NULL);
  CREATE INDEX raw_subject ON raw (subject);
  -- A series' values by 10 s, and by 5 min. The id is made of the time and the series.
  CREATE TABLE fine (id INTEGER PRIMARY KEY, block BLOB NOT NULL);
  CREATE TABLE coarse (id INTEGER PRIMARY KEY, block BLOB NOT NULL);
  -- Each of these three tables is complete since this time; without a row, from the beginning.
  CREATE TABLE complete (name TEXT PRIMARY KEY, since INTEGER NOT NULL);

  CREATE TABLE incidents (
    id TEXT PRIMARY KEY, key TEXT NOT NULL, rule TEXT, cause TEXT, severity TEXT NOT NULL, wake TEXT NOT NULL,
    subject TEXT NOT NULL, grp TEXT, host TEXT, headline TEXT NOT NULL, opened INTEGER NOT NULL, worse INTEGER,
    resolved INTEGER, acknowledged INTEGER, details TEXT NOT NULL
  );
  CREATE INDEX incidents_resolved ON incidents (resolved, opened);
  CREATE TABLE events (
    id INTEGER PRIMARY KEY, at INTEGER NOT NULL, kind TEXT NOT NULL, grp TEXT, host TEXT, instance TEXT,
    details TEXT NOT NULL
  );
  CREATE INDEX events_at ON events (at);
  CREATE TABLE entries (id TEXT PRIMARY KEY, entry TEXT NOT NULL);
  CREATE TABLE silences (id TEXT PRIMARY KEY, until INTEGER NOT NULL, silence TEXT NOT NULL);
  CREATE TABLE runs (
    id TEXT PRIMARY KEY, name TEXT NOT NULL, planned INTEGER NOT NULL, started INTEGER, ended INTEGER, outcome TEXT,
    details TEXT NOT NULL
  );
  CREATE INDEX runs_name ON runs (name, planned);
  `,
  `
  -- Lines of logs. The same line of one log is one row for a minute: \`same\` is made of these three.
  CREATE TABLE logs (
    id INTEGER PRIMARY KEY, same TEXT NOT NULL UNIQUE, at INTEGER NOT NULL, until INTEGER NOT NULL,
    count INTEGER NOT NULL, source TEXT NOT NULL, grp TEXT, instance TEXT, cause TEXT, text TEXT NOT NULL
  );
  CREATE INDEX logs_until ON logs (until);
  CREATE INDEX logs_plain ON logs (id) WHERE cause IS NULL;
  CREATE INDEX logs_known ON logs (id) WHERE cause IS NOT NULL;
  `,
  `
  -- Reports of incidents, by the id of the incident.
  CREATE TABLE reports (id TEXT PRIMARY KEY, at INTEGER NOT NULL, report TEXT NOT NULL);
  CREATE INDEX reports_at ON reports (at);
  `,
  `
  -- The top lines of each server, one row for about a minute.
  CREATE TABLE traffic (id INTEGER PRIMARY KEY, instance TEXT NOT NULL, until INTEGER NOT NULL, content TEXT NOT NULL);
  CREATE INDEX traffic_until ON traffic (until);
  `,
];

export const versionOf = (database: Database): number =>
  database.all<{ user_version: number }>('PRAGMA user_version')[0]?.user_version ?? 0;

/** Whole or not at all: a process that is killed in the middle leaves the old version. */
export function migrate(database: Database, scripts: readonly string[] = migrations): void {
  for (let version = versionOf(database); version < scripts.length; version++)
    transaction(database, () => database.exec(`${scripts[version]}; PRAGMA user_version = ${version + 1}`));
}

/** For reading the file of an earlier release whose agent is still running. Only this connection sees the tables. */
export function addEmptyTables(database: Database, version: number): void {
  database.exec('PRAGMA temp_store = MEMORY');
  for (const script of migrations.slice(version))
    for (const [, table] of script.matchAll(/CREATE TABLE ([^;]+);/g)) database.exec(`CREATE TEMP TABLE ${table}`);
}
