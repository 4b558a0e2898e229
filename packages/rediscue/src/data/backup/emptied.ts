import { olderBackups, readManifest } from './catalogue.ts';
import { type Contents, canReplace, contentsOf } from './contents.ts';
import type { Manifest } from './manifest.ts';
import type { BackupStore } from './stores/index.ts';

/**
 * Below this fraction of what an older backup holds, people are warned. Caches and queues often shrink to less than
 * half.
 */
const noteworthy = 1 / 10;
/** Reading thousands of backups would take too long. If a server shrank for good, a few backups show it. */
const maxManifests = { empty: 200, smaller: 8 };

const maxManifestsFor = ({ keys }: Contents): number => (keys === 0 ? maxManifests.empty : maxManifests.smaller);

/** The newest older backup of the same server with data that this one lacks. Null if there is none. */
export async function findFullerBackup(
  store: BackupStore,
  manifest: Manifest,
  signal: AbortSignal,
): Promise<Manifest | null> {
  const own = contentsOf(manifest);
  let left = maxManifestsFor(own);
  for await (const older of olderBackups(store, manifest, signal)) {
    if (!canReplace(own, contentsOf(older), noteworthy)) return older;
    left -= 1;
    if (left === 0) break;
  }
  return null;
}

/** The same among backups that were read: `older` are those of the same server, the newest first. */
export function pickFullerBackup(manifest: Manifest, older: readonly Manifest[]): Manifest | null {
  const own = contentsOf(manifest);
  return older.slice(0, maxManifestsFor(own)).find((each) => !canReplace(own, contentsOf(each), noteworthy)) ?? null;
}

/** A server whose newest backup is empty, though an older one holds data. */
export interface EmptiedServer {
  target: string;
  id: string;
  at: string;
  full: { id: string; at: string; keys: number };
}

const maxNewest = 32;

/** `ids`: those of regular backups, the newest first. */
export async function emptiedServers(
  store: BackupStore,
  ids: readonly string[],
  signal: AbortSignal,
): Promise<EmptiedServer[]> {
  const read = await Promise.all(ids.slice(0, maxNewest).map((id) => readManifest(store, id, signal)));
  // IDs don't show which of two backups of the same second is newer.
  const inOrder = read
    .filter((manifest) => manifest !== null)
    .toSorted((one, other) => other.createdAt.localeCompare(one.createdAt));
  const newest = Map.groupBy(inOrder, ({ target }) => target);
  const emptied: EmptiedServer[] = [];
  for (const [target, [last]] of newest) {
    if (last === undefined) continue;
    const own = contentsOf(last);
    if (own.keys > 0 || own.isUncounted) continue;
    const full = await findFullerBackup(store, last, signal);
    if (full === null) continue;
    const { id, createdAt } = full;
    emptied.push({ target, id: last.id, at: last.createdAt, full: { id, at: createdAt, keys: contentsOf(full).keys } });
  }
  return emptied;
}

export const fullerDocument = (fuller: Manifest | null): { id: string; keys: number } | null =>
  fuller && { id: fuller.id, keys: contentsOf(fuller).keys };
