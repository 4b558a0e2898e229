import type { Target } from '../../../redis/target/index.ts';
import { tlsOptionsAt } from '../../../redis/target/tls-options.ts';
import { backupErrors } from '../errors.ts';
import type { Manifest } from '../format/manifest.ts';
import { findSources, type SourceGroup } from '../sources/find.ts';
import { type ReshardState, reshardStates } from '../sources/reshard.ts';
import { createErrors } from './errors.ts';

/**
 * Shards take their snapshots at different times. A key that moves in between is in both snapshots, or in neither.
 * Call this before them, and `assertStill` afterwards. They throw `backup/slot-open` and `backup/slots-moving`.
 * `assertStill` returns what it couldn't check.
 */
export async function watchSlots(
  found: readonly SourceGroup[],
  target: Target,
  signal: AbortSignal,
): Promise<{ groups: readonly SourceGroup[]; assertStill: () => Promise<Manifest['notSaved']> }> {
  const before = await reshardStates(found, target, signal);
  const leaving = before.find((each) => each?.hasNewPeer);
  if (leaving)
    throw backupErrors.slotOpen({
      server: leaving.server,
      slot: leaving.open[0] ?? 0,
      tls: tlsOptionsAt(target, leaving.server),
    });
  const assertStill = async () => {
    if (before.length === 0) return [];
    const after = await reshardStates(found, target, signal);
    // If the cluster has just failed, this backup is needed more than ever.
    const now = await findSources(target, signal, () => undefined).catch(() => []);
    signal.throwIfAborted();
    if (haveMoved(found, now) || haveKeysMoved(before, after)) throw createErrors.slotsMoving({});
    return after.flatMap((state) =>
      state?.hidesOpen && state.counts?.sent
        ? {
            what: `any keys that ${state.server} is moving to a new node`,
            why: 'it has run MIGRATE, and the user needs +cluster|nodes to see whether that reshard is done',
          }
        : [],
    );
  };
  // A replica may not have the keys yet that have just arrived.
  const groups = found.map((group, index) =>
    before[index]?.open.length ? { ...group, candidates: group.candidates.slice(-1) } : group,
  );
  return { groups, assertStill };
}

type States = readonly (ReshardState | null)[];

/** An open slot whose keys stay where they are is saved whole. A MIGRATE to another Redis is an ordinary write. */
function haveKeysMoved(before: States, after: States): boolean {
  const changes = before.map((first, index) => {
    const last = after[index];
    const hasGrown = (count: 'sent' | 'received') =>
      first?.counts && last?.counts ? first.counts[count] !== last.counts[count] : null;
    return {
      isOpen: Boolean(first?.open.length || last?.open.length),
      sent: hasGrown('sent'),
      got: hasGrown('received'),
    };
  });
  return (
    changes.some(({ isOpen, sent, got }) => isOpen && (sent !== false || got !== false)) ||
    (changes.some(({ sent }) => sent) && changes.some(({ got }) => got))
  );
}

type Shards = readonly Pick<SourceGroup, 'slots'>[];

/** A failover moves no slots, and neither does the loss of a shard. */
export function haveMoved(before: Shards, now: Shards): boolean {
  const known = new Set(before.map(({ slots }) => JSON.stringify(slots)));
  return now.some(({ slots }) => slots !== null && !known.has(JSON.stringify(slots)));
}
