import { savesNothing } from '../declared/server.ts';
import type { EndpointView, TargetView } from '../define.ts';
import { appendOnlyOn, directive, isDown, isWatched, keyCounts, roleOf, sourceOf, standsAt } from '../live/index.ts';
import { allKeys } from './keep-data.ts';
import { isOfStack } from './own-stack.ts';
import { keepSettings } from './server.ts';
import { type Action, administer, declaredStart, fix } from './steps.ts';

const keysOf = (at: EndpointView): number => keyCounts(at)?.keys ?? 0;
const offsetOf = (at: EndpointView): number => at.infoNumber('slave_repl_offset') ?? -1;

/** Of the replicas that wait for this primary and have data, the one with the newest. */
const fullReplicaOf = (primary: EndpointView): EndpointView | undefined =>
  primary.target.project.targets
    .flatMap(({ endpoints }) => endpoints)
    .filter((at) => {
      const source = sourceOf(at);
      return roleOf(at) === 'replica' && keysOf(at) > 0 && source !== undefined && standsAt(primary, source);
    })
    .toSorted((one, other) => offsetOf(other) - offsetOf(one))[0];

/** What a server that is down has after its next start, compared with what it had. */
function dataAtStart(at: EndpointView): 'all' | 'none' | 'unknown' {
  const data = at.get('data');
  const declared = declaredStart(at);
  if (appendOnlyOn(at) === true || declared?.setting('appendonly') === 'yes')
    return data === undefined || data.appendOnly?.present ? 'all' : 'unknown';
  const isUnsaved = declared ? savesNothing(declared) : /^("")?$/.test(directive(at, 'save') ?? 'default');
  // It loads a snapshot that somebody has saved by hand.
  if (isUnsaved) return data?.snapshot?.state === 'ok' ? 'unknown' : 'none';
  return at.get('log')?.ended === 'shutdown' && data?.snapshot?.state === 'ok' ? 'all' : 'unknown';
}

/**
 * A fix that starts a primary that is down. Its replicas then replace their data with what it has loaded, and without a
 * link they refuse to give a backup. `isOlder`: the fix itself goes back to older data.
 */
export function sparingReplicas(primary: EndpointView | undefined, action: Action, isOlder = false): Action {
  const replica = primary && isDown(primary) && !isOfStack(primary) ? fullReplicaOf(primary) : undefined;
  if (primary === undefined || replica === undefined) return action;
  const { subject } = replica;
  if (isOlder)
    return { ...action, title: `${action.title}. Its replica ${subject} then loses newer data: promote it instead` };
  const data = dataAtStart(primary);
  if (data === 'all') return action;
  // Sentinels and clusters promote a replica with commands of their own.
  const isAlone = isWatched(replica) !== true && replica.info('cluster_enabled') !== '1';
  if (data === 'none' && isAlone)
    return fix(
      `Promote the replica ${subject}, and point your app to it. Start ${primary.subject} only as its replica: it ` +
        `saves nothing, and as a primary it would make ${subject} delete ${allKeys(keysOf(replica))}`,
      [administer(replica, 'REPLICAOF', 'NO', 'ONE'), keepSettings(replica)],
      { runbook: 'promote-replica', verify: administer(replica, 'ROLE') },
    );
  return {
    ...action,
    title:
      `${action.title}. ${data === 'none' ? 'It saves nothing, so' : 'If it starts with old data or none,'} its ` +
      `replica ${subject} loses data, too. To keep that data, promote the replica first`,
  };
}

/** A sentence for the title of a fix that gives replicas another primary, if one of them has data. */
export const replacedData = ({ endpoints }: TargetView): string =>
  endpoints.some((at) => roleOf(at) === 'replica' && keysOf(at) > 0)
    ? ". Replicas then replace their data with that server's"
    : '';
