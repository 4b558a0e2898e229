import { isOwnMachine } from '../../../../common/network/own-machine.ts';
import { isAbove, serverStartMs } from '../../../../facts/servers/info.ts';
import { saysNoDnsAnswer } from '../../../../redis/errors/table/network.ts';
import { hostAndPort } from '../../../../redis/errors/used-address.ts';
import type { EndpointView, ProjectView } from '../define.ts';
import type { ReadError } from './error-kinds.ts';
import { stateOf } from './health-checks.ts';
import { canSave } from './past-refusal.ts';

// What has happened at the server since an app logged an error.

/** None while a target fails, or if the error is about another address. */
const working = ({ targets, isOtherAddress }: ReadError): ReadError['targets'] =>
  isOtherAddress || targets.some((target) => stateOf(target) !== 'healthy') ? [] : targets;

const areAll = (servers: readonly EndpointView[], holds: (at: EndpointView) => unknown): boolean =>
  servers.length > 0 && servers.every(holds);

/** The second in which the server of a working target started, in ms since 1970. */
const serverStarts = (error: ReadError): number[] =>
  working(error).flatMap(({ entries }) => entries.flatMap((at) => serverStartMs({ get: at.info }, at.nowMs) ?? []));

/** Resolvers try twice for five seconds, and clients wait about as long for a connection. */
const givesUpMs = 11_000;

/** Errors that an app can still get this long after its server has started. */
const lateMs: Readonly<Record<string, number>> = {
  // The server doesn't listen yet.
  'connection/refused': 1000,
  // Linux looks for a machine for three seconds before it fails the connection.
  'connection/unreachable': 3000,
  'connection/resolver-silent': givesUpMs,
  'connection/connect-timeout': givesUpMs,
};

/** A stopped container has no name. The lookup may have begun before the server's start, if the app ran by then. */
function isLateLookup({ row, event, writer }: ReadError, startMs: number): boolean {
  const ranBefore = [event.firstAt, writer?.startedAt].some((at) => Date.parse(at ?? '') < startMs);
  return row.id === 'connection/name-not-found' && saysNoDnsAnswer(event.text) && ranBefore;
}

export function hasRestartedSince(error: ReadError, { nowMs }: ProjectView): boolean {
  const lastMs = error.event.at === null ? nowMs : Date.parse(error.event.at);
  const lateAfter = (startMs: number) => (isLateLookup(error, startMs) ? givesUpMs : (lateMs[error.row.id] ?? 0));
  // Redis counts whole seconds.
  return serverStarts(error).some((startMs) => lastMs < startMs + 1000 + lateAfter(startMs));
}

/** MISCONF ends with the next good save. */
export function hasSavedSince(error: ReadError): boolean {
  const { kind, at: logged } = error.event;
  const hasSaved = (at: EndpointView) =>
    canSave(at) &&
    // Redis counts whole seconds, and an app logs a little after the reply.
    isAbove(at.infoNumber('rdb_last_save_time'), Date.parse(logged ?? '') / 1000 - 2);
  return (
    kind === 'misconf' &&
    areAll(
      working(error).flatMap(({ endpoints }) => endpoints),
      hasSaved,
    )
  );
}

/** The usual cause of the error is gone, or the server's settings are newer than it. */
export function hasServerChanged(error: ReadError): boolean {
  const { event, row } = error;
  const entries = working(error).flatMap((target) => target.entries);
  const lastMs = Date.parse(event.at ?? '');
  if (row.origin !== 'client' && entries.some((at) => Date.parse(at.get('configFile')?.modifiedAt ?? '') > lastMs))
    return true;
  if (row.class === 'login' && serverStarts(error).some((startMs) => lastMs < startMs - 1000 + overlapMs(error)))
    return true;
  const all = working(error).flatMap(({ endpoints }) => endpoints);
  switch (event.kind) {
    case 'no-password-configured':
      return areAll(entries, (at) => at.get('auth')?.openWithoutLogin === false);
    case 'no-auth':
      return areAll(entries, (at) => at.get('auth')?.openWithoutLogin);
    case 'loading':
      return areAll(all, (at) => at.info('loading') === '0');
    case 'out-of-memory':
      return areAll(all, hasRoom);
    case 'refused':
      return entries.some((at) => isBoundTo(at, error.address));
    default:
      return false;
  }
}

/** In a rolling update, the old pod answers until the new one is ready. The new one counts its own refusals. */
function overlapMs({ log, row, targets }: ReadError): number {
  const hasRefusedNone = (at: EndpointView) =>
    at.info('total_error_replies') !== undefined && at.info('errorstat_WRONGPASS') === undefined;
  const isOfOldPod =
    log.pod && row.id === 'reply/wrongpass' && targets.every(({ endpoints }) => endpoints.every(hasRefusedNone));
  return isOfOldPod ? 120_000 : 0;
}

const hasFreeMemory = (at: EndpointView): boolean =>
  at.infoNumber('maxmemory') === 0 ||
  isAbove(at.infoNumber('maxmemory'), (at.infoNumber('used_memory') ?? Number.NaN) * 1.25);

/** It has room now, or may make it. */
const hasRoom = (at: EndpointView): boolean =>
  hasFreeMemory(at) || at.info('maxmemory_policy')?.startsWith('allkeys-') === true;

/** What to say in place of an error's own words, if the state of the server that they describe is over. */
export function pastState(error: ReadError): string | null {
  if (hasSavedSince(error)) return "Redis refused a write because it couldn't save. It has saved since.";
  const servers = working(error).flatMap(({ endpoints }) => endpoints);
  if (error.event.kind !== 'out-of-memory' || !areAll(servers, hasRoom)) return null;
  const now = servers.every(hasFreeMemory) ? 'It has room now' : 'It can evict keys now';
  return `Redis refused a write because its memory was full. ${now}.`;
}

/** `bind` changes without a restart. */
function isBoundTo(at: EndpointView, address: string | null): boolean {
  const host = hostAndPort(address ?? '')?.host;
  return (
    host !== undefined &&
    !isOwnMachine(host) &&
    (at.get('listeners')?.onPort ?? []).some((each) => each.address === host)
  );
}

/** A file that is copied or saved is written in less time than this. */
const atOnceMs = 250;

/** The server started while the log was written, and the log goes on without the refusal: it shows a recovery. */
export function cameWhileWritten(error: ReadError): boolean {
  const { event, address, log } = error;
  const { written, lastEntry = 0 } = log;
  if (event.kind !== 'refused' || address === null || written === undefined) return false;
  if (lastEntry <= (event.lastLine ?? lastEntry) || written.untilMs - written.fromMs < atOnceMs) return false;
  return serverStarts(error).some((startMs) => written.fromMs < startMs + 1000 && startMs <= written.untilMs);
}
