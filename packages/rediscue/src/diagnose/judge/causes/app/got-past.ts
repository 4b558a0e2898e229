// What an app has done since it logged an error.
import { minuteMs } from '../../../../common/time/duration.ts';
import { dueIntervals } from '../../../../redis/errors/read/interval.ts';
import { saysNotConnectedYet } from '../../../../redis/errors/table/clients.ts';
import { errorRow } from '../../../../redis/errors/table/index.ts';
import type { EndpointView, ProjectView, TargetView } from '../define.ts';
import {
  type Client,
  clientsAt,
  clientsOf,
  clientsOfProxy,
  hasRun,
  isConnectedTo,
  isInUse,
  isLoggedIn,
} from './app-clients.ts';
import { ageOf, isOfConnection, isOfEarlierRun, mayPass, type ReadError, timeOf } from './error-kinds.ts';
import { stateOf } from './health-checks.ts';

/** A second client that still fails would have logged that again within this time. */
const retryMs = 10_000;

/** A server wasn't there. Other errors may come from the app's own limits, and hit any server. */
const missesServer = ({ row }: ReadError): boolean => /refused|not-found|unreach/.test(row.id);

function hasConnectedSince(error: ReadError, clients: readonly Client[], ageMs: number): boolean {
  // Redis counts whole seconds.
  if (clients.some(({ ageSeconds }) => ageSeconds * 1000 < ageMs + 1000)) return missesServer(error) || ageMs > retryMs;
  // The client of a group tries servers that are gone while it works with the others.
  const isGroup = error.targets.some(({ declared }) => declared?.kind === 'sentinel' || declared?.kind === 'cluster');
  // An older connection doesn't show that a new one works. Behind a NAT, their age isn't known.
  return ageMs > retryMs && (clients.length === 0 || (isGroup && (missesServer(error) || isOfWaiting(error))));
}

/** The app is connected to a proxy, and all connections through it are newer than the error. So its own is. */
function isNewBehindProxy(error: ReadError, ageMs: number): boolean {
  const entries = error.targets.flatMap((target) => target.entries);
  const isNew = (client: Client) => client.ageSeconds * 1000 < ageMs + 1000;
  const areNew = (clients: Client[]) => clients.length > 0 && clients.every(isNew);
  const wasGone = missesServer(error) || isOfWaiting(error);
  return wasGone && entries.length > 0 && entries.every((at) => areNew(clientsOfProxy(at)));
}

const isOfWaiting = ({ row }: ReadError): boolean => /connect-timeout|resolver-silent|\/lost/.test(row.id);

/** Its connection may be older than the error: a client is only ready after its login and its first INFO. */
function hasBecomeReady({ writer: app, event, targets }: ReadError, ageMs: number): boolean {
  if (app === undefined || !saysNotConnectedYet(event.text)) return false;
  // One that repeats may be of a second client, which still fails.
  if (event.count > 1 && ageMs <= Math.max(retryMs, dueIntervals * (event.everyMs ?? 0))) return false;
  const isLater = (client: Client) => isInUse(client) && client.idleSeconds * 1000 + 1000 < ageMs;
  // The error doesn't say which Redis it is about.
  const used = targets.filter((target) => clientsOf(app, [target]).length > 0);
  const hasServed = (at: EndpointView) => clientsAt(app, at).some((each) => isLater(each) && hasRun(each, at));
  return used.length > 0 && used.every(({ endpoints }) => endpoints.some(hasServed));
}

/** Without a login, its command would have led to a new error. */
const hasLoggedInSince = (client: Client, ageMs: number): boolean =>
  client.ageSeconds * 1000 < ageMs + 1000 &&
  ((client.ageSeconds * 1000 + 1000 < ageMs && isLoggedIn(client)) ||
    (client.idleSeconds * 1000 + 1000 < ageMs && !/^(?:NULL|auth|hello|info|client)/.test(client.command)));

/** States of a server that stop every client, so the check from here would get them too. */
const ofAllClients = /^(?:read-only|loading|misconf|out-of-memory|cluster-down|max-clients)$/;

/** Its connections show that the app has since got past the stage at which it failed. */
export function hasGotPast(error: ReadError, project: ProjectView): boolean {
  const { writer: app, row, event, targets, isOtherAddress } = error;
  const ageMs = ageOf(error, project);
  if (app === undefined || isOtherAddress || !(ageMs >= 0)) return false;
  if (targets.some((target) => stateOf(target) !== 'healthy') || !isConnectedTo(app, targets)) return false;
  const clients = clientsOf(app, targets);
  if (row.class === 'login') return clients.some((each) => hasLoggedInSince(each, ageMs));
  if (app.state === 'running' && isOfEarlierRun(error)) return mayPass(row);
  if (isOfConnection(row) && isNewBehindProxy(error, ageMs)) return true;
  if (isOfConnection(row)) return hasConnectedSince(error, clients, ageMs) || hasBecomeReady(error, ageMs);
  return ofAllClients.test(event.kind) && ageMs > Math.max(minuteMs, dueIntervals * (event.everyMs ?? 0));
}

/** An app follows a cluster or a Sentinel to other servers, but not a plain server to its primary or its replicas. */
const serversOfApp = ({ entries, endpoints }: TargetView): readonly EndpointView[] =>
  entries.every((at) => at.info('cluster_enabled') === '0') ? entries : endpoints;

/** From another folder, the checked servers aren't the app's. */
export const hasOneServer = ({ writer }: ReadError, { targets }: ProjectView): boolean =>
  writer?.isOfProject === false
    ? writer.uses.filter(({ seenBy }) => seenBy === 'variable' || seenBy === 'setting').length <= 1
    : targets.flatMap(serversOfApp).length === 1;

/** Even a refusal shows that the app reaches its only Redis again. But one that loads may fail at each start. */
export const gotReplySince = (error: ReadError, project: ProjectView): boolean =>
  isOfConnection(error.row) &&
  !error.isOtherAddress &&
  hasOneServer(error, project) &&
  error.log.events.some(
    ({ error: id, kind, at }) =>
      kind !== 'loading' && errorRow(id ?? '')?.origin === 'reply' && Date.parse(at ?? '') > timeOf(error),
  );
