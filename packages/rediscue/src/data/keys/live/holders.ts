import { openServer } from '../../../diagnose/sources/probes/open-server.ts';
import type { Target } from '../../../redis/target/index.ts';
import { assertFollows } from '../../backup/sources/attach.ts';
import { findSources, type SourceGroup } from '../../backup/sources/find.ts';
import { type LostSlots, withoutReplicas } from '../../backup/sources/source-group.ts';
import type { Holders } from '../index.ts';

/**
 * A replica that is announced under an address between servers may not be reachable from here: the next one is not kept
 * waiting for long.
 */
const replicaMs = 3000;

/**
 * The servers that hold the target's keys: one group for each shard, replicas first unless the primary is wanted. For
 * `onLost`, see `findSources`.
 */
export async function holdersOf(
  target: Target,
  onlyPrimary: boolean,
  signal: AbortSignal,
  onLost?: (lost: LostSlots) => void,
): Promise<Holders[]> {
  return (await findSources(target, signal, onLost)).map((group) => holdersIn(group, target, onlyPrimary));
}

export const holdersIn = (group: SourceGroup, target: Target, onlyPrimary: boolean): Holders =>
  (onlyPrimary ? withoutReplicas(group) : group).candidates.map(({ endpoint, role }) => ({
    name: endpoint.subject,
    open: async (until: AbortSignal) => {
      const isBeside = role === 'replica' && group.candidates.length > 1;
      const { connection } = await openServer(endpoint, target, until, isBeside ? replicaMs : undefined);
      try {
        // From here, another server may have that address.
        if (isBeside) await assertFollows(connection, group.replicationId, null, until);
        return connection;
      } catch (error) {
        connection.close();
        throw error;
      }
    },
  }));
