import { addressText } from '../../../common/network/address.ts';
import { age } from '../../../common/text/layout.ts';
import { isSameAddress, isWithoutCopy, primaryBehind } from '../../../diagnose/judge/causes/live/index.ts';
import { isUsable } from '../../../diagnose/judge/causes/live/reach.ts';
import {
  answeredBy,
  endpointAt,
  isFlaggedDown,
  roleOf,
  watchersOf,
} from '../../../diagnose/judge/causes/live/topology.ts';
import { outdatedReplicas } from '../../../diagnose/judge/causes/sentinel/outdated-replicas.ts';
import { runErrors } from '../../contract/errors.ts';
import { sentinelFailover } from '../../operations/replication/sentinel-failover.ts';
import type { Situation } from '../../plan/runbook.ts';
import type { Promotion } from './compare.ts';
import { lossBy } from './empty-replica.ts';
import { findLacking } from './lacking-keys.ts';
import { isStopped, notFenced, type PromotionOptions } from './options.ts';

/** Sentinel chooses the replica, and makes the old primary a replica when it is back. Null: there is no Sentinel. */
export async function withSentinel(situation: Situation, options: PromotionOptions): Promise<Promotion | null> {
  const { view } = situation;
  const { to, isFenced } = options;
  if (view.declared?.kind !== 'sentinel') return null;
  const [watcher] = watchersOf(view);
  if (watcher === undefined)
    throw runErrors.notPossible({ why: `no Sentinel of ${view.name} knows its primary`, instead: 'rediscue diagnose' });
  if (to !== null)
    throw runErrors.badParameter({ why: 'Sentinel chooses the new primary itself', right: 'Leave out --set to=…' });
  const { at, primary } = watcher;
  refuseIfMisled(view, watcher);
  const able = primary.replicaList.filter((replica) => !isFlaggedDown(replica) && replica.priority > 0);
  if (able.length === 0)
    throw runErrors.notPossible({
      why: `Sentinel knows no replica that can become the primary of ${primary.name}`,
      instead: 'Start the primary again, or restore a backup: rediscue backup restore latest',
    });
  const from = addressText(answeredBy(primary));
  const old = endpointAt(view, answeredBy(primary));
  const isAlive = old !== undefined && isUsable(old);
  const outdated = isAlive ? null : outdatedReplicas(primary);
  const cutOff = outdated && `no replica has copied ${from} for ${age(outdated.linkDownMs / 1000)}`;
  if (cutOff !== null && !isFenced && !options.acceptsDataLoss)
    throw runErrors.notPossible({
      why: `${cutOff}, so Sentinel promotes none. All writes since then would be lost`,
      instead: `Start ${from} again. If it is off and stays off: rediscue run promote-replica --set fenced=yes`,
    });
  if (!isAlive && !isFenced && !isStopped(old)) throw notFenced(from, "doesn't answer, but it may still accept writes");
  const patience = outdated && { downAfterMs: { usual: primary.downAfterMs, raised: outdated.acceptingMs } };
  // Sentinel takes the lowest priority, whatever data that replica has.
  const lowest = Math.min(...able.map(({ priority }) => priority));
  const replicas = able.map((replica) => {
    const seen = endpointAt(view, replica);
    return { name: seen?.subject ?? addressText(replica), at: seen, old, replica };
  });
  const usually = replicas.filter(({ replica }) => replica.priority === lowest);
  const lacking = await findLacking(replicas, situation);
  // No priority is better than 1.
  const mustSteer = lowest > 1 && usually.some(({ name }) => lacking.has(name));
  const better = replicas
    .toSorted((one, other) => one.replica.priority - other.replica.priority)
    .find(({ name, at: seen }) => mustSteer && !lacking.has(name) && seen?.info('master_link_status') === 'up');
  const successors = better ? [better] : usually;
  const chosen = successors.map((each) => each.at);
  const [empty] = chosen.every((each) => each !== undefined && isWithoutCopy(each)) ? chosen : [];
  const since = cutOff === null ? '' : `: ${cutOff}`;
  const usual = isAlive ? [] : [`Writes that ${from} accepted and the replica didn't copy are lost${since}.`];
  return {
    title: `Make a replica of ${from} the primary`,
    operations: [
      sentinelFailover({
        sentinel: at.subject,
        name: primary.name,
        from,
        isStopped: !isAlive,
        ...patience,
        ...(better && { to: addressText(better.replica) }),
      }),
    ],
    successors,
    chosenBy: { server: at.subject, name: primary.name },
    notes: empty === undefined || isAlive ? usual : [lossBy(empty, from, options)],
  };
}

/** A failover by a Sentinel that names the wrong server would make a second primary. */
function refuseIfMisled(view: Situation['view'], { at, primary }: ReturnType<typeof watchersOf>[number]): void {
  const named = answeredBy(primary);
  const other = watchersOf(view)
    .flatMap((each) => primaryBehind(view, each.primary) ?? [])
    .find((address) => {
      const server = endpointAt(view, address);
      return server !== undefined && roleOf(server) === 'primary' && !isSameAddress(view, address, named);
    });
  if (other !== undefined)
    throw runErrors.notPossible({
      why: `the Sentinel ${at.subject} names ${addressText(named)}, but ${addressText(other)} is a running primary`,
      instead: 'Make the Sentinels agree first. This prints the steps: rediscue diagnose',
    });
}
