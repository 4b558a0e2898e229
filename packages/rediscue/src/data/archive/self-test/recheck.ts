import type { KeptBackup } from '../../backup/format/manifest.ts';
import type { ReadableStore } from '../../backup/format/shard-content.ts';
import { listFailedReplays, removeFailedReplay } from '../format/failed-replays.ts';
import type { Route } from '../format/lineage.ts';
import { timedStreamOf } from '../format/stream.ts';
import { planReplay, type ReplayPlan } from '../replay/replay-plan.ts';

/**
 * A test that passed says nothing of the writes before its backup. This reads those that failed earlier again, and lets
 * their backups count if they are whole now. `backups`: the latest first. Throws at the first one that still fails.
 */
export async function recheckFailedReplays(
  readable: ReadableStore,
  backups: readonly KeptBackup[],
  passed: Pick<ReplayPlan, 'manifest' | 'routes'>,
  signal: AbortSignal,
): Promise<void> {
  const failed = await listFailedReplays(readable.store, signal);
  if (failed.delete(passed.manifest.id)) await removeFailedReplay(readable.store, passed.manifest.id, signal);
  let whole = passed.routes;
  for (const backup of backups.filter(({ manifest }) => failed.has(manifest.id))) {
    const { routes } = await planReplay(readable, [backup], { at: 'latest' }, signal);
    for (const route of routes) {
      const wholeFrom = whole.find((other) => lastTimeline(other) === lastTimeline(route))?.shard.offset ?? Infinity;
      for await (const { from } of timedStreamOf(readable, route, signal)) if (from >= wholeFrom) break;
    }
    await removeFailedReplay(readable.store, backup.manifest.id, signal);
    whole = routes;
  }
}

const lastTimeline = ({ spans }: Route): string | undefined => spans.at(-1)?.timeline.id;
