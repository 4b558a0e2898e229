import { basename, resolve } from 'node:path';
import { addressText } from '../../../common/address.ts';
import { dayMs, minuteMs } from '../../../common/duration.ts';
import { isRoot } from '../../../common/os/root.ts';
import { isSystemError } from '../../../common/system-error.ts';
import type { AppLogEvent, RecentLog } from '../../../facts/app.ts';
import type { Unit } from '../../../facts/unit.ts';
import { errorRow } from '../../../redis/errors/table/index.ts';
import { passwordsOf } from '../../../redis/target/passwords-of.ts';
import type { Target } from '../../../redis/target/types.ts';
import type { ProbeContext } from '../context.ts';
import { socketOfService } from '../host/socket-fact.ts';
import { type JournalEntry, readJournal, sinceStart } from '../systemd/journal.ts';
import { hasSystemd, showUnits } from '../systemd/units.ts';
import { failedService } from './failed-service.ts';
import { changedMs, lastEditMs } from './last-edit.ts';
import { lastEntryOf, readAppLog } from './log/index.ts';
import { tailOf } from './log/tail.ts';
import { logsIn } from './usual-logs.ts';

const recentMs = 10 * minuteMs;
export const maxUnits = 6;
/** The newest file is often a log of requests. */
const maxFiles = 3;
const maxLines = 300;
const notOfApp = /(?:^|[-_.])(?:test(?:s|ing)?|r?spec|pytest|phpunit|cucumber|e2e|redis|valkey|sentinel)\d*[-_.]/i;

export interface Search {
  project: string;
  /** Earlier errors are left out. */
  sinceMs: number;
  secrets: readonly string[];
  redisAddresses: readonly string[];
}

/** Records the recent errors of Redis in the journals of the project's services, or else in its log files. */
export async function probeFoundLogs(targets: readonly Target[], context: ProbeContext): Promise<void> {
  const { project } = context.options;
  const tick = context.clock.tick();
  const edits = targets
    .flatMap(({ fact }) => fact.sources)
    .flatMap((source) => [source, source.urlVariable, ...(source.parts ?? [])])
    .flatMap((each) => (each?.place ? changedMs(resolve(project, each.place.file)) : []));
  const search: Search = {
    project,
    sinceMs: Math.max(Date.now() - recentMs, ...edits),
    secrets: passwordsOf(targets),
    redisAddresses: targets.flatMap(({ fact }) => fact.addresses.map(addressText)),
  };
  const units = await startedUnits(project, context.signal);
  const read = await Promise.all(
    units.map(async (unit) => ({ unit, entries: await readJournal(unit, context.signal) })),
  );
  const journals = read.flatMap(({ unit, entries }) =>
    errorsOfUnit(unit, sinceStart(entries ?? [], startMs(unit)), search),
  );
  const closed = read.filter(({ entries }) => entries === null);
  for (const { unit } of closed) context.skip(`the journal of ${unit.name}`, 'this user sees no entries in it');
  const hasClosedJournal = closed.length > 0 && !isRoot();
  const failedServices = read.flatMap(({ unit, entries }) => failedService(unit, entries, search) ?? []);
  const sinceMs = Math.max(search.sinceMs, ...units.map((unit) => startMs(unit) + (hasFailed(unit) ? 0 : 1000)));
  const logs = journals.length > 0 ? journals : await errorsInFiles({ ...search, sinceMs });
  if (logs.length + failedServices.length === 0 && !hasClosedJournal) return;
  const fact = { logs, failedServices, editedMs: lastEditMs(project), ...(hasClosedJournal && { hasClosedJournal }) };
  context.record('foundLogs', 'this machine', null, fact, tick);
}

export const startMs = ({ startedAt }: Unit): number => Date.parse(startedAt ?? '');
const hasFailed = ({ state }: Unit): boolean => state === 'failed' || state === 'waiting';

