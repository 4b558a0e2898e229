import { isIpAddress } from '../../../../common/network/address.ts';
import { isOwnMachine, plainAddress } from '../../../../common/network/own-machine.ts';
import type { RecentLog } from '../../../../facts/apps/app.ts';
import type { SurveyedApp } from '../../../../facts/apps/surveyed-app.ts';
import type { AppLogEvent, AppLogFact } from '../../../../facts/index.ts';
import { isDefaultAddress } from '../../../../facts/targets/real-host.ts';
import { errorRow } from '../../../../redis/errors/table/index.ts';
import { hostAndPort, usedAddress } from '../../../../redis/errors/used-address.ts';
import { problemsOf } from '../declared/places.ts';
import type { EndpointView, ProjectView, Severity, TargetView } from '../define.ts';
import { isSocketOf } from '../network/closed-socket.ts';
import { isSerious } from '../traits.ts';
import { writerOf } from './apps.ts';
import { type Course, courseOf, hasChanged, hasEndedInGiven } from './error-course.ts';
import { isOfConnection, isOfGettingIn, type LoggedError, type ReadError, severityOf, timeOf } from './error-kinds.ts';
import { hasOneServer } from './got-past.ts';
import { isGiven, logOf, stateOf } from './health-checks.ts';
import { cameWhileWritten, hasRestartedSince } from './server-since.ts';
import { hasCounted, isOfCheckedServer, withOwnSocket } from './service-errors.ts';
import { startedEarly } from './started-before-redis.ts';

const maxErrors = 3;
const ranks: readonly Severity[] = ['critical', 'error', 'warning', 'info'];

/** The errors that a report is about, the worst first. */
export const loggedErrors = (project: ProjectView): LoggedError[] => mostRelevant(errorsOfAllLogs(project));

/** Several apps may have the same error. */
export function errorsOfAllLogs(project: ProjectView): LoggedError[] {
  const log = logOf(project);
  const all = log ? errorsOf(log, undefined, project) : [];
  const ofRedis = all.filter((each) => isOfRedis(each, project));
  const meant = ofRedis.some(isSerious) ? ofRedis : [...all.filter((each) => isMeant(each, project)), ...ofRedis];
  const found = (project.machine.get('foundLogs')?.logs ?? []).flatMap((each) => errorsOf(each.log, each, project));
  const own = [...new Set(meant)];
  return [
    ...own.map((each) => besideNewer(each, own)),
    ...found.filter((each) => isOfRedis(each, project) && needsFinding(each, project)),
  ];
}

/** Clients that fail together log it within this time. */
const togetherMs = 10_000;

/** It ended before the other began, and that one is no mere consequence of it. */
function isBefore(error: LoggedError, other: LoggedError): boolean {
  const { row, event } = other;
  const isOfItsOwn = row.origin === 'reply' || (row.origin === 'connection' && other.severity === 'critical');
  if (!isSerious(other) || !isOfItsOwn || row.level === 'vague' || isSame(error, other)) return false;
  const hasStartedBetween = (error.event.startLine ?? Number.NaN) < (event.line ?? 0);
  return hasStartedBetween || firstTimeOf(other) - timeOf(error) > togetherMs;
}

/** A given log may span several faults and repairs. The newest error leads, and keeps the exit code. */
const besideNewer = (error: LoggedError, all: readonly LoggedError[]): LoggedError =>
  isGiven(error.log) && isSerious(error) && isOfGettingIn(error.row) && all.some((other) => isBefore(error, other))
    ? { ...error, severity: 'warning', doubt: 'older' }
    : error;

