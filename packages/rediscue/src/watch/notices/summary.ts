import type { Notice } from './notice.ts';
import { time } from './words.ts';

/** The events since the last summary, and those due before the next. Times are milliseconds since 1970. */
export interface Period {
  part: 'morning' | 'evening';
  at: number;
  from: number;
  /** The alerts that were sent in that time, or are still open. */
  alerts: readonly {
    headline: string;
    since: number;
    /** null: it is still open. */
    resolvedAt: number | null;
  }[];
  /** Planned work, during which no alerts were sent. */
  pauses: readonly { what: string; from: number; until: number; by: string; reason: string | null }[];
  backups: { made: number; verified: number; failed: number };
  /** Backups, drills and other runs with a time. */
  planned: readonly { what: string; at: number }[];
  /** The agent's page. */
  link: string | null;
}

/** One line if nothing happened. Otherwise, open alerts come first. */
export function summaryOf({ part, at, from, alerts, pauses, backups, planned, link }: Period): Notice {
  const open = alerts.filter(({ resolvedAt }) => resolvedAt === null).toSorted((a, b) => a.since - b.since);
  const isQuiet = alerts.length === 0 && backups.failed === 0;
  const span = part === 'morning' ? 'night' : 'day';
  const next = planned.toSorted((a, b) => a.at - b.at);
  const headline = isQuiet
    ? [`A quiet ${span}: no alerts.`, backupsText(backups), nextText(next)].filter((text) => text !== '').join(' ')
    : `The last ${span}: ${alertsText(alerts.length, open.length)}.`;
  const details = isQuiet
    ? pauses.map(pauseText)
    : [
        ...open.map((alert) => `Still open: ${alert.headline} Since ${time(alert.since)}.`),
        ...(backups.failed === 0 ? [] : [backupsText(backups)]),
        ...alerts.flatMap(({ headline: text, since, resolvedAt }) =>
          resolvedAt === null ? [] : [`Resolved: ${text} From ${time(since)} to ${time(resolvedAt)}.`],
        ),
        ...pauses.map(pauseText),
        ...(backups.failed === 0 ? [backupsText(backups)] : []),
        ...next.map((run) => `Planned: ${run.what}, ${time(run.at)}.`),
      ].filter((text) => text !== '');
  return {
    incident: `summary-${part}-${new Date(at).toISOString().slice(0, 10)}`,
    event: 'summary',
    severity: open.length > 0 || backups.failed > 0 ? 'warning' : 'info',
    wake: 'ticket',
    at,
    since: from,
    headline,
    symptom: null,
    subject: 'summary',
    group: null,
    cause: null,
    rule: null,
    value: null,
    limit: null,
    next: null,
    link,
    affected: [],
    details,
  };
}

const pauseText = ({ what, from, until, by, reason }: Period['pauses'][number]): string =>
  `Paused by ${by}: ${what}, from ${time(from)} to ${time(until)}${reason === null ? '.' : ` (${reason}).`}`;

const count = (number: number, thing: string): string => `${number} ${thing}${number === 1 ? '' : 's'}`;

function alertsText(all: number, open: number): string {
  if (all === 0) return 'no alerts';
  return `${count(all, 'alert')}, ${open === 0 ? 'all resolved' : `${open} still open`}`;
}

function backupsText({ made, verified, failed }: Period['backups']): string {
  if (made + verified + failed === 0) return '';
  return `${count(made, 'backup')} made, ${verified} verified${failed === 0 ? '' : `, ${failed} failed`}.`;
}

function nextText([first, ...more]: Period['planned']): string {
  if (first === undefined) return '';
  return `Next: ${first.what}, ${time(first.at)}${more.length === 0 ? '' : `, and ${count(more.length, 'more run')}`}.`;
}
