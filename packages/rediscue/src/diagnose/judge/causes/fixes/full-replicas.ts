import { riskOf } from '../../actions/risk.ts';
import { savesNothing } from '../declared/server.ts';
import type { Cause, EndpointView, TargetView } from '../define.ts';
import {
  appendOnlyOn,
  directive,
  isDown,
  isWatched,
  isWithoutCopy,
  keyCounts,
  lastEvent,
  roleOf,
} from '../live/index.ts';
import { checkedReplicasOf, waitingReplicas } from '../live/waiting-replicas.ts';
import { failedStart } from '../symptoms.ts';
import { allKeys } from './keep-data.ts';
import { isOfStack } from './own-stack.ts';
import { keepSettings } from './server.ts';
import { start } from './start.ts';
import { type Action, administer, declaredStart, fix, losingData, type Step } from './steps.ts';

const keysOf = (at: EndpointView): number => keyCounts(at)?.keys ?? 0;
const offsetOf = (at: EndpointView): number => at.infoNumber('slave_repl_offset') ?? -1;

/** The replica with the newest data, among those that wait for this primary and have any. */
export const fullReplicaOf = (primary: EndpointView): EndpointView | undefined =>
  checkedReplicasOf(primary)
    .filter((at) => keysOf(at) > 0)
    .toSorted((one, other) => offsetOf(other) - offsetOf(one))[0];

const clockMs = 2000;

/** Its append-only file is whole, but was damaged at the last start, or was changed after a replica lost its link. */
function wasCut(at: EndpointView): boolean {
  const parts = at.get('data')?.appendOnly?.parts ?? [];
  if (parts.some(({ state }) => state !== 'ok' && state !== 'not-checked')) return false;
  const ageMs = at.nowMs - Math.max(...parts.map(({ modifiedAt }) => Date.parse(modifiedAt ?? '') || 0));
  const isLater = waitingReplicas(at).some(({ downSeconds }) => (downSeconds ?? 0) * 1000 > ageMs + clockMs);
  return isLater || lastEvent(at, 'aof-corrupt') !== undefined;
}

/** How much of its data a stopped server has after its next start. */
export function dataAtStart(at: EndpointView): 'all' | 'none' | 'unknown' {
  const data = at.get('data');
  const declared = declaredStart(at);
  if (appendOnlyOn(at) === true || declared?.setting('appendonly') === 'yes')
    return data === undefined || (data.appendOnly?.present && !wasCut(at)) ? 'all' : 'unknown';
  const isUnsaved = declared ? savesNothing(declared) : /^("")?$/.test(directive(at, 'save') ?? 'default');
  // It loads a snapshot that was saved by hand.
  if (isUnsaved) return data?.snapshot?.state === 'ok' ? 'unknown' : 'none';
  // SHUTDOWN NOSAVE is an orderly stop too, but leaves an older snapshot.
  const hasSaved = lastEvent(at, 'shutdown-by-user', 'shutdown-by-signal', 'saved')?.kind === 'saved';
  return at.get('log')?.ended === 'shutdown' && hasSaved && data?.snapshot?.state === 'ok' ? 'all' : 'unknown';
}

const warningFor = (replica: EndpointView, isEmpty: boolean): string =>
  isEmpty
    ? `It saves nothing, so its replica ${replica.subject} then deletes ${allKeys(keysOf(replica))}. To keep the ` +
      'data, promote the replica instead'
    : `Its replica ${replica.subject} may have newer data, and would lose it. To keep it, promote the replica instead`;

/** For replicas that no target leads to. `isOlder`: the fix cuts or restores the primary's data. */
function warningForLocal(primary: EndpointView, isOlder = false): string | null {
  const found = waitingReplicas(primary)[0]?.subject.replace('127.0.0.1:', 'on port ');
  // Another user's server shows only by its port in a file of the project.
  const named = primary.get('elsewhere')?.candidates.find((each) => each.role === 'replica' && each.configInProject);
  const which = found ?? (named && !primary.get('localReplicas') ? `on port ${named.port}` : undefined);
  if (which === undefined || isOfStack(primary) || (!isOlder && dataAtStart(primary) === 'all')) return null;
  const [locked] = lockedReplicaNotes(primary);
  return (
    `The replica ${which} may have newer data, and would lose it. To keep it, send that replica ` +
    '`REPLICAOF NO ONE` and `CONFIG REWRITE` instead, and point your app to it' +
    (locked ? `. ${locked.slice(0, -1)}` : '')
  );
}

/** The primary's password isn't sent to a replica that it hasn't named. */
export const lockedReplicaNotes = (at: EndpointView): string[] =>
  waitingReplicas(at)
    .filter(({ keys }) => keys === null)
    .map(({ subject }) => `To save the keys of ${subject}, set REDIS_REPLICA_URL to its URL if it needs a password.`);

