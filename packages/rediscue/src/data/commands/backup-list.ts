import type { Context } from '../../common/command/context.ts';
import { archivedSpan } from '../archive/restore.ts';
import { pickFullerBackup } from '../backup/catalogue/emptied.ts';
import { type BackupListing, findBackup, listBackups } from '../backup/catalogue/index.ts';
import { refuseFile } from '../backup/catalogue/refuse-file.ts';
import { skippedDocument } from '../backup/catalogue/skipped-lines.ts';
import { total } from '../backup/format/contents.ts';
import type { KeptBackup } from '../backup/format/manifest.ts';
import { existingStore } from '../backup/stores/chosen-store.ts';
import type { BackupStore } from '../backup/stores/index.ts';

export interface ListRequest {
  store?: string | undefined;
}

/** The backups of a store. Unlike `backupList`, it doesn't read the archive. */
export async function storedBackups(
  request: ListRequest,
  context: Context,
): Promise<BackupListing & { store: BackupStore }> {
  const store = await existingStore(request.store, context);
  return { store, ...(await listBackups(store, context.signal)) };
}

export type ListDocument = Awaited<ReturnType<typeof backupList>>;

/** `rediscue backup list` */
export async function backupList(request: ListRequest, context: Context) {
  const { store, backups, damaged } = await storedBackups(request, context);
  const targets = Map.groupBy(backups.filter(isRegular), ({ manifest }) => manifest.target);
  const archived = await Promise.all(
    [...targets].map(async ([target, own]) => {
      const span = await archivedSpan({ store, decrypt: null }, own, context.signal);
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
        id,
        createdAt,
        incident,
        target,
        server,
        keys,
        bytes: stored,
        sourceBytes: source,
        verifiedAt: verified?.verifiedAt ?? null,
        encryption,
        /** The last one before it that holds far more; null if it did not shrink. */
        fullerBefore: fullerOlderBackup(backup, targets.get(target) ?? []),
      };
    }),
    damaged: damaged.map(({ id }) => id),
    archived: archived.flat(),
  };
}

/** `rediscue backup show`. `backup` is an ID, or `latest`. */
export async function showBackup(request: ListRequest & { backup: string }, context: Context) {
  await refuseFile(request.backup, context);
  const backup = await findBackup(await existingStore(request.store, context), request.backup, context.signal);
  return { document: { ...backup.manifest, verified: backup.verified, ...skippedDocument(backup) }, backup };
}

/** Those for incidents hold what a restore replaced. */
const isRegular = ({ manifest }: KeptBackup): boolean => !manifest.incident;

function fullerOlderBackup({ manifest }: KeptBackup, all: readonly KeptBackup[]): { id: string; keys: number } | null {
  const older = all.filter(({ manifest: other }) => other.createdAt < manifest.createdAt);
  const found = manifest.incident
    ? null
    : pickFullerBackup(
        manifest,
        older.map((each) => each.manifest),
      );
  return found && { id: found.id, keys: total(found).keys };
}