async function startedUnits(project: string, signal: AbortSignal): Promise<Unit[]> {
  const found = hasSystemd() ? (await import('../systemd/app-units.ts')).unitsOf(project) : [];
  const names = found.map(({ name }) => name);
  const units = names.length === 0 ? null : await showUnits(names, false, signal);
  // A service in a folder below may be another app, with its own Redis. It only counts while it is down.
  const counts = (unit: Unit) => hasFailed(unit) || !found.some(({ name, isBelow }) => isBelow && name === unit.name);
  return (units ?? [])
    .filter(counts)
    .filter(({ startedAt, state }) => startedAt !== null && state !== 'stopped')
    .slice(0, maxUnits);
}

export function errorsOfUnit(unit: Unit, entries: readonly JournalEntry[], search: Search): RecentLog[] {
  return errorsInJournal(unit.name, entries, search).map((found) => {
    const path = found.log.events.findLast(({ error }) => error === 'connection/socket-denied')?.address;
    const socket = path?.startsWith('/') ? socketOfService(path, unit) : undefined;
    return { ...found, unit: { name: unit.name, hasFailed: hasFailed(unit) }, ...(socket && { socket }) };
  });
}

export function errorsInJournal(name: string, entries: readonly JournalEntry[], search: Search): RecentLog[] {
  const file = `the journal of ${name}`;
  const lines = entries
    .slice(-maxLines)
    .flatMap(({ text, atMs }) => text.split(/\r\n?|\n/).map((line) => ({ line, atMs })));
  const text = lines.map(({ line }) => line).join('\n');
  const times = lines.map(({ atMs }) => new Date(atMs).toISOString());
  const log = readAppLog(file, { text, times, skippedBytes: 0, skippedLines: null }, search);
  const untilMs = lines.at(-1)?.atMs ?? 0;
  return withRecentErrors({ log, untilMs }, search);
}

export async function errorsInFiles(search: Search): Promise<RecentLog[]> {
  const files = [...logsIn(search.project)]
    // A log at the top of a project is often saved output, from anywhere.
    .filter(
      ([file, { mtimeMs }]) => mtimeMs > search.sinceMs && file !== basename(file) && !notOfApp.test(basename(file)),
    )
    .toSorted(([, a], [, b]) => b.mtimeMs - a.mtimeMs)
    .slice(0, maxFiles);
  return (await Promise.all(files.map(([file, { mtimeMs }]) => errorsInFile(file, mtimeMs, search)))).flat();
}

async function errorsInFile(file: string, untilMs: number, search: Search): Promise<RecentLog[]> {
  const tail = await tailOf(resolve(search.project, file)).catch((error: unknown) => {
    if (!isSystemError(error)) throw error;
  });
  if (!tail) return [];
  const lines = tail.text.split('\n');
  const text = lines.slice(-maxLines).join('\n');
  const skippedLines = tail.skippedLines === null ? null : tail.skippedLines + Math.max(0, lines.length - maxLines);
  const log = readAppLog(file, { ...tail, text, skippedLines }, search);
  const lastEntry = (skippedLines ?? 0) + lastEntryOf(text) + 1;
  // Entries often have no time, or no zone. The file dates its last one, unless it is a copy of an old log.
  const dated = (event: AppLogEvent): AppLogEvent =>
    (event.lastLine ?? 0) >= lastEntry && (event.at === null || untilMs - Date.parse(event.at) < dayMs)
      ? { ...event, at: new Date(untilMs).toISOString() }
      : event;
  return withRecentErrors({ log: { ...log, events: log.events.map(dated) }, untilMs }, search);
}

function withRecentErrors(found: RecentLog, { sinceMs, project }: Search): RecentLog[] {
  // A time in the future is from another zone.
  const isRecent = (atMs: number) => atMs > sinceMs && atMs <= Date.now();
  const events = found.log.events.filter(
    ({ isRedis, isOver, at, error }) =>
      isRedis && !isOver && isRecent(Date.parse(at ?? '')) && errorRow(error ?? '')?.origin !== 'server-log',
  );
  for (const { source } of events)
    if (source?.file.startsWith(`${project}/`)) source.file = source.file.slice(project.length + 1);
  return events.length === 0 ? [] : [{ ...found, log: { ...found.log, events } }];
}
