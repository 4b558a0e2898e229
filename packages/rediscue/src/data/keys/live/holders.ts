import type { Target } from '../../../redis/target/index.ts';
import { openSource } from '../../backup/sources/attach.ts';
import { findSources, type SourceGroup } from '../../backup/sources/find.ts';
import { type LostSlots, withoutReplicas } from '../../backup/sources/source-group.ts';
import type { Holders } from '../index.ts';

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
  (onlyPrimary ? withoutReplicas(group) : group).candidates.map((candidate) => ({
    name: candidate.endpoint.subject,
    open: (until: AbortSignal) => openSource(candidate, group, target, until),
  }));
