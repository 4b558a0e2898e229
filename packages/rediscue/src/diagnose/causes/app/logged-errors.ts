import { isIpAddress } from '../../../common/address.ts';
import { isOwnMachine, plainAddress } from '../../../common/own-machine.ts';
import type { AppLogEvent, AppLogFact } from '../../../facts/index.ts';
import { errorRow } from '../../../redis/errors/table/index.ts';
import { hostAndPort, usedAddress } from '../../../redis/errors/used-address.ts';
import { problemsOf } from '../declared/places.ts';
import type { EndpointView, ProjectView, Severity, TargetView } from '../define.ts';
import { isOfConnection, type LoggedError, mayPass, severityOf } from './error-kinds.ts';
import { isGiven, logOf, reportsRedisWorks, stateOf } from './health-checks.ts';
import {
  cameWhileWritten,
  gotReplySince,
  hasRestartedSince,
  hasSavedSince,
  hasStopped,
  isCurrent,
  isOverForPod,
  seemsFixed,
  stillHolds,
} from './past-errors.ts';
import { isOfCheckedServer, isStillDenied, withOwnSocket } from './service-errors.ts';
import { startedEarly } from './started-before-redis.ts';

const maxErrors = 3;
const ranks: readonly Severity[] = ['critical', 'error', 'warning', 'info'];

/** The errors that a report is about, the worst first. */
export function loggedErrors(project: ProjectView): LoggedError[] {
  const log = logOf(project);
  if (log === undefined) return foundErrors(project);
  const all = log.events.filter(({ isOver }) => !isOver).flatMap((event) => judged(event, log, project) ?? []);
  const ofRedis = all.filter((each) => isOfRedis(each, project));
  const meant = ofRedis.some(isFailure) ? ofRedis : [...all.filter((each) => isMeant(each, project)), ...ofRedis];
  return mostRelevant([...new Set(meant)]);
}

/** The errors in logs that nobody has named. They count only where the check from here finds no fault. */
function foundErrors(project: ProjectView): LoggedError[] {
  const { logs = [], isOfMachine } = project.machine.get('foundLogs') ?? {};
  const errors = logs.flatMap((found) =>
    found.log.events.flatMap((event): LoggedError | [] => {
      const read = judged(event, found.log, project);
      const error = read && withOwnSocket(read, project);
      if (error === null || hasRestartedSince(error, project)) return [];
      // app/started-before-redis has the fix that lasts.
      const early = error.targets.flatMap(({ entries }) => entries.flatMap(startedEarly));
      if (error.row.kind === 'loading' && early.includes(found.unit?.name ?? '')) return [];
      if (isOfMachine && !isOfCheckedServer(error, found)) return [];
      if (!error.isOtherAddress && error.targets.some((target) => stateOf(target) === 'failing')) return [];
      const holds = !reportsRedisWorks(project) && (isStillDenied(error, found) || stillHolds(error, found, project));
      const severity = holds ? severityOf(error.row, event, found.log) : 'warning';
      return { ...error, found, severity, doubt: holds ? null : 'not-recent' };
    }),
  );
  return mostRelevant(errors);
}

/** The worst first, without those that only repeat another. */
export function mostRelevant<T extends LoggedError>(errors: readonly T[]): T[] {
  const relevant = errors
    .toSorted(
      (a, b) =>
        ranks.indexOf(a.severity) - ranks.indexOf(b.severity) || (b.event.lastLine ?? 0) - (a.event.lastLine ?? 0),
    )
    .filter((each, _, others) => !others.some((other) => follows(each, other)));
  return relevant
    .filter((each, index) => relevant.findIndex((other) => isSame(each, other)) === index)
    .slice(0, maxErrors);
}

export const isFailure = ({ severity }: { severity: Severity }): boolean =>
  severity === 'critical' || severity === 'error';

function judged(event: AppLogEvent, log: AppLogFact, project: ProjectView): LoggedError | null {
  const row = errorRow(event.error ?? '');
  // A start that gave up has a cause of its own.
  if (row === undefined || row.kind === 'readiness-timeout') return null;
  const address = usedAddress(event);
  const own = project.targets.filter(
    ({ endpoints }) => address === null || endpoints.some((at) => hasAddress(at, address)),
  );
  // A client's default that the files predict is no setting, if a Redis that is set works.
  const isSet = (target: TargetView) => !isDefault(target) || stateOf(target) === 'healthy';
  const hasOther = project.targets.some(
    (each) => !isDefault(each) && (own.length === 0 || stateOf(each) === 'healthy'),
  );
  const isOtherAddress = address !== null && hasOther && !own.some(isSet);
  const looked = project.machine.get('loggedAddresses')?.addresses.find((each) => each.address === address);
  const error = { log, event, row, address, looked, targets: own, isOtherAddress };
  const severity = severityOf(row, event, log);
  if (isGiven(log)) {
    const isOver = cameWhileWritten(error);
    return { ...error, severity: isOver ? 'warning' : severity, doubt: isOver ? 'server-came-later' : null };
  }
  if (isOtherAddress && log.isBesideNamed) return null;
  if (isOverForPod(error, project) || hasSavedSince(error) || gotReplySince(error, project)) return null;
  if (own.length > 0 && own.every((target) => problemsOf(target, 'disabled').length > 0)) return null;
  // Nobody has asked about this log, so a warning in it is not worth a line, and nor is an outage that is over.
  if (severity === 'warning' || (mayPass(row) && !hasStopped(log) && hasRestartedSince(error, project))) return null;
  const isRecent = isCurrent(error, project) && !seemsFixed(error, project);
  return { ...error, severity: isRecent ? severity : 'warning', doubt: isRecent ? null : 'not-recent' };
}

export const isDefault = ({ declared }: TargetView): boolean => declared?.sources[0]?.implicit === 'address';

/** Whether an address of a log may be this server's. Clients often log the IP address of a name. */
export function hasAddress(at: EndpointView, address: string): boolean {
  const [logged, own] = [hostAndPort(address), hostAndPort(at.subject)];
  if (logged === null || own === null) return address === at.subject;
  if (logged.port !== null && logged.port !== own.port) return false;
  if (isOwnMachine(logged.host) && isOwnMachine(own.host)) return true;
  const host = plainAddress(logged.host);
  const resolved = (at.get('resolve')?.addresses ?? []).map((each) => plainAddress(each.address));
  if (host === plainAddress(own.host) || resolved.includes(host)) return true;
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
  if (!isFailure(other) || other.row.level === 'vague') return false;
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
