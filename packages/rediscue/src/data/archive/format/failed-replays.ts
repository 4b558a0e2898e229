import { textContent } from '../../backup/format/objects.ts';
import type { BackupStore } from '../../backup/stores/index.ts';

const folder = 'archive/failed-replays/';

/** The IDs of the backups after which a test found a part of the archive missing or damaged. */
export async function listFailedReplays(store: BackupStore, signal: AbortSignal): Promise<Set<string>> {
  const ids = new Set<string>();
  for await (const { name } of store.list(folder, { signal })) ids.add(name.slice(folder.length));
  return ids;
}

export async function addFailedReplays(store: BackupStore, ids: readonly string[], signal: AbortSignal): Promise<void> {
  const known = await listFailedReplays(store, signal);
  for (const id of ids) if (!known.has(id)) await store.put(`${folder}${id}`, textContent('\n'), { signal });
}

export async function removeFailedReplay(store: BackupStore, id: string, signal: AbortSignal): Promise<void> {
  await store.remove(`${folder}${id}`, { signal });
}
