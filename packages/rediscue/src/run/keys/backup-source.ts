import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { plural } from '../../common/text/plural.ts';
import { quoted } from '../../common/text/quoted.ts';
import { findBackup } from '../../data/backup/catalogue/index.ts';
import { createDecryption, type DecryptionKeys } from '../../data/backup/encryption/index.ts';
import type { Manifest } from '../../data/backup/format/manifest.ts';
import type { ReadableStore } from '../../data/backup/format/shard-content.ts';
import { openStore } from '../../data/backup/stores/index.ts';
import type { Tools } from '../servers/tools.ts';

/** Where a run finds a backup. Keys are in files, which the journal names. */
export const BackupSource = z.object({
  /** A whole path, or `s3://…`. */
  store: z.string(),
  id: z.string(),
  identityFiles: z.array(z.string()),
  passphraseFile: z.string().nullable(),
  isEncrypted: z.boolean(),
  /** The run's own folder has the data, as they were at another point in time. */
  isRebuilt: z.boolean(),
  /** A later time, to which the archive leads: a server of its own replays it when it is needed. */
  point: z
    .object({
      at: z.string(),
      occurrence: z.number().exactOptional(),
      program: z.string(),
      /** The program of the server's container, in case the other one can't load the backup. */
      image: z.string().exactOptional(),
      scratch: z.string(),
    })
    .nullable()
    .default(null),
});
export type BackupSource = z.infer<typeof BackupSource>;

/** The data of a point in time, below the folder of a run. */
export const rebuiltFolder = 'point-in-time';
export const rebuiltManifest = 'point-in-time.json';

export const keysOf = ({ isEncrypted, identityFiles, passphraseFile }: BackupSource): DecryptionKeys | null =>
  isEncrypted || identityFiles.length > 0 || passphraseFile !== null
    ? { identityFiles, passphraseFile: passphraseFile ?? undefined }
    : null;

/** What a plan calls it. */
export const dataName = ({ id, point }: BackupSource): string =>
  point === null ? `backup ${id}` : `the data of ${point.at}`;

/** `keys` are those of the backup. How many there were later shows only when the archive is replayed. */
export const keysIn = ({ point }: BackupSource, keys: number): string =>
  point === null ? plural(keys, 'key') : 'the keys of that time';

/** The command that restores it, if there is one: the ID of data that was rebuilt names other data. */
export function restoreCommands(
  { id, store, identityFiles, passphraseFile, isRebuilt, point }: BackupSource,
  ...to: ['--to' | '--dir', string]
): string[] {
  if (isRebuilt) return [];
  const keys = [...(point ? ['--at', point.at] : []), ...identityFiles.flatMap((file) => ['--identity', file])];
  if (point?.occurrence !== undefined) keys.push('--occurrence', String(point.occurrence));
  if (passphraseFile !== null) keys.push('--passphrase-file', passphraseFile);
  return [['rediscue', 'backup', 'restore', id, '--store', store, ...keys, ...to].map(quoted).join(' ')];
}

/** `extras`: where the saved users and configuration are. */
export async function openBackup(
  source: BackupSource,
  { environment, folder, signal }: Pick<Tools, 'environment' | 'folder' | 'signal'>,
): Promise<{ readable: ReadableStore; manifest: Manifest; extras: ReadableStore }> {
  const store = await openStore(source.store, environment);
  const keys = keysOf(source);
  const extras = { store, decrypt: keys && (await createDecryption(keys)) };
  if (!source.isRebuilt)
    return { readable: extras, extras, manifest: (await findBackup(store, source.id, signal)).manifest };
  const manifest: Manifest = JSON.parse(await readFile(join(folder, rebuiltManifest), 'utf8'));
  return { readable: { store: await openStore(join(folder, rebuiltFolder), {}), decrypt: null }, extras, manifest };
}

/** Once it is restored: it is as large as the data, and not encrypted. Its manifest stays. */
export const dropRebuilt = (folder: string): Promise<void> =>
  rm(join(folder, rebuiltFolder), { recursive: true, force: true });
