import { accessSync, constants } from 'node:fs';
import { join } from 'node:path';
import { isSystemError, reason } from '../../common/errors/system-error.ts';
import { storeErrors } from './errors.ts';
import { fileName } from './file.ts';
import { type Queries, queries } from './operations.ts';
import { claim, ownerOf } from './owner.ts';
import { addEmptyTables, migrate, migrations, versionOf } from './schema.ts';
import { Names } from './series/names.ts';
import { readSeries, type SeriesPoints, type SeriesQuery } from './series/read.ts';
import { Database, failureOf } from './sqlite/index.ts';

export interface StoreReader extends Queries {
  /** The process that writes, if there is one now. */
  agent: number | null;
  series(query: SeriesQuery): SeriesPoints[];
  close(): void;
}

/** Reads what an agent remembers, while it runs or after it. Nothing is changed. */
export async function readStore(folder: string): Promise<StoreReader> {
  const file = join(folder, fileName);
  try {
    accessSync(file, constants.R_OK);
  } catch (error) {
    if (!isSystemError(error)) throw error;
    if (error.code === 'ENOENT') throw storeErrors.missing({ folder });
    throw storeErrors.notReadable({ file, why: reason(error) }, { cause: error });
  }
  const owner = ownerOf(folder);
  // We wouldn't see its locks, and would roll back what it is writing.
  if (owner?.engine === 'webassembly') throw storeErrors.olderNode({});
  const database = readable(file, () => new Database(file));
  try {
    const version = readable(file, () => versionOf(database));
    if (version > migrations.length) throw storeErrors.newer({ file });
    if (version < migrations.length) {
      if (owner === null) await update(folder, database);
      else addEmptyTables(database, version);
    }
    database.exec('PRAGMA query_only = ON');
  } catch (error) {
    database.close();
    throw error;
  }
  const named = Object.entries(queries).map(([name, query]) => [
    name,
    (...values: []) => readable(file, () => query(database, ...values)),
  ]);
  return {
    ...(Object.fromEntries(named) as Queries),
    agent: owner?.pid ?? null,
    series: (query) => readable(file, () => readSeries(database, new Names(database), query)),
    close: () => database.close(),
  };
}

/** After an update of Rediscue, the first process that opens the file migrates it. */
async function update(folder: string, database: Database): Promise<void> {
  const release = await claim(folder);
  try {
    migrate(database);
  } finally {
    release();
  }
}

function readable<T>(file: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (failureOf(error) === null) throw error;
    throw storeErrors.notReadable({ file, why: (error as Error).message }, { cause: error });
  }
}