function errorsOf(log: AppLogFact, found: RecentLog | undefined, project: ProjectView): LoggedError[] {
  const all = log.events.flatMap((event) => {
    const error = event.isOver && !event.deploy ? null : read(event, log, found, project);
    return (error && judged(error, project)) ?? [];
  });
  const withAddress = all.filter((each) => each.address !== null && isOfRedis(each, project));
  return all.flatMap((error) => {
    // The reason says what has failed, which may be a write and not the connection.
    const reasons = reasonsOf(error, project).map(({ event }) => event);
    if (all.some((each) => reasons.includes(each.event) && isSerious(each))) return [];
    const leads = error.address === null ? withAddress.filter((each) => follows(error, each)) : [];
    if (leads.length === 0) return error;
    // It is about the same server as the error that it follows, and says nothing of an address that we only guess.
    const targets = error.targets.filter((each) => !isGuessed(each) || leads.some((one) => one.targets.includes(each)));
    return targets.length === 0 && error.targets.length > 0 ? [] : { ...error, targets };
  });
}

const isGuessed = ({ declared, consumers }: TargetView): boolean => isDefaultAddress(declared, consumers);

/** Whether an error has stopped. */
export function hasStopped(event: AppLogEvent, log: AppLogFact, project: ProjectView): boolean {
  const error = read(event, log, undefined, project);
  return error !== null && (isGiven(log) ? hasEndedInGiven(error, project) : courseIn(error, project) === 'over');
}

/** An app logs a client's error and its own "can't connect" within this time. */
const atOnceMs = 250;

const firstTimeOf = ({ event }: ReadError): number => Date.parse(event.firstAt ?? event.at ?? '');

/** For a failed connection that gives no reason: the errors of the same server that were last logged with it. */
function reasonsOf(error: ReadError, project: ProjectView): ReadError[] {
  const { log, row, address, found, isOtherAddress } = error;
  if (row.origin !== 'connection' || row.level !== 'vague') return [];
  const isOfSameServer = (other: ReadError) =>
    isSameAddress(other.address, address) &&
    ((other.address !== null && address !== null) || (!isOtherAddress && hasOneServer(error, project)));
  const specific = log.events
    .flatMap((event) => (event.isRedis && read(event, log, found, project)) || [])
    .filter((each) => each.row.level === undefined && isOfSameServer(each));
  // One that began before all of them has a reason of its own.
  if (!specific.some((each) => firstTimeOf(each) <= firstTimeOf(error) + atOnceMs)) return [];
  return specific.filter((each) => Math.abs(timeOf(each) - timeOf(error)) <= atOnceMs);
}

/** It lasts as long as its reasons. */
const courseIn = (error: ReadError, project: ProjectView): Course =>
  courseOf(error, project, reasonsOf(error, project));

/** False if another finding has a better fix, or if nothing ties the log to this Redis. */
function needsFinding(error: LoggedError, project: ProjectView): boolean {
  const { found, row, targets, isOtherAddress } = error;
  const early = targets.flatMap(({ entries }) => entries.flatMap(startedEarly));
  // app/started-before-redis has the fix that lasts.
  if (row.kind === 'loading' && early.includes(found?.unit?.name ?? '')) return false;
  // After a repair, app/service-failed starts the unit again.
  const isRepaired = () => hasRestartedSince(error, project) || (row.kind !== 'loading' && hasChanged(error, project));
  if (found?.unit?.hasFailed && isRepaired()) return false;
  if (found === undefined || found.app !== undefined) return true;
  if (project.machine.get('foundLogs')?.isOfMachine && !isOfCheckedServer(error, found)) return false;
  const isFailing = targets.some((target) => stateOf(target) === 'failing');
  return !hasRestartedSince(error, project) && (isOtherAddress || !isFailing);
}

/** The worst first, without those that only repeat another. */
export function mostRelevant<T extends LoggedError>(errors: readonly T[]): T[] {
  const relevant = errors
    .toSorted(
      (a, b) =>
        ranks.indexOf(a.severity) - ranks.indexOf(b.severity) ||
        Number(a.found !== undefined) - Number(b.found !== undefined) ||
        timeOf(b) - timeOf(a) ||
        (b.event.lastLine ?? 0) - (a.event.lastLine ?? 0),
    )
    .filter((each, _, others) => !others.some((other) => follows(each, other)));
  return relevant
    .filter((each, index) => relevant.findIndex((other) => isSame(each, other)) === index)
    .slice(0, maxErrors);
}

