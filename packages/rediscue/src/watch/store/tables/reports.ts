import type { Database } from '../sqlite/index.ts';
import { type Change, change, type Json, prune } from './change.ts';

/** The stored report of an incident, with its follow-up tasks. */
export interface StoredReport {
  /** The ID of the incident. */
  id: string;
  /** When it was opened. */
  at: number;
  report: Json;
}

const limit = 10_000;

/** Replaces that of the same incident. */
export const saveReport = ({ id, at, report }: StoredReport): Change[] => [
  change('INSERT OR REPLACE INTO reports (id, at, report) VALUES (?, ?, ?)', id, at, JSON.stringify(report)),
  prune('reports', 'at', at, limit),
];

/** The newest first; only that of one incident if it is named. */
export const reports = (database: Database, { id = null }: { id?: string | null } = {}): StoredReport[] =>
  database
    .all<{ id: string; at: number; report: string }>(
      'SELECT id, at, report FROM reports WHERE ? IS NULL OR id = ? ORDER BY at DESC, id',
      ...[id, id],
    )
    .map(({ report, ...about }) => ({ ...about, report: JSON.parse(report) }));
