import type { EndpointView } from '../../../diagnose/causes/view.ts';
import { defineRunbook, type Plan, type Situation } from '../../runbook.ts';
import { diffFor, replicaOption } from '../../saving/left-to-do.ts';
import { inCluster } from './cluster.ts';
import { compared, withClosedReplicas } from './compare.ts';
import { withoutSentinel } from './replicated.ts';
import { withSentinel } from './sentinel.ts';
import { inStack } from './stack.ts';

export const promoteReplica = defineRunbook({
  name: 'promote-replica',
  what: 'Make a replica the primary',
  fits: ['sentinel/primary-down', 'replication/stale-refused', 'replication/cascade-loop'],
  minutes: 2,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: {
    to: { what: 'The new primary. Default: the replica with the newest data.', example: '10.0.0.7:6379' },
    fenced: { what: '`yes`: the old primary is switched off for good. You have checked that.', example: 'yes' },
    'accept-data-loss': { what: 'yes: also if the replica has never copied the data.', example: 'yes' },
  },
  plan: async (surveyed, { to = null, fenced, 'accept-data-loss': accepted }) => {
    const given = { to, isFenced: fenced === 'yes', acceptsDataLoss: accepted === 'yes' };
    // The servers of a stack get their users and settings from one description.
    const ofStack = await inStack(surveyed, given);
    if (ofStack !== null) return ofStack;
    const situation = await withClosedReplicas(surveyed);
    const promotion =
      inCluster(situation, given) ?? withSentinel(situation, given) ?? (await withoutSentinel(situation, given));
    const plan = await compared(promotion, situation);
    return { ...plan, diff: promotedBy(plan, situation).flatMap((at) => diffFor(at, 'replicaof', '')) };
  },
});

/** The servers that become a primary, although an option makes them a replica at each start. */
function promotedBy({ operations }: Plan, { view }: Situation): EndpointView[] {
  const names = operations.map(({ kind, input }) => {
    const { server, to } = input as { server?: string; to?: string | null };
    return kind === 'fail-over' ? to : kind === 'replicate' && to === null && server;
  });
  return view.endpoints.filter((at) => names.includes(at.subject) && replicaOption(at) !== null);
}