function read(
  event: AppLogEvent,
  log: AppLogFact,
  found: RecentLog | undefined,
  project: ProjectView,
): ReadError | null {
  const row = errorRow(event.error ?? '');
  // A start that gave up has a cause of its own, until a deploy.
  if (row === undefined || (row.kind === 'readiness-timeout' && !event.deploy)) return null;
  const address = usedAddress(event);
  const own = project.targets.filter(
    ({ endpoints }) => address === null || endpoints.some((at) => hasAddress(at, address)),
  );
  // A client's default that the files predict is no setting, if a Redis that is set works.
  const isSet = (target: TargetView) => !isDefault(target) || stateOf(target) === 'healthy';
  const hasOther = project.targets.some(
    (each) => !isGuessed(each) && (own.length === 0 || stateOf(each) === 'healthy'),
  );
  const isOtherAddress = address !== null && hasOther && !own.some(isSet);
  const looked = project.machine.get('loggedAddresses')?.addresses.find((each) => each.address === address);
  const app = writerOf(log, found, project);
  const error = {
    log,
    event,
    row,
    address,
    looked,
    targets: own,
    isOtherAddress,
    writer: app,
    ...(found && { found }),
  };
  const tied = found ? withOwnSocket(error, project) : error;
  if (app?.isOfProject !== false) return tied;
  return { ...error, targets: tied.targets.filter((each) => isUsedBy(app, each, error)), isOtherAddress: false };
}

/** Seen from another folder, an app may use any Redis. Without its address, the server's counters show which. */
function isUsedBy({ uses, network }: SurveyedApp, target: TargetView, error: ReadError): boolean {
  if (network.length > 0) return false;
  if (uses.length === 0) return hasCounted(target, error);
  return uses.some(({ address }) => target.entries.some((at) => hasAddress(at, address) || isSocketOf(at, address)));
}

function judged(error: ReadError, project: ProjectView): LoggedError | null {
  const { log, row, event, targets, isOtherAddress } = error;
  const severity = severityOf(row, event, log);
  if (isGiven(log)) {
    if (hasEndedInGiven(error, project)) return null;
    if (event.deploy) return severity === 'warning' ? null : { ...error, severity: 'warning', doubt: 'deployed' };
    const isOver = cameWhileWritten(error);
    return { ...error, severity: isOver ? 'warning' : severity, doubt: isOver ? 'server-came-later' : null };
  }
  if (isOtherAddress && log.isBesideNamed) return null;
  if (targets.length > 0 && targets.every((target) => problemsOf(target, 'disabled').length > 0)) return null;
  const course = courseIn(error, project);
  // Nobody has asked about this log, so a warning in it is not worth a line.
  if (severity === 'warning' || course === 'over') return null;
  if (error.found?.isOfOther) return { ...error, severity: 'warning', doubt: null };
  if (course === 'doubtful') return { ...error, severity: 'warning', doubt: 'not-recent' };
  return { ...error, severity, doubt: null, ...(course === 'recent' && { isUnconfirmed: true }) };
}

export const isDefault = ({ declared }: TargetView): boolean => declared?.sources[0]?.implicit === 'address';

/** A compose service that is down loses all of its names, also its aliases and those that links give it. */
const isLostAlias = (at: EndpointView, ...names: string[]): boolean =>
  at.get('speak') === undefined &&
  at.target.project.programs.some(
    ({ format, reachedAs }) => format === 'compose' && names.every((name) => reachedAs.includes(name)),
  );

