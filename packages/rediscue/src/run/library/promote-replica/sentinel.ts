import { addressText } from '../../../common/address.ts';
import { isUsable } from '../../../diagnose/causes/live/reach.ts';
import { answeredBy, endpointAt, isFlaggedDown, watchersOf } from '../../../diagnose/causes/live/topology.ts';
import { runErrors } from '../../errors.ts';
import { sentinelFailover } from '../../operations/replication/sentinel-failover.ts';
import type { Plan, Situation } from '../../runbook.ts';
import { isStopped, notFenced, type PromotionOptions } from './options.ts';

/** Sentinel chooses the replica, and makes the old primary a replica when it is back. Null: there is no Sentinel. */
export function withSentinel({ view }: Situation, { to, isFenced }: PromotionOptions): Plan | null {
  if (view.declared?.kind !== 'sentinel') return null;
  const [watcher] = watchersOf(view);
  if (watcher === undefined)
    throw runErrors.notPossible({ why: `no Sentinel of ${view.name} knows its primary`, instead: 'rediscue diagnose' });
  if (to !== null)
    throw runErrors.badParameter({ why: 'Sentinel chooses the new primary itself', right: 'Leave out --set to=…' });
  const { at, primary } = watcher;
  if (!primary.replicaList.some((replica) => !isFlaggedDown(replica) && replica.priority > 0))
    throw runErrors.notPossible({
      why: `Sentinel knows no replica that can become the primary of ${primary.name}`,
      instead: 'Start the primary again, or restore a backup: rediscue backup restore latest',
    });
  const from = addressText(answeredBy(primary));
  const old = endpointAt(view, answeredBy(primary));
  const isAlive = old !== undefined && isUsable(old);
  if (!isAlive && !isFenced && !isStopped(old)) throw notFenced(from, "doesn't answer, but it may still accept writes");
  return {
    title: `Make a replica of ${from} the primary`,
    operations: [sentinelFailover({ sentinel: at.subject, name: primary.name, from, isStopped: !isAlive })],
    notes: isAlive ? [] : [`Writes that ${from} accepted and the replica didn't copy are lost.`],
  };
}
