import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { jsonText } from '../../../common/values/json.ts';
import type { Position } from '../../../redis/replication/index.ts';
import { textContent } from '../../backup/format/objects.ts';
import type { BackupStore } from '../../backup/stores/index.ts';
import { removeRenamed } from '../commands/renamed-commands.ts';
import type { SetBack } from '../record/clock.ts';
import { digestOf, documentIn, whole } from './document.ts';

/**
 * The gapless part of one server's history that one run of the archive wrote: one replication id, and continuous
 * offsets. A run that continues another one, or continues under the id of a new primary, begins a timeline of its own
 * and names the earlier one. So no two runs write into the same timeline. Another one also begins when the clock is set
 * back, so times never go back within a timeline.
 */
const Timeline = z.object({
  schema: z.literal(1),
  id: z.string(),
  /** The target as it may be shown. */
  target: z.string(),
  /** The first slot of a cluster's part; null outside of one. */
  slot: z.number().int().nonnegative().nullable(),
  replicationId: z.string(),
  /** The offset at which it begins. */
  offset: z.number().int().nonnegative(),
  startedAt: z.iso.datetime(),
  /** The timeline whose bytes up to `offset` come before these; null: there is none. */
  continues: z.string().nullable(),
  /** This run has followed the same shard of a cluster before, so it has not just joined. */
  isKnownShard: z.boolean().optional(),
  /** Only if it begins because the clock was set back, to `startedAt`: the time before that. */
  clockWas: z.iso.datetime().optional(),
});
export type Timeline = z.infer<typeof Timeline>;

const folder = 'archive/timelines/';
const maxBytes = 64 * 1024;
/** `ID-DIGEST.json`. */
const form = /^([0-9TZ]+_[0-9a-f]+)-([0-9a-f]{16})\.json$/;

/** `previous`: the last timeline of the same shard. `since`: when it begins, if that is before now. */
export async function beginTimeline(
  store: BackupStore,
  { replicationId, offset }: Position,
  about: Pick<Timeline, 'target' | 'slot' | 'continues' | 'isKnownShard'>,
  { previous, jump, since }: { previous: Timeline | null; jump: SetBack | null; since?: number | null },
  signal: AbortSignal,
): Promise<Timeline> {
  const startedAt = new Date(jump?.to ?? since ?? Date.now()).toISOString();
  // Ids keep their order, whatever the clock does.
  const sortedAt = new Date(Math.max(Date.parse(startedAt), previous === null ? 0 : timeOf(previous.id) + 1));
  const id = `${sortedAt.toISOString().replace(/[-:.]/g, '')}_${randomBytes(3).toString('hex')}`;
  const timeline: Timeline = { schema: 1, id, replicationId, offset, startedAt, ...about };
  if (jump !== null) timeline.clockWas = new Date(jump.from).toISOString();
  const text = jsonText(timeline);
  await store.put(`${folder}${id}-${digestOf(Buffer.from(text))}.json`, textContent(text), { signal, ifAbsent: true });
  return timeline;
}

export async function isTimelineInStore(store: BackupStore, { id }: Timeline, signal: AbortSignal): Promise<boolean> {
  for await (const _ of store.list(`${folder}${id}-`, { signal })) return true;
  return false;
}

/** Whether a timeline that began before this time came into the store after it. */
export async function hasCopiedTimeline(store: BackupStore, since: Date, signal: AbortSignal): Promise<boolean> {
  for await (const { name, modifiedAt, changedAt = modifiedAt } of store.list(folder, { signal }))
    if (timeOf(name.slice(folder.length)) < since.getTime() && changedAt > since) return true;
  return false;
}

/** Its segments have to be gone before. */
export async function removeTimeline(store: BackupStore, { id }: Timeline, signal: AbortSignal): Promise<void> {
  for await (const { name } of store.list(`${folder}${id}-`, { signal })) await store.remove(name, { signal });
  await removeRenamed(store, id, signal);
}

export interface Timelines {
  /** The oldest first. */
  timelines: Timeline[];
  /**
   * Files that are not as they were written, and when their timelines began: Unix time in milliseconds. What those hold
   * is out of reach.
   */
  damaged: { file: string; startedAt: number }[];
}

export async function listTimelines(store: BackupStore, signal: AbortSignal): Promise<Timelines> {
  const listed: Timelines = { timelines: [], damaged: [] };
  for await (const { name } of store.list(folder, { signal })) {
    const [, id, digest] = form.exec(name.slice(folder.length)) ?? [];
    if (id === undefined) continue;
    const bytes = await whole(store.get(name, { signal, length: maxBytes }));
    const timeline = digestOf(bytes) === digest ? documentIn(Timeline, bytes.toString('utf8')) : null;
    if (timeline === null) listed.damaged.push({ file: name, startedAt: timeOf(id) });
    else listed.timelines.push(timeline);
  }
  return listed;
}

/** The targets of all timelines, the one that was archived last first. */
export async function listArchived(store: BackupStore, signal: AbortSignal): Promise<string[]> {
  const { timelines } = await listTimelines(store, signal);
  return [...new Set(timelines.toReversed().map(({ target }) => target))];
}

/** An id begins with the time at which it began, unless the clock was set back. */
const timeOf = (id: string): number =>
  Date.parse(id.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)(\d{3})Z.*$/, '$1-$2-$3T$4:$5:$6.$7Z'));
