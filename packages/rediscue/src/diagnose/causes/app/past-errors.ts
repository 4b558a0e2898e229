import { isOwnMachine } from '../../../common/own-machine.ts';
import type { RecentLog } from '../../../facts/app.ts';
import type { AppLogFact } from '../../../facts/index.ts';
import { isAbove, serverStartMs } from '../../../facts/info.ts';
import { errorRow } from '../../../redis/errors/table/index.ts';
import { hostAndPort } from '../../../redis/errors/used-address.ts';
import { placeOf } from '../declared/places.ts';
import type { EndpointView, ProjectView, TargetView } from '../define.ts';
import { isConnected } from '../live/index.ts';
import { isOfConnection, type LoggedError, mayPass } from './error-kinds.ts';
import { isOld, mayBeOver, reportsRedisWorks, stateOf } from './health-checks.ts';

/** An error and the lines that come with it are written within this time. */
const togetherMs = 2000;

/** Few apps log that they work again, and many repairs need no restart. So being recent isn't enough. */
export function stillHolds(error: Unjudged, { unit, untilMs }: RecentLog, { nowMs, machine }: ProjectView): boolean {
  const { event, row, targets, isOtherAddress } = error;
  const atMs = Date.parse(event.at ?? '');
  const isLast = untilMs - atMs <= togetherMs;
  if (atMs > nowMs) return true;
  if (atMs <= (machine.get('foundLogs')?.editedMs ?? 0)) return false;
  if (unit?.hasFailed) return isLast;
  // A file also has earlier runs, and nothing shows when a variable of the shell was changed.
  if (!unit && (!isLast || targets.some((target) => placeOf(target) === undefined))) return false;
  if (isOtherAddress) return nowMs - atMs <= quietMs.connection;
  if (row.origin === 'client') return !mayPass(row);
  const needsPassword = (at: EndpointView) => at.get('auth')?.openWithoutLogin === false;
  return row.kind === 'no-auth' && targets.some(({ entries }) => entries.some(needsPassword));
}

export const hasStopped = (log: AppLogFact): boolean =>
  log.from === 'failing-pod' || (log.container !== undefined && !mayBeOver(log) && !log.container.exitedCleanly);

/** A client that can't connect logs it again and again. */
const quietMs = { connection: 30_000, other: 600_000 };

type Unjudged = Omit<LoggedError, 'severity' | 'doubt'>;

/** A pod that is connected again has recovered from an error once it hasn't logged it for this long. */
const connectedQuietMs = { connection: 10_000, other: 60_000 };

/** Few apps log that Redis is back, but the server lists their connections. */
export function isOverForPod({ log: { pod, from }, event, row, targets }: Unjudged, { nowMs }: ProjectView): boolean {
  if (!pod?.startedAt || event.at === null || targets.length === 0) return false;
  if (!targets.every((target) => stateOf(target) === 'healthy')) return false;
  const ageMs = nowMs - Date.parse(event.at);
  if (!targets.some((target) => isConnected(target, pod.addresses)))
    return from === 'pod' && mayPass(row) && ageMs > quietMs.other;
  const isOfEarlierRun = Date.parse(event.at) < Date.parse(pod.startedAt);
  if (isOfConnection(row)) return isOfEarlierRun || ageMs > connectedQuietMs.connection;
  // The check from here has got past these. Others may concern a command that the app rarely sends.
  const isChecked =
    row.class === 'login' || /^(?:read-only|loading|misconf|out-of-memory|cluster-down|max-clients)$/.test(event.kind);
  return ageMs > (isChecked ? connectedQuietMs.other : quietMs.other);
}

/** Whether an error in a log that we found still holds. */
export function isCurrent({ log, event, row, address, isOtherAddress }: Unjudged, project: ProjectView): boolean {
  if (reportsRedisWorks(project)) return false;
  // A file also has earlier runs, and a stopped container may be forgotten.
  if (!mayBeOver(log) && isOld(event, project.nowMs)) return false;
  if (hasStopped(log)) return true;
  const lastMs = event.at === null ? null : Date.parse(event.at);
  if (log.from === 'setting' && lastMs === null) return false;
  // A pod's log may go back for weeks.
  if (log.pod && lastMs !== null && project.nowMs - lastMs > quietMs.other) return false;
  // Another machine may be a second Redis of the application, and may be back.
  if (!mayPass(row) || (isOtherAddress && isOwnMachine(hostAndPort(address ?? '')?.host ?? ''))) return true;
  return lastMs !== null && project.nowMs - lastMs <= quietMs[isOfConnection(row) ? 'connection' : 'other'];
}

/** The second in which the server of a working target started, in ms since 1970. */
function serverStarts({ targets, isOtherAddress }: Unjudged): number[] {
  if (isOtherAddress || !targets.every((target) => stateOf(target) === 'healthy')) return [];
  return targets.flatMap(({ entries }) => entries).flatMap((at) => serverStartMs({ get: at.info }, at.nowMs) ?? []);
}

/** Errors that an app can still get this long after its server has started. */
const lateMs: Readonly<Record<string, number>> = {
  // The server doesn't listen yet.
  'connection/refused': 1000,
  // Linux looks for a machine for three seconds before it fails the connection.
  'connection/unreachable': 3000,
};

export function hasRestartedSince(error: Unjudged, { nowMs }: ProjectView): boolean {
  const lastMs = error.event.at === null ? nowMs : Date.parse(error.event.at);
  // Redis counts whole seconds.
  return serverStarts(error).some((startMs) => lastMs < startMs + 1000 + (lateMs[error.row.id] ?? 0));
}

