import { listBackups } from '../../backup/catalogue/index.ts';
import { completeAt } from '../../backup/format/manifest.ts';
import type { BackupStore } from '../../backup/stores/index.ts';
import { type ArchivedSpan, archivedSpan } from './archived-until.ts';

/**
 * Between which times the data of a target can be restored. Null: there is no backup to start from, so that nothing can
 * be restored, whatever else is stored. Only names and manifests are read.
 */
export async function coverageOf(
  store: BackupStore,
  target: string,
  signal: AbortSignal,
): Promise<ArchivedSpan | null> {
  const { backups } = await listBackups(store, signal);
  const own = backups.filter(({ manifest }) => manifest.target === target && !manifest.incident);
  const span = await archivedSpan({ store, decrypt: null }, own, signal);
  const [newest] = own;
  if (span !== null || newest === undefined) return span;
  const at = completeAt(newest.manifest);
  return { from: at, until: at };
}
