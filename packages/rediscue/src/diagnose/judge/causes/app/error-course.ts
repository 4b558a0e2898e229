import { dayMs, minuteMs } from '../../../../common/duration.ts';
import { isOwnMachine } from '../../../../common/own-machine.ts';
import { recoveredMs, repeatedRestarts } from '../../../../facts/app-container-state.ts';
import { isAbove } from '../../../../facts/info.ts';
import type { SurveyedApp } from '../../../../facts/surveyed-app.ts';
import { quietIntervals } from '../../../../redis/errors/read/relapse.ts';
import { errorRow } from '../../../../redis/errors/table/index.ts';
import { hostAndPort } from '../../../../redis/errors/used-address.ts';
import { placeOf } from '../declared/places.ts';
import type { EndpointView, ProjectView, TargetView } from '../define.ts';
import { clientsOf, isConnectedTo, isLoggedIn } from './app-clients.ts';
import { isOfConnection, mayPass, type ReadError } from './error-kinds.ts';
import { reportsRedisWorks, stateOf } from './health-checks.ts';
import { isRefusalOver } from './past-refusal.ts';
import { hasRestartedSince, hasSavedSince, hasServerChanged } from './server-since.ts';
import { isStillDenied } from './service-errors.ts';

/**
 * Whether an error in a log that we found has stopped, for every runner. Few apps log that they work again, so most
 * errors are unconfirmed: `recent` if nothing has changed since, and otherwise `doubtful`.
 */
export type Course = 'ongoing' | 'over' | 'recent' | 'doubtful';

export function courseOf(error: ReadError, project: ProjectView): Course {
  const hasDied = diedOfIt(error, project);
  if (!hasDied && isRefusalOver(error) && !recurs(error, project)) return 'over';
  if (isDueAgain(error, project)) return hasDied || recurs(error, project) ? 'ongoing' : 'recent';
  // In a restart loop, only a new connection shows a repair. Other errors come after the app has connected.
  const mayBeBack = !hasDied || isOfConnection(error.row) || error.row.class === 'login';
  if ((!hasDied && isServerBack(error, project)) || (mayBeBack && hasGotPast(error, project))) return 'over';
  const { hasRecoveryLine, cameBackAfterMs } = error.event;
  const unconfirmed = hasRecoveryLine ? 'over' : 'doubtful';
  if (reportsRedisWorks(project)) return unconfirmed;
  if (hasDied || recurs(error, project)) return 'ongoing';
  // It is no longer due, so the line counts.
  if (hasRecoveryLine && cameBackAfterMs !== undefined) return 'over';
  return isRecent(error, project) && !hasChanged(error, project) ? 'recent' : unconfirmed;
}

/** The log says that it works again, and the server shows why it would stay so this time. */
export const hasRecovered = (error: ReadError, project: ProjectView): boolean =>
  error.event.hasRecoveryLine === true &&
  (isServerBack(error, project) || hasServerChanged(error)) &&
  !recurs(error, project);

/** NaN without a time. */
const timeOf = ({ event }: ReadError): number => Date.parse(event.at ?? '');

/** It came back although the app had connected, and nothing has changed since. So a connection shows no repair. */
function isDueAgain(error: ReadError, project: ProjectView): boolean {
  const { event, writer: app } = error;
  if (event.cameBackAfterMs === undefined) return false;
  // A restart by hand sets the count back.
  if (isOfEarlierRun(error) && app?.restarts === 0 && app.state === 'running') return false;
  // An engine waits twice as long before each restart.
  const sinceMs = Math.max(timeOf(error), (app?.restarts && Date.parse(app.startedAt ?? '')) || 0);
  return (
    project.nowMs - sinceMs <= quietIntervals * event.cameBackAfterMs &&
    !(isServerBack(error, project) || hasServerChanged(error) || isEditedSince(error, project)) &&
    !reportsRedisWorks(project)
  );
}

/** An app logs more while it shuts down. */
const dyingMs = 30_000;

const diedOfIt = (error: ReadError, { nowMs }: ProjectView): boolean =>
  error.writer?.state === 'crashed' &&
  !(nowMs - timeOf(error) > dayMs) &&
  !((error.found?.untilMs ?? 0) - timeOf(error) > dyingMs);

export function recurs(error: ReadError, { nowMs }: ProjectView): boolean {
  const { event, targets, found } = error;
  const refuses = (at: EndpointView) => isAbove(at.value('rates')?.errors?.codes.OOM, 0);
  return (
    timeOf(error) > nowMs ||
    (found !== undefined && isStillDenied(error, found)) ||
    (event.kind === 'out-of-memory' && targets.some(({ endpoints }) => endpoints.some(refuses)))
  );
}

/** A second client that still fails would have logged that again within this time. */
const retryMs = 10_000;

const isServerBack = (error: ReadError, project: ProjectView): boolean =>
  hasSavedSince(error) || gotReplySince(error, project) || (mayPass(error.row) && hasRestartedSince(error, project));

