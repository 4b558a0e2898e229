import { DatabaseSync, type StatementSync } from 'node:sqlite';

export type Value = null | number | string | Uint8Array;
type Row = Record<string, Value>;

/** Each statement is compiled once: the store has a few dozen, and runs some of them thousands of times a minute. */
export class Database {
  readonly #connection: DatabaseSync;
  readonly #statements = new Map<string, StatementSync>();

  /** Opens a file, and creates it if needed. */
  constructor(file: string) {
    this.#connection = new DatabaseSync(file, { timeout: 5000 });
  }

  /** One or more statements without values. */
  exec(sql: string): void {
    this.#connection.exec(sql);
  }

  run(sql: string, ...values: Value[]): void {
    this.#prepare(sql).run(...values);
  }

  all<Result extends object = Row>(sql: string, ...values: Value[]): Result[] {
    return this.#prepare(sql).all(...values) as Result[];
  }

  close(): void {
    this.#connection.close();
  }

  #prepare(sql: string): StatementSync {
    return this.#statements.getOrInsertComputed(sql, () => this.#connection.prepare(sql));
  }
}
