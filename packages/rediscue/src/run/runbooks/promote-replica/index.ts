import { replicaAtStart } from '../../../diagnose/judge/causes/config/next-starts.ts';
import type { Operation } from '../../plan/operation.ts';
import { defineRunbook, type Situation } from '../../plan/runbook.ts';
import { inProject } from '../../saving/lasting.ts';
import { diffFor, replicaOption } from '../../saving/left-to-do.ts';
import { findRoleCommand } from '../../saving/role-command.ts';
import { hostAndPort } from '../../servers/role.ts';
import { inCluster } from './cluster.ts';
import { compared, withClosedReplicas } from './compare.ts';
import { isReadOnly } from './pinned-role.ts';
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
    'accept-data-loss': { what: 'yes: also if the replica lacks keys, or has never copied the data.', example: 'yes' },
    temporary: { what: 'yes: also if the new primary becomes a replica again when it restarts.', example: 'yes' },
  },
  plan: async (surveyed, { to = null, fenced, 'accept-data-loss': accepted, temporary }) => {
    const given = {
      to,
      isFenced: fenced === 'yes',
      acceptsDataLoss: accepted === 'yes',
      isTemporary: temporary === 'yes',
    };
    // The servers of a stack get their users and settings from one description.
    const ofStack = await inStack(surveyed, given);
    if (ofStack !== null) return ofStack;
    const situation = await withClosedReplicas(surveyed);
    const promotion =
      inCluster(situation, given) ??
      (await withSentinel(situation, given)) ??
      (await withoutSentinel(situation, given));
    const plan = await compared(promotion, given, situation);
    const notes = [...(plan.notes ?? []), ...describeCommandEdits(situation)];
    return { ...plan, notes, diff: plan.operations.flatMap((operation) => roleEdits(operation, situation)) };
  },
});

function describeCommandEdits({ view, project }: Situation): string[] {
  const files = new Set(view.endpoints.flatMap((at) => findRoleCommand(at, project)?.file ?? []));
  return [...files].map(
    (file) => `To keep the new roles, the run changes \`--replicaof\` in ${inProject(file, project) ?? file}.`,
  );
}

/** The edits for a server that becomes a primary, although each start makes it a replica. */
function roleEdits({ kind, input }: Operation, { view, project }: Situation): string[] {
  const { server, from, to, called } = input as {
    server?: string;
    from?: string;
    to?: string | null;
    called?: { to: string };
  };
  const names = kind === 'fail-over' ? [to, called?.to] : [kind === 'replicate' && to === null && server];
  const promoted = view.endpoints.find(
    (at) =>
      names.includes(at.subject) && (replicaOption(at) !== null || (replicaAtStart(at) && isReadOnly(at, project))),
  );
  if (promoted === undefined || findRoleCommand(promoted, project)) return [];
  // Without a file for its new role, the old primary would start as a second one.
  const old = view.endpoints.find(
    (at) =>
      at.subject === from &&
      !findRoleCommand(at, project) &&
      (at.info('config_file') === '' || isReadOnly(at, project)),
  );
  return [
    ...diffFor(promoted, 'replicaof', ''),
    ...(old && to ? diffFor(old, 'replicaof', hostAndPort(to).join(' ')) : []),
  ];
}
