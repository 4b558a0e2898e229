import { setTimeout as sleep } from 'node:timers/promises';
import type { Target } from '../../redis/target/index.ts';
import { findSources, type SourceGroup } from '../backup/sources/find.ts';
import type { Follower } from './follower.ts';

/** After so many times it is no failover, during which followers are still changing to the new primary. */
const timesSeen = 3;

/**
 * Resolves with all shards of a cluster when one of them has not been followed for a while: slots have moved there.
 * Null: the signal came first.
 */
export async function awaitNewPart(
  target: Target,
  followers: readonly Follower[],
  everyMs: number,
  signal: AbortSignal,
): Promise<SourceGroup[] | null> {
  for (let times = 0; ; ) {
    await sleep(everyMs, undefined, { signal }).catch(() => undefined);
    if (signal.aborted) return null;
    // The followers report whether the cluster can be reached.
    const groups = await findSources(target, signal).catch(() => []);
    const followed = new Set(followers.map((follower) => follower.findShard(groups)));
    const isNew = groups.some((group) => !followed.has(group));
    times = isNew ? times + 1 : 0;
    if (times === timesSeen) return groups;
  }
}
