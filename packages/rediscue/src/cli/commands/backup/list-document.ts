import { archivedSpan } from '../../../data/archive/restore.ts';
import type { BackupListing } from '../../../data/backup/catalogue.ts';
import { pickFullerBackup } from '../../../data/backup/emptied.ts';
import type { KeptBackup } from '../../../data/backup/manifest.ts';
import type { BackupStore } from '../../../data/backup/stores/index.ts';
import { total } from '../../../data/backup/total.ts';

/** What `backup list --json` prints. More may be added. */
export async function listDocument(store: BackupStore, { backups, damaged }: BackupListing, signal: AbortSignal) {
  const targets = Map.groupBy(backups.filter(isRegular), ({ manifest }) => manifest.target);
  const archived = await Promise.all(
    [...targets].map(async ([target, own]) => {
      const span = await archivedSpan({ store, decrypt: null }, own, signal);
      return span === null ? [] : [{ target, from: span.from.toISOString(), until: span.until.toISOString() }];
    }),
  );
  return {
    schema: 1,
    store: store.address,
    backups: backups.map((backup) => {
      const { manifest, verified } = backup;
      const { id, createdAt, incident, target, server, encryption } = manifest;
      const { keys, stored, source } = total(manifest);
      return {
        ...{ id, createdAt, incident, target, server, keys, bytes: stored, sourceBytes: source },
        ...{ verifiedAt: verified?.verifiedAt ?? null, encryption },
        /** The last one before it that holds far more; null if it did not shrink. */
        fullerBefore: fullerBefore(backup, targets.get(target) ?? []),
      };
    }),
    damaged: damaged.map(({ id }) => id),
    archived: archived.flat(),
  };
}

/** Those for incidents hold what a restore replaced. */
const isRegular = ({ manifest }: KeptBackup): boolean => !manifest.incident;

function fullerBefore({ manifest }: KeptBackup, all: readonly KeptBackup[]): { id: string; keys: number } | null {
  const older = all.filter(({ manifest: other }) => other.createdAt < manifest.createdAt);
  const found = manifest.incident
    ? null
    : pickFullerBackup(
        manifest,
        older.map((each) => each.manifest),
      );
  return found && { id: found.id, keys: total(found).keys };
}
