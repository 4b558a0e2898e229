export type Value = null | number | string | Uint8Array;
type Row = Record<string, Value>;
export type Engine = 'built-in' | 'webassembly';

/** SQLite as the store uses it. */
export interface Database {
  /** One or more statements without values. */
  exec(sql: string): void;
  run(sql: string, ...values: Value[]): void;
  all<Result extends object = Row>(sql: string, ...values: Value[]): Result[];
  close(): void;
}

export interface Statement {
  run(values: Value[]): void;
  all(values: Value[]): object[];
  finalize(): void;
}

/** The interface of an SQLite engine. */
export interface Connection {
  exec(sql: string): void;
  prepare(sql: string): Statement;
  close(): void;
}

/** Each statement is compiled once: the store has a few dozen, and runs some of them thousands of times a minute. */
export class PreparedDatabase implements Database {
  readonly #connection: Connection;
  readonly #statements = new Map<string, Statement>();

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  exec(sql: string): void {
    this.#connection.exec(sql);
  }

  run(sql: string, ...values: Value[]): void {
    this.#statement(sql).run(values);
  }

  all<Result extends object>(sql: string, ...values: Value[]): Result[] {
    return this.#statement(sql).all(values) as Result[];
  }

  close(): void {
    for (const statement of this.#statements.values()) statement.finalize();
    this.#statements.clear();
    this.#connection.close();
  }

  #statement(sql: string): Statement {
    const known = this.#statements.get(sql);
    if (known !== undefined) return known;
    const statement = this.#connection.prepare(sql);
    this.#statements.set(sql, statement);
    return statement;
  }
}
