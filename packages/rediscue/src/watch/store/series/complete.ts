import type { Database } from '../sqlite/index.ts';
import type { Tier } from './tiers.ts';

type Table = Tier['table'] | 'raw';

/** Records that a table lost its data from before these times. */
export function completeSince(database: Database, table: Table, times: readonly number[]): void {
  if (times.length === 0) return;
  const since = times.reduce((latest, time) => Math.max(latest, time));
  database.run(
    `INSERT INTO complete (name, since) VALUES (?, ?)
      ON CONFLICT (name) DO UPDATE SET since = max(since, excluded.since)`,
    ...[table, since],
  );
}

/** Whether all that was ever measured from a time on is still in a table. */
export const isComplete = (database: Database, table: Table, from: number): boolean =>
  database.all('SELECT 1 FROM complete WHERE name = ? AND since > ?', table, from).length === 0;
