import { manifestOf } from '../catalogue/identity.ts';
import type { BackupStore } from '../stores/index.ts';

/**
 * The manifest goes first: an interrupted removal leaves no backup that looks complete, and the next sweep removes the
 * rest.
 */
export async function removeBackup(store: BackupStore, id: string, signal: AbortSignal): Promise<void> {
  await store.removeLink?.(id);
  await store.remove(manifestOf(id), { signal });
  const rest: string[] = [];
  for await (const { name } of store.list(`${id}/`, { signal })) rest.push(name);
  for (const name of rest) await store.remove(name, { signal });
}
