import { dayMs } from '../../../common/time/duration.ts';
import { listBackups } from '../../backup/catalogue/index.ts';
import type { BackupStore } from '../../backup/stores/index.ts';
import { listFailedReplays, removeFailedReplay } from './failed-replays.ts';
import { listLimits, removeLimit } from './limits.ts';
import { lineageOf, spanOf } from './lineage.ts';
import { latestTimeIn } from './repeated-times.ts';
import { lastSegment, segmentsOf } from './segment.ts';
import { hasCopiedTimeline, listTimelines, removeTimeline, type Timeline } from './timeline.ts';

/**
 * Removes segments that no backup leads to any more: those behind a pruned backup, up to the next one. Timelines that
 * began after `before` stay, as their first backup may not be finished. Returns how many segments were removed.
 */
export async function sweepArchive(store: BackupStore, before: Date, signal: AbortSignal): Promise<number> {
  // In this order: a backup that is made meanwhile needs only younger segments.
  const { timelines, damaged: broken } = await listTimelines(store, signal);
  const limits = await listLimits(store, signal);
  const failed = await listFailedReplays(store, signal);
  const { backups, damaged } = await listBackups(store, signal);
  // We can't know which segments a backup needs that is unreadable, or still being copied here.
  if (damaged.length > 0 || (await hasCopiedTimeline(store, before, signal))) return 0;
  for (const [id, until] of limits)
    if (!backups.some(({ manifest }) => manifest.id === id)) await removeLimit(store, id, until, signal);
  for (const id of failed)
    if (!backups.some(({ manifest }) => manifest.id === id)) await removeFailedReplay(store, id, signal);
  // Backups for incidents are kept for ever, but nobody replays the stream behind them.
  const regular = backups.flatMap(({ manifest }) => (manifest.incident ? [] : manifest));
  const shards = regular.flatMap((manifest) => manifest.shards);
  let removed = 0;
  for (const timeline of timelines) {
    // A backup may be ahead of what is stored so far. It then keeps a timeline of the same history, if not its
    // segments.
    const startedAt = Date.parse(timeline.startedAt);
    const lineage = lineageOf(timelines, timeline);
    const first = lineage.at(-1)?.timeline ?? timeline;
    // An earlier backup leads here again once the damaged file is put back.
    const isCutOff = broken.some(({ file }) => file.includes(`/${first.continues}-`));
    if (isCutOff && regular.some(({ target, createdAt }) => target === first.target && createdAt <= first.startedAt))
      continue;
    const needed = shards.flatMap((shard) => {
      const span = spanOf(shard, lineage);
      return span === undefined ? [] : [span.timeline === timeline ? shard.offset : timeline.offset];
    });
    if (needed.length === 0 && (startedAt >= before.getTime() || (await isWritten(store, timeline, before, signal))))
      continue;
    const from = Math.min(...needed);
    const until = latestTimeIn(timeline, timelines) + dayMs;
    for await (const { name, to } of segmentsOf(store, timeline.id, startedAt, until, signal)) {
      // Those that end at the snapshot say for how long an idle server stayed as it was.
      if (to >= from) break;
      await store.remove(name, { signal });
      removed += 1;
    }
    if (needed.length === 0) await removeTimeline(store, timeline, signal);
  }
  return removed;
}

/** Its archive may still run, and wait for its first backup. */
async function isWritten(
  store: BackupStore,
  { id, startedAt }: Timeline,
  since: Date,
  signal: AbortSignal,
): Promise<boolean> {
  const last = await lastSegment(store, id, Date.parse(startedAt), signal);
  return last !== null && last.endedAt >= since.getTime();
}
