import { createDecryption, type DecryptionKeys } from '../encryption/index.ts';
import type { BackupStore } from '../stores/index.ts';
import type { Manifest } from './manifest.ts';
import type { ReadableStore } from './shard-content.ts';

/** Prepares a store for reading a backup with the given keys. Throws if the backup needs a key and none was given. */
export async function readableStore(
  store: BackupStore,
  { encryption }: Pick<Manifest, 'encryption'>,
  keys: DecryptionKeys,
): Promise<ReadableStore> {
  const isNeeded = encryption !== null || keys.identityFiles.length > 0 || keys.passphraseFile !== undefined;
  return { store, decrypt: isNeeded ? await createDecryption(keys) : null };
}