/** Other servers of the project that let nobody ask for their role. */
export const unaskedNotes = (at: EndpointView): string[] =>
  (at.get('elsewhere')?.candidates ?? [])
    .filter(({ login, configInProject }) => login === 'not-tried' && configInProject !== null)
    .filter(({ port }) => !waitingReplicas(at).some(({ subject }) => subject.endsWith(`:${port}`)))
    .map(({ port }) => `If the server on port ${port} is its replica, it replaces its data after this start.`);

/** Notes for the plan of a runbook that starts this server. */
export function notesOnStart(at: EndpointView): string[] {
  const replica = isDown(at) && !isOfStack(at) ? fullReplicaOf(at) : undefined;
  const data = dataAtStart(at);
  if (data === 'all') return [];
  if (replica === undefined) return [warningForLocal(at) ?? [], unaskedNotes(at)].flat();
  return [`${warningFor(replica, data === 'none')}: rediscue run promote-replica`];
}

/**
 * A primary's replicas replace their data with what it has loaded, and without a link they refuse to give a backup. So
 * the fixes that start it say so. If it is known to start empty, the first fix promotes the replica.
 */
function spared(primary: EndpointView, actions: readonly Action[], starts: (action: Action) => boolean): Action[] {
  const replica = isOfStack(primary) || !actions.some(starts) ? undefined : fullReplicaOf(primary);
  if (replica === undefined)
    return actions.map((action) => {
      const warning = starts(action) ? warningForLocal(primary, riskOf(action) === 'destructive') : null;
      return warning === null ? action : losingData(action, warning);
    });
  const { subject } = replica;
  const data = dataAtStart(primary);
  const all = allKeys(keysOf(replica));
  const warning = warningFor(replica, data === 'none');
  // A fix that cuts a file or restores a backup goes back to older data by itself.
  const warned = actions.map((action) =>
    starts(action) && (data !== 'all' || riskOf(action) === 'destructive') ? losingData(action, warning) : action,
  );
  // Sentinels and clusters promote a replica with commands of their own.
  if (data !== 'none' || isWatched(replica) === true || replica.info('cluster_enabled') === '1') return warned;
  const promote = fix(
    `Promote the replica ${subject}, and point your app to it. Don't start ${primary.subject} as a primary: it saves ` +
      `nothing, so the replica would delete ${all}`,
    [administer(replica, 'REPLICAOF', 'NO', 'ONE'), keepSettings(replica)],
    { verify: administer(replica, 'ROLE') },
  );
  return [promote, ...warned];
}

/**
 * For a primary that is down, and of which nothing says how it is started or what it has saved. If a replica that
 * nobody else promotes has its data, that comes first.
 */
export function promotingFirst(primary: EndpointView, starts: readonly Action[]): Action[] {
  const replica = isOfStack(primary) ? undefined : fullReplicaOf(primary);
  if (replica === undefined || isWatched(replica) === true || replica.info('cluster_enabled') === '1')
    return [...starts];
  const promote = fix(
    `Promote the replica ${replica.subject}, and point your app to it. If ${primary.subject} is just started again, ` +
      `it may have older data or none, and the replica copies that`,
    [administer(replica, 'REPLICAOF', 'NO', 'ONE'), keepSettings(replica)],
    { verify: administer(replica, 'ROLE'), runbook: 'promote-replica' },
  );
  return [promote, ...starts.map((action) => losingData(action, warningFor(replica, false)))];
}

/** For a finding about another server: its fix starts this primary, which is down. */
export const sparingReplicas = (primary: EndpointView | undefined, action: Action): Action[] =>
  primary && isDown(primary) ? spared(primary, [action], () => true) : [action];

/**
 * The fixes of any finding about this server. One starts it if it has the command for that. So does the first fix of a
 * failed start: a person or a restart policy does the rest.
 */
export function sparingOwnReplicas(at: EndpointView, { code, explains }: Cause, actions: readonly Action[]): Action[] {
  if (isWithoutCopy(at)) return actions.map(sayingItIsEmpty);
  const isFailedStart =
    failedStart.some((each) => each === code) || failedStart.every((each) => explains?.includes(each));
  const isPortTaken = at.get('process')?.isServer === false || at.get('speak')?.state === 'other';
  if ((!isDown(at) && !isPortTaken) || actions[0]?.runbook === 'promote-replica') return [...actions];
  const first = isFailedStart ? actions.find((action) => riskOf(action) !== 'none') : undefined;
  const own = start(at).at(-1);
  const isStart = (step: Step) =>
    own?.do === 'run' && step.do === 'run' && own.argv.every((word, index) => step.argv[index] === word);
  return spared(at, actions, (action) => action === first || action.steps.some(isStart));
}

const sayingItIsEmpty = (action: Action): Action =>
  action.steps.some((step) => step.do === 'command' && step.words.join(' ') === 'REPLICAOF NO ONE')
    ? { ...action, title: `${action.title}. It has never copied its primary, and has no keys` }
    : action;

/** A sentence for the title of a fix that gives replicas another primary, if one of them has data. */
export const replacedData = ({ endpoints }: TargetView): string =>
  endpoints.some((at) => roleOf(at) === 'replica' && keysOf(at) > 0)
    ? ". Replicas then replace their data with that server's"
    : '';