/** Whether an address of a log may be this server's. Clients often log the IP address of a name. */
export function hasAddress(at: EndpointView, address: string): boolean {
  const [logged, own] = [hostAndPort(address), hostAndPort(at.subject)];
  if (logged === null || own === null) return address === at.subject;
  if (logged.port !== null && logged.port !== own.port) return false;
  if (isOwnMachine(logged.host) && isOwnMachine(own.host)) return true;
  const host = plainAddress(logged.host);
  const resolved = (at.get('resolve')?.addresses ?? []).map((each) => plainAddress(each.address));
  if (host === plainAddress(own.host) || resolved.includes(host) || isLostAlias(at, host, own.host)) return true;
  return isIpAddress(host) && !isOwnMachine(host) && !isIpAddress(own.host) && !isOwnMachine(own.host);
}

/** Celery goes to RabbitMQ on localhost when its setting doesn't arrive. */
export function wentToDefaultBroker({ event, row, address, looked }: LoggedError, { targets }: ProjectView): boolean {
  const isAtDefault =
    event.dependency === 'rabbitmq' &&
    isOwnMachine(hostAndPort(address ?? '')?.host ?? '') &&
    looked?.lines?.length === 0;
  // A worker names the address. A process that sends a task doesn't.
  const isOfSender = address === null && row.id === 'queue/no-amqp-broker';
  return (
    (isAtDefault || isOfSender) &&
    targets.some(({ declared }) => declared?.sources.some(({ name }) => /broker/i.test(name ?? '')))
  );
}

function isOfRedis(error: LoggedError, project: ProjectView): boolean {
  const { event, row, address, looked, targets } = error;
  // Redis may hold only the results or the cache.
  if (row.id === 'queue/no-amqp-broker' && project.targets.length > 0) return wentToDefaultBroker(error, project);
  if (event.isRedis || wentToDefaultBroker(error, project)) return true;
  if (event.dependency !== null || address === null) return false;
  return targets.length > 0 || looked?.lines?.[0]?.namesRedis === true;
}

/** A few lines are pasted, not collected. */
const pastedLines = 30;

/** An error that doesn't say whose it is counts if it is what the person has given us. */
function isMeant({ log, event, row, address }: LoggedError, project: ProjectView): boolean {
  if (!isGiven(log) || event.isRedis || event.dependency !== null || row.origin === 'app') return false;
  // Nobody has picked the output of a watched app.
  if (project.machine.get('observed') !== undefined) return false;
  if (log.lines > pastedLines && log.lastEntry !== event.lastLine) return false;
  // Beside a known Redis, another address is another service's, unless its name suggests otherwise.
  return address === null || project.targets.length === 0 || /cache|\bkv\b/i.test(address);
}

/** One outage writes many errors: those that say less than another one are left out. */
function follows(error: LoggedError, other: LoggedError): boolean {
  if (!isSerious(other) || other.row.level === 'vague') return false;
  if (error.address !== null && other.address !== null && error.address !== other.address) return false;
  if (error.row.level === 'vague' || (error.row.id === 'client/exception' && other.row !== error.row)) return true;
  return error.row.kind === 'connection-lost' && other.row.kind !== 'connection-lost' && other.severity === 'critical';
}

const isSame = (a: LoggedError, b: LoggedError): boolean =>
  a.row === b.row
    ? isSameAddress(a.address, b.address)
    : a.address !== null && a.address === b.address && isOfConnection(a.row) && isOfConnection(b.row);

/** A client tries both addresses of localhost. */
function isSameAddress(a: string | null, b: string | null): boolean {
  const [one, other] = [hostAndPort(a ?? ''), hostAndPort(b ?? '')];
  if (a === b || a === null || b === null) return true;
  return (
    one !== null && other !== null && one.port === other.port && isOwnMachine(one.host) && isOwnMachine(other.host)
  );
}

/** Names that distinguish one error of a log from the others. */
export const namesOf = ({ row, address }: LoggedError): string[] => [row.id, ...(address === null ? [] : [address])];
