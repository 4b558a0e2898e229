import type { Database } from '../sqlite/index.ts';
import { type Change, change, type Json, prune } from './change.ts';

type EventKind =
  | 'failover'
  | 'restart'
  | 'keys-lost'
  | 'replica-left'
  | 'deployment'
  | 'deployment-unreadable'
  | 'change'
  | 'note'
  | 'settings-changed'
  | 'users-changed'
  | 'application-changed'
  | 'agent-started'
  | 'agent-stopped'
  | 'agent-paused'
  | 'clock-jumped'
  | 'container-started'
  | 'container-exited'
  | 'container-restarted'
  | 'container-paused'
  | 'container-unpaused'
  | 'container-unhealthy'
  | 'container-healthy'
  | 'paused'
  | 'resumed'
  | 'runs-paused'
  | 'runs-resumed'
  | 'run'
  | 'notified'
  | 'store-damaged';

/** A line of the timeline: what happened, and explains what the charts show. */
export interface TimelineEvent {
  at: number;
  kind: EventKind;
  /** Its subject, if it is about something that is watched. */
  group?: string;
  host?: string;
  instance?: string;
  details?: Json;
}

const limit = 50_000;

export const addEvent = ({ at, kind, group, host, instance, details }: TimelineEvent): Change[] => [
  change(
    'INSERT INTO events (at, kind, grp, host, instance, details) VALUES (?, ?, ?, ?, ?, ?)',
    ...[at, kind, group ?? null, host ?? null, instance ?? null, JSON.stringify(details ?? null)],
  ),
  prune('events', 'at', at, limit),
];

/** More became known of something that is in the timeline already. */
export const replaceEvent = ({ at, kind, details }: TimelineEvent, after: TimelineEvent): Change[] => [
  change(
    'DELETE FROM events WHERE at = ? AND kind = ? AND details = ?',
    ...[at, kind, JSON.stringify(details ?? null)],
  ),
  ...addEvent(after),
];

export interface EventQuery {
  from?: number;
  to?: number;
  group?: string;
  kind?: EventKind;
  limit?: number;
}

/** The newest first. */
export function events(database: Database, query: EventQuery = {}): TimelineEvent[] {
  const rows = database.all<{ at: number; kind: EventKind; details: string } & Record<string, string | null>>(
    `SELECT at, kind, grp AS "group", host, instance, details FROM events
      WHERE at BETWEEN ? AND ? AND (? IS NULL OR grp = ?) AND (? IS NULL OR kind = ?)
      ORDER BY at DESC, id DESC LIMIT ?`,
    ...[query.from ?? 0, query.to ?? Number.MAX_SAFE_INTEGER, query.group ?? null, query.group ?? null],
    ...[query.kind ?? null, query.kind ?? null],
    query.limit ?? limit,
  );
  return rows.map(({ at, kind, details, ...about }) => ({
    at,
    kind,
    ...Object.fromEntries(Object.entries(about).filter(([, value]) => value !== null)),
    details: JSON.parse(details),
  }));
}
