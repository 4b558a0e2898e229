import type { Wake } from '../../../diagnose/judge/causes/alerts/index.ts';
import type { Database } from '../sqlite/index.ts';
import { type Change, change, type Json, prune } from './change.ts';

/** Times are in ms since 1970, and null as long as it has not happened. */
export interface Incident {
  id: string;
  /** The key of the finding or alert. If it comes again, the new incident has the same key. */
  key: string;
  rule: string | null;
  cause: string | null;
  severity: 'critical' | 'warning' | 'info';
  wake: Wake;
  subject: string;
  group: string | null;
  host: string | null;
  headline: string;
  opened: number;
  worse: number | null;
  resolved: number | null;
  acknowledged: number | null;
  details: Json;
}

const limit = 10_000;

export function saveIncident(incident: Incident): Change[] {
  const { id, key, rule, cause, severity, wake, subject, group, host, headline } = incident;
  const { opened, worse, resolved, acknowledged, details } = incident;
  const write = change(
    'INSERT OR REPLACE INTO incidents VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)',
    ...[id, key, rule, cause, severity, wake, subject, group, host, headline],
    ...[opened, worse, resolved, acknowledged, JSON.stringify(details)],
  );
  return [write, prune('incidents', 'resolved', resolved ?? opened, limit)];
}

export interface IncidentQuery {
  /** Only those that are not resolved. */
  isOpen?: boolean;
  id?: string;
  /** Only those that were open at this time or later. */
  since?: number;
  limit?: number;
}

/** The newest first. */
export function incidents(database: Database, query: IncidentQuery = {}): Incident[] {
  const rows = database.all<Omit<Incident, 'details'> & { details: string }>(
    `SELECT id, key, rule, cause, severity, wake, subject, grp AS "group", host, headline, opened, worse, resolved,
        acknowledged, details FROM incidents
      WHERE (? OR resolved IS NULL) AND (? IS NULL OR id = ?) AND (resolved IS NULL OR resolved >= ?)
      ORDER BY opened DESC, id LIMIT ?`,
    ...[query.isOpen === true ? 0 : 1, query.id ?? null, query.id ?? null, query.since ?? 0, query.limit ?? limit],
  );
  return rows.map((row) => ({ ...row, details: JSON.parse(row.details) }));
}