/** Its connections show that the app has since got past the stage at which it failed. */
function hasGotPast(error: ReadError, project: ProjectView): boolean {
  const { writer: app, row, targets, isOtherAddress } = error;
  const ageMs = project.nowMs - timeOf(error);
  if (app === undefined || isOtherAddress || !(ageMs >= 0)) return false;
  if (targets.some((target) => stateOf(target) !== 'healthy') || !isConnectedTo(app, targets)) return false;
  if (app.state === 'running' && isOfEarlierRun(error) && row.class !== 'login') return mayPass(row);
  // Redis counts whole seconds.
  const clients = clientsOf(app, targets);
  const newer = clients.filter(({ ageSeconds }) => ageSeconds * 1000 < ageMs + 1000);
  if (isOfConnection(row)) {
    if (newer.length > 0) return ageMs > retryMs || /refused|not-found|unreach/.test(row.id);
    // An older connection doesn't show that a new one works. Behind a NAT, their age isn't known.
    // After a failover, a client may still try the former primary while it already works with the new one.
    const isGroup = targets.some(({ declared }) => declared?.kind === 'sentinel' || declared?.kind === 'cluster');
    return ageMs > (clients.length > 0 && !isGroup ? quietMs.other : retryMs);
  }
  // Without a login, that command would have led to a new error.
  if (row.class === 'login')
    return newer.some(
      (each) =>
        (each.ageSeconds * 1000 + 1000 < ageMs && isLoggedIn(each)) ||
        (each.idleSeconds * 1000 + 1000 < ageMs && !/^(?:NULL|auth|hello|info|client)/.test(each.command)),
    );
  // The check from here has got past these too. Others may concern a command that the app rarely sends.
  const isChecked = /^(?:read-only|loading|misconf|out-of-memory|cluster-down|max-clients)$/.test(error.event.kind);
  return mayPass(row) && ageMs > (isChecked ? minuteMs : quietMs.other);
}

/** An app follows a cluster or a Sentinel to other servers, but not a plain server to its primary or its replicas. */
const serversOfApp = ({ entries, endpoints }: TargetView): readonly EndpointView[] =>
  entries.every((at) => at.info('cluster_enabled') === '0') ? entries : endpoints;

/** From another folder, the checked servers aren't the app's. */
const hasOneServer = ({ writer }: ReadError, { targets }: ProjectView): boolean =>
  writer?.isOfProject === false
    ? writer.uses.filter(({ seenBy }) => seenBy === 'variable').length <= 1
    : targets.flatMap(serversOfApp).length === 1;

/** Even a refusal shows that the app reaches its only Redis again. But one that loads may fail at each start. */
const gotReplySince = (error: ReadError, project: ProjectView): boolean =>
  isOfConnection(error.row) &&
  !error.isOtherAddress &&
  hasOneServer(error, project) &&
  error.log.events.some(
    ({ error: id, kind, at }) =>
      kind !== 'loading' && errorRow(id ?? '')?.origin === 'reply' && Date.parse(at ?? '') > timeOf(error),
  );

/** A client that can't connect logs it again and again. */
const quietMs = { connection: 30_000, other: 10 * minuteMs };

function isRecent(error: ReadError, { nowMs }: ProjectView): boolean {
  const { writer: app, row, address, targets, isOtherAddress, log } = error;
  const ageMs = nowMs - timeOf(error);
  // Another machine may be a second Redis of the application, and may be back.
  const isLasting = !mayPass(row) || (isOtherAddress && isOwnMachine(hostAndPort(address ?? '')?.host ?? ''));
  if (!isLasting) return ageMs <= quietMs[isOfConnection(row) ? 'connection' : 'other'];
  if (Number.isNaN(ageMs)) return log.from !== 'setting';
  // A client may give up after one such error.
  return ageMs <= (app && isConnectedTo(app, targets) ? quietMs.other : dayMs);
}

const isOfEarlierRun = (error: ReadError): boolean => timeOf(error) < Date.parse(error.writer?.startedAt ?? '') - 1000;

/** A restart after a crash changes nothing, and a client takes a while to give up. */
const mayCrashAgain = ({ restarts, startedAt }: SurveyedApp, { nowMs }: ProjectView): boolean =>
  restarts >= repeatedRestarts || (restarts > 0 && nowMs - Date.parse(startedAt ?? '') < recoveredMs);

/** An error and the lines that come with it are written within this time. */
const togetherMs = 2000;

const isEditedSince = (error: ReadError, { machine }: ProjectView): boolean =>
  timeOf(error) <= (machine.get('foundLogs')?.editedMs ?? 0) &&
  (error.writer?.readsFolder ?? error.found !== undefined);

/** The server or the app has changed since. The app may have given up, so that isn't proof. */
export function hasChanged(error: ReadError, project: ProjectView): boolean {
  const { writer: app, found, targets, row } = error;
  if (hasServerChanged(error) || isEditedSince(error, project)) return true;
  if (row.id === 'connection/socket-denied' && found?.unit) return !isStillDenied(error, found);
  if (app) return isOfEarlierRun(error) && (!mayCrashAgain(app, project) || isConnectedTo(app, targets) === true);
  // Nothing shows which run wrote to this file, or when a variable of the shell was changed.
  return (
    found !== undefined &&
    (found.untilMs - timeOf(error) > togetherMs || targets.some((target) => placeOf(target) === undefined))
  );
}
