// An error that the app gets over each time, and that comes back at an even interval.
import { duration } from '../../../../common/time/duration.ts';
import type { AppLogEvent, AppLogFact } from '../../../../facts/index.ts';
import { dueIntervals } from '../../../../redis/errors/read/interval.ts';
import type { ErrorRow } from '../../../../redis/errors/row.ts';
import { errorRow } from '../../../../redis/errors/table/index.ts';
import type { CauseFinding, ProjectView } from '../define.ts';
import { fix } from '../fixes/index.ts';
import type { LoggedError } from './error-kinds.ts';
import { eventPlaces, eventText, isGiven, isOld, logOf } from './health-checks.ts';
import { sentences } from './logged-words.ts';

function whoCloses(everyMs: number, { targets }: ProjectView): string {
  const seconds = targets.flatMap(({ entries }) => entries).map((at) => at.configNumber('timeout') ?? 0);
  // Redis looks for idle clients once a second, and a client takes a moment to connect again.
  const own = seconds.find((each) => each > 0 && Math.abs(everyMs - each * 1000) <= Math.max(3000, everyMs / 10));
  return own === undefined
    ? 'That fits a limit for idle connections, at Redis or at a proxy in between.'
    : `Redis closes connections that are idle for ${own} s (\`timeout\`).`;
}

const keepAlive = (everyMs: number) =>
  fix(
    `Send a PING more often than every ${duration(everyMs)}: \`pingInterval\` in node-redis, or a timer in ` +
      'ioredis. In redis-py, set `health_check_interval`',
  );

function findingOf(event: AppLogEvent, row: ErrorRow, log: AppLogFact, project: ProjectView): CauseFinding {
  const { everyMs = 0 } = event;
  const isLost = row.kind === 'connection-lost';
  return {
    which: [row.id, 'repeated'],
    basis: 'seen',
    severity: 'warning',
    summary: sentences(
      `The log has ${eventText(log, event)}.`,
      'Your app connects again each time.',
      isLost && whoCloses(everyMs, project),
    ),
    quote: event.text,
    evidence: 'appLog',
    where: eventPlaces(log, event),
    explainsNothing: true,
    remedies: isLost
      ? keepAlive(everyMs)
      : fix(`Look for what happens every ${duration(everyMs)}, such as a job, a save or a restart`),
  };
}

/** A client that retries a failed connection does so sooner. No limit for idle connections is this short. */
const leastIdleMs = 25_000;

/** Many clients don't log that they have connected again. */
export function closedWhenIdle({ row, event }: LoggedError, project: ProjectView): Partial<CauseFinding> | null {
  const { everyMs = 0 } = event;
  if (row.kind !== 'connection-lost' || everyMs < leastIdleMs) return null;
  return {
    summary: sentences(`${row.title}, every ${duration(everyMs)}.`, whoCloses(everyMs, project)),
    likely: [
      'The connection is idle for that long, and Redis or a proxy closes it.',
      'Something restarts Redis or the proxy at that interval.',
      'Your app connects only that often, and never gets in: it may need TLS (rediss://).',
    ],
    remedies: keepAlive(everyMs),
  };
}

/** Empty unless the error comes at an even interval. */
export const intervalText = ({ everyMs }: AppLogEvent): string =>
  everyMs ? `It comes every ${duration(everyMs)}.` : '';

export function repeatedErrors(project: ProjectView): CauseFinding[] {
  const log = logOf(project);
  if (log === undefined) return [];
  const isDue = (event: AppLogEvent) =>
    isGiven(log) || !isOld(event, project.nowMs, dueIntervals * (event.everyMs ?? 0));
  const event = log.events.findLast((each) => each.comesBack && each.isRedis && isDue(each));
  const row = errorRow(event?.error ?? '');
  return event && row && row.origin !== 'server-log' ? [findingOf(event, row, log, project)] : [];
}
