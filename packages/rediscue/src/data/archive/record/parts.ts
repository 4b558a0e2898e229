import { setTimeout as sleep } from 'node:timers/promises';
import { retry } from '../../../common/time/wait.ts';
import { openAny, openServer } from '../../../diagnose/sources/probes/open-server.ts';
import { listFromNodes, listFromSlots } from '../../../redis/cluster-members.ts';
import { hasKeyspaceSection, parseInfo, parseKeyspace } from '../../../redis/index.ts';
import type { Endpoint, Target } from '../../../redis/target/index.ts';
import { originOf } from '../../backup/catalogue/identity.ts';
import { clusterGroups } from '../../backup/sources/cluster-groups.ts';
import type { SourceGroup } from '../../backup/sources/find.ts';
import type { BackupStore } from '../../backup/stores/index.ts';
import { joiningMs, limitBackups } from '../format/limits.ts';
import type { Follower } from './follower.ts';

interface ShardWatch {
  target: Target;
  store: BackupStore;
  followers: readonly Follower[];
  signal: AbortSignal;
}

/** The state of a primary without slots. It gets the keys of its first slot before it owns that slot. */
type Newcomer = 'empty' | 'importing' | 'unknown';

const [everyMs, withNewcomerMs] = [1000, 200];
const timeoutMs = 2000;
/** A restore to a time also has the writes of so long after it. */
const laterWritesMs = 100;

/**
 * Resolves with all shards of a cluster when they are no longer those that are followed. The store learns first up to
 * which time it has all keys. Null: the signal came first.
 */
export async function awaitOtherShards({
  target,
  store,
  followers,
  signal,
}: ShardWatch): Promise<SourceGroup[] | null> {
  let wholeAt = 0;
  let wasImporting = false;
  while (!signal.aborted) {
    const askedAt = Date.now();
    // The followers report a cluster that can't be reached, and a store that takes nothing.
    const seen = await askCluster(target, signal).catch(() => null);
    if (seen !== null) {
      const { groups, newcomers } = seen;
      const followed = new Set(followers.map((follower) => follower.findShard(groups)));
      const isSame = followed.size === followers.length && followed.size === groups.length;
      const isImporting = newcomers.includes('importing');
      if (!isSame || isImporting !== wasImporting) {
        const until = Math.max(wholeAt, askedAt - joiningMs) - laterWritesMs;
        const limit = () => limitBackups(store, originOf(target), until, signal);
        await retry(limit, Number.POSITIVE_INFINITY, { signal, everyMs }).catch(() => undefined);
        if (!signal.aborted && !(isSame && isImporting)) return groups;
      }
      wasImporting = isImporting;
      if (newcomers.every((state) => state === 'empty')) wholeAt = askedAt;
    }
    await sleep(seen?.newcomers.includes('empty') ? withNewcomerMs : everyMs, undefined, { signal }).catch(
      () => undefined,
    );
  }
  return null;
}

/** Null while slots have no node. */
async function askCluster(
  target: Target,
  signal: AbortSignal,
): Promise<{ groups: SourceGroup[]; newcomers: Newcomer[] } | null> {
  const { connection, endpoint } = await openAny(target, signal);
  const [nodes = null, slots = null] = await connection
    .pipeline(
      [
        ['CLUSTER', 'NODES'],
        ['CLUSTER', 'SLOTS'],
      ],
      { timeoutMs, signal },
    )
    .finally(() => connection.close());
  const { groups, lost } = clusterGroups(listFromSlots(slots, endpoint).members ?? []);
  if (lost !== null) return null;
  const { members = [], leftOut } = listFromNodes(nodes, endpoint);
  const asked = members
    .filter(({ role, ranges, isDown }) => role === 'primary' && ranges.length === 0 && !isDown)
    .flatMap((member) => member.endpoint ?? [])
    .map((newcomer) => askNewcomer(newcomer, target, signal).catch((): Newcomer => 'unknown'));
  const newcomers = await Promise.all(asked);
  return { groups, newcomers: leftOut === null ? newcomers : [...newcomers, 'unknown'] };
}

async function askNewcomer(endpoint: Endpoint, target: Target, signal: AbortSignal): Promise<Newcomer> {
  const { connection } = await openServer(endpoint, target, signal, timeoutMs);
  const [keyspace = null, nodes] = await connection
    .pipeline(
      [
        ['INFO', 'keyspace'],
        ['CLUSTER', 'NODES'],
      ],
      { timeoutMs, signal },
    )
    .finally(() => connection.close());
  if (hasKeyspaceSection(keyspace) && parseKeyspace(parseInfo(keyspace) ?? new Map()).length === 0) return 'empty';
  // A primary that was just replaced has keys and no slots too.
  return String(nodes).includes('-<-') ? 'importing' : 'unknown';
}
