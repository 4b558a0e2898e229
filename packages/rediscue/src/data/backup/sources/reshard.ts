import { isRediscueError } from '../../../common/errors/errors.ts';
import { isErrorOf } from '../../../redis/errors/reply.ts';
import { ConnectionLost, infoParts, parseClusterNodes, parseInfo } from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { tlsOptionsAt } from '../../../redis/target/tls-options.ts';
import { backupErrors } from '../errors.ts';
import { askPrimaries } from './ask-primaries.ts';
import { findSources, type SourceGroup } from './find.ts';

/** What one primary shows of a reshard with MIGRATE. */
export interface ReshardState {
  server: string;
  open: number[];
  /** It refuses CLUSTER NODES, so `open` is empty whatever happens. */
  hidesOpen: boolean;
  /** That is because of the user. A proxy without the command follows open slots itself. */
  lacksRight: boolean;
  /** It moves keys to a primary without slots, which is no shard yet. */
  hasNewPeer: boolean;
  /** How often it has sent keys, and how many it has received. Null if it doesn't say. */
  counts: { sent: number; received: number } | null;
}

/** One for each shard; null where the primary doesn't answer. Empty outside a cluster. */
export function reshardStates(
  groups: readonly SourceGroup[],
  target: Target,
  signal: AbortSignal,
): Promise<(ReshardState | null)[]> {
  const read = (group: SourceGroup) =>
    stateOf(group, target, signal).catch((error: unknown) => {
      signal.throwIfAborted();
      if (isRediscueError(error) || error instanceof ConnectionLost) return null;
      throw error;
    });
  return Promise.all(groups.filter(({ slots }) => slots !== null).map(read));
}

async function stateOf(group: SourceGroup, target: Target, signal: AbortSignal): Promise<ReshardState | null> {
  const commands = [
    ['CLUSTER', 'NODES'],
    ['INFO', 'commandstats'],
  ];
  for await (const { endpoint, replies } of askPrimaries(target, commands, signal, [group])) {
    const [nodes, stats] = [parseClusterNodes(replies[0] ?? null), parseInfo(replies[1] ?? null)];
    const calls = (name: string) => Number(infoParts(stats?.get(`cmdstat_${name}`) ?? '').get('calls') ?? 0);
    const open = nodes?.flatMap((node) => node.open ?? []) ?? [];
    return {
      server: endpoint.subject,
      open: open.map(({ slot }) => slot),
      hidesOpen: nodes === undefined,
      lacksRight: isErrorOf(replies[0], 'no-right'),
      hasNewPeer: open.some(({ peerId }) =>
        nodes?.some(({ id, role, slots }) => id === peerId && role === 'primary' && slots === 0),
      ),
      counts: stats?.size ? { sent: calls('migrate'), received: calls('restore-asking') } : null,
    };
  }
  return null;
}

/**
 * The shards, for a command that changes keys. In an open slot, it would stop halfway. Throws `backup/slot-open`.
 * `empties`: it deletes all keys first, so it has to be sure.
 */
export async function settledSources(
  target: Target,
  signal: AbortSignal,
  { empties = false } = {},
): Promise<SourceGroup[]> {
  const groups = await findSources(target, signal);
  const states = await reshardStates(groups, target, signal);
  const blind = empties ? states.find((each) => each?.lacksRight) : undefined;
  if (blind) throw backupErrors.slotsHidden({ server: blind.server });
  const state = states.find((each) => each?.open.length);
  if (state)
    throw backupErrors.slotOpen({
      server: state.server,
      slot: state.open[0] ?? 0,
      tls: tlsOptionsAt(target, state.server),
    });
  return groups;
}
