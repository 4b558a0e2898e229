import { cp, rename, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { Context } from '../../../common/command/context.ts';
import type { DecryptionKeys } from '../../../data/backup/encryption/index.ts';
import { keyFileName } from '../../../data/backup/encryption/key-files.ts';
import type { Manifest } from '../../../data/backup/format/manifest.ts';
import type { ReadableStore } from '../../../data/backup/format/shard-content.ts';
import type { BackupStore } from '../../../data/backup/stores/index.ts';
import { type BackupSource, rebuiltFolder, rebuiltManifest } from '../../keys/backup-source.ts';
import type { SourceFields } from './document.ts';

/** The backup that is restored. For a point in time it was made from an older one and the archive. */
export interface RestoreSource {
  readable: ReadableStore;
  manifest: Manifest;
  /** Its server, time and id, for texts. */
  title: string;
  /** What a person should know of the point in time. */
  notes: readonly string[];
  /** The same for programs. */
  about: SourceFields;
  /** Where the saved users and configuration are: a backup made for a point in time has none of its own. */
  extras: ReadableStore;
  /** An older backup with data that this one lacks; null if there is none, or for a point in time. */
  fuller: Manifest | null;
  /** Where it came from, and where the current data is saved before it is replaced. */
  store: BackupStore;
  /** The same for the journal of a run. */
  inJournal: BackupSource;
}

/** How a journal names a backup: keys by the whole paths of their files. */
export const sourceInJournal = (
  store: string,
  { id, encryption }: Manifest,
  isRebuilt: boolean,
  { identityFiles, passphraseFile: passphrase }: DecryptionKeys,
  { folder }: Context,
): BackupSource => ({
  store,
  id,
  isRebuilt,
  identityFiles: identityFiles.map((file) => resolve(folder, keyFileName(file))),
  passphraseFile: passphrase === undefined ? null : resolve(folder, passphrase),
  isEncrypted: encryption !== null,
  point: null,
});

/** Moves the data of a point in time into the folder of the run that restores it. */
export async function keepRebuilt({ readable, manifest, inJournal }: RestoreSource, folder: string): Promise<void> {
  if (!inJournal.isRebuilt) return;
  await writeFile(join(folder, rebuiltManifest), JSON.stringify(manifest), { mode: 0o600 });
  const [from, to] = [readable.store.address, join(folder, rebuiltFolder)];
  // The temporary folder may be on another disk.
  await rename(from, to).catch(() => cp(from, to, { recursive: true }));
}
