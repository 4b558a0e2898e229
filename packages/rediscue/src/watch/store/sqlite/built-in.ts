import { type Connection, type Database, PreparedDatabase } from './database.ts';

export function open(file: string): Database {
  const { DatabaseSync } = process.getBuiltinModule('node:sqlite') as typeof import('node:sqlite');
  const database = new DatabaseSync(file);
  const connection: Connection = {
    exec: (sql) => database.exec(sql),
    prepare: (sql) => {
      const statement = database.prepare(sql);
      return {
        run: (values) => void statement.run(...values),
        all: (values) => statement.all(...values) as object[],
        finalize: () => undefined,
      };
    },
    close: () => database.close(),
  };
  connection.exec('PRAGMA busy_timeout = 5000');
  return new PreparedDatabase(connection);
}