/** MISCONF ends with the next good save. An app that has stopped still needs its reason. */
export function hasSavedSince({ log, event, targets }: Unjudged): boolean {
  if (event.kind !== 'misconf' || event.at === null || targets.length === 0 || hasStopped(log)) return false;
  const lastMs = Date.parse(event.at);
  const hasSaved = (at: EndpointView) =>
    at.info('rdb_last_bgsave_status') === 'ok' &&
    at.info('aof_last_write_status') !== 'err' &&
    // Redis counts whole seconds, and an app logs a little after the reply.
    isAbove(at.infoNumber('rdb_last_save_time'), lastMs / 1000 - 2);
  return targets.every((target) => stateOf(target) === 'healthy' && target.endpoints.every(hasSaved));
}

/** Its usual cause is gone, and it didn't happen again during the check. */
export function seemsFixed(error: Unjudged, { nowMs }: ProjectView): boolean {
  const { event, targets, log } = error;
  const refuses = (at: EndpointView) => isAbove(at.value('rates')?.errors?.codes.OOM, 0);
  const goesOn =
    (log.container !== undefined && Date.parse(event.at ?? '') > nowMs) ||
    (event.kind === 'out-of-memory' && targets.some(({ endpoints }) => endpoints.some(refuses)));
  const repairs = [hasPasswordNow, wasRefusedByEarlierServer, hasRoomNow, isBoundNow, hasLoadedNow];
  return !goesOn && repairs.some((isGone) => isGone(error));
}

/** Every server has loaded its data. That leaves a warning: the client may have given up. */
const hasLoadedNow = ({ log, event, targets }: Unjudged): boolean =>
  event.kind === 'loading' &&
  mayBeOver(log) &&
  targets.length > 0 &&
  targets.every(
    (target) => stateOf(target) === 'healthy' && target.endpoints.every((at) => at.info('loading') === '0'),
  );

/** A restart may have given the server the app's password. That leaves a warning: the client may have given up. */
const wasRefusedByEarlierServer = (error: Unjudged): boolean =>
  error.row.class === 'login' &&
  !hasStopped(error.log) &&
  serverStarts(error).some((startMs) => Date.parse(error.event.at ?? '') < startMs - 1000 + overlapMs(error));

/** In a rolling update, the old pod answers until the new one is ready. The new one counts its own refusals. */
function overlapMs({ log, row, targets }: Unjudged): number {
  const hasRefusedNone = (at: EndpointView) =>
    at.info('total_error_replies') !== undefined && at.info('errorstat_WRONGPASS') === undefined;
  const isOfOldPod =
    log.pod && row.id === 'reply/wrongpass' && targets.every(({ endpoints }) => endpoints.every(hasRefusedNone));
  return isOfOldPod ? 120_000 : 0;
}

/** The server had no password, and has the app's now. A client that has given up may still need a restart. */
const hasPasswordNow = ({ log, event, targets }: Unjudged): boolean =>
  event.kind === 'no-password-configured' &&
  mayBeOver(log) &&
  targets.length > 0 &&
  targets.every(
    (target) =>
      stateOf(target) === 'healthy' && target.entries.every((at) => at.get('auth')?.openWithoutLogin === false),
  );

/** An app follows a cluster or a Sentinel to other servers, but not a plain server to its primary or its replicas. */
const serversOfApp = ({ entries, endpoints }: TargetView): readonly EndpointView[] =>
  entries.every((at) => at.info('cluster_enabled') === '0') ? entries : endpoints;

/** Even a refusal shows that the app reaches its only Redis again. But one that loads may fail at each start. */
export const gotReplySince = ({ log, event, row, isOtherAddress }: Unjudged, { targets }: ProjectView): boolean =>
  isOfConnection(row) &&
  !isOtherAddress &&
  !hasStopped(log) &&
  targets.flatMap(serversOfApp).length === 1 &&
  log.events.some(
    ({ error, kind, at }) =>
      kind !== 'loading' &&
      errorRow(error ?? '')?.origin === 'reply' &&
      Date.parse(at ?? '') > Date.parse(event.at ?? ''),
  );

/** `bind` changes without a restart. That leaves a warning: a firewall may refuse the connection too. */
function isBoundNow({ log, event, address, targets }: Unjudged): boolean {
  const host = hostAndPort(address ?? '')?.host;
  if (event.kind !== 'refused' || host === undefined || isOwnMachine(host) || !mayBeOver(log)) return false;
  const listens = (at: EndpointView) => at.get('listeners')?.onPort.some((each) => each.address === host);
  return targets.some((target) => stateOf(target) === 'healthy' && target.entries.some(listens));
}

/** The server has room now, or may make it. That leaves a warning: a large write may still fail. */
function hasRoomNow({ log, event, targets }: Unjudged): boolean {
  if (event.kind !== 'out-of-memory' || targets.length === 0 || hasStopped(log)) return false;
  const hasRoom = (at: EndpointView) =>
    at.infoNumber('maxmemory') === 0 ||
    at.info('maxmemory_policy')?.startsWith('allkeys-') ||
    isAbove(at.infoNumber('maxmemory'), (at.infoNumber('used_memory') ?? Number.NaN) * 1.25);
  return targets.every((target) => stateOf(target) === 'healthy' && target.endpoints.every(hasRoom));
}

/** A file that is copied or saved is written in less time than this. */
const atOnceMs = 250;

/** The server started while the log was written, and the log goes on without the refusal: it shows a recovery. */
export function cameWhileWritten(error: Unjudged): boolean {
  const { event, address, log } = error;
  const { written, lastEntry = 0 } = log;
  if (event.kind !== 'refused' || address === null || written === undefined) return false;
  if (lastEntry <= (event.lastLine ?? lastEntry) || written.untilMs - written.fromMs < atOnceMs) return false;
  return serverStarts(error).some((startMs) => written.fromMs < startMs + 1000 && startMs <= written.untilMs);
}
