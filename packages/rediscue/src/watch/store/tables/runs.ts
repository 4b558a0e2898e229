import type { Database } from '../sqlite/index.ts';
import { type Change, change, type Json, prune } from './change.ts';

/**
 * One time that a scheduled task was due, such as the nightly backup. Without an outcome it is still running, or was
 * killed.
 */
export interface ScheduledRun {
  id: string;
  /** The name of the scheduled task. */
  name: string;
  planned: number;
  /** Null: missed. */
  started: number | null;
  ended: number | null;
  outcome: 'succeeded' | 'failed' | 'missed' | null;
  details: Json;
}

const limit = 10_000;

export const saveRun = ({ id, name, planned, started, ended, outcome, details }: ScheduledRun): Change[] => [
  change(
    'INSERT OR REPLACE INTO runs VALUES (?, ?, ?, ?, ?, ?, ?)',
    ...[id, name, planned, started, ended, outcome, JSON.stringify(details)],
  ),
  prune('runs', 'planned', planned, limit),
];

export interface RunQuery {
  name?: string;
  limit?: number;
}

/** The newest first. */
export const runs = (database: Database, query: RunQuery = {}): ScheduledRun[] =>
  database
    .all<Omit<ScheduledRun, 'details'> & { details: string }>(
      `SELECT id, name, planned, started, ended, outcome, details FROM runs WHERE ? IS NULL OR name = ?
        ORDER BY planned DESC, id LIMIT ?`,
      ...[query.name ?? null, query.name ?? null, query.limit ?? limit],
    )
    .map((row) => ({ ...row, details: JSON.parse(row.details) }));
