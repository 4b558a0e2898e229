export type Failure = 'locked' | 'full' | 'damaged' | 'not-writable' | 'input-output';

/** SQLite's own texts, which never change. Source: sqlite3ErrStr in main.c. */
const texts: readonly (readonly [RegExp, Failure])[] = [
  [/database( table)? is locked/, 'locked'],
  [/database or disk is full/, 'full'],
  [/database disk image is malformed|file is not a database/, 'damaged'],
  [/attempt to write a readonly database|unable to open database file/, 'not-writable'],
  [/disk I\/O error/, 'input-output'],
];

/** Null if the error isn't a failure of the file. Such errors are our bugs. */
export function failureOf(error: unknown): Failure | null {
  const message = error instanceof Error ? error.message : '';
  return texts.find(([text]) => text.test(message))?.[1] ?? null;
}
