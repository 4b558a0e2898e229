import { isRediscueError } from '../../../common/errors/errors.ts';
import type { Target } from '../../../redis/target/index.ts';
import { findBackup } from '../catalogue/index.ts';
import { createBackup } from '../create/index.ts';
import { createDecryption, createEncryptionLike, type DecryptionKeys } from '../encryption/index.ts';
import { backupErrors } from '../errors.ts';
import { explainInterruption } from '../explain-interruption.ts';
import { gapErrors } from '../gap/errors.ts';
import type { Gap } from '../gap/gap.ts';
import { imageOf, verifyWithAnyProgram } from '../scratch/any-program.ts';
import { storeErrors } from '../stores/errors.ts';
import type { BackupStore } from '../stores/index.ts';
import { withHint } from '../stores/no-room.ts';

interface SafetyCopyRequest {
  target: Target;
  store: BackupStore;
  /** Those of the backup that is restored: what was encrypted must not be stored in clear beside it. */
  keys: DecryptionKeys | null;
  /** The server program that is tried first, and the folder for its scratch server. Null: it is not verified. */
  safety: { program: string; scratch: string } | null;
  /** Records the writes after the copy. */
  gap: Pick<Gap, 'follow' | 'noteCopy'>;
  /** It must be possible to write it to a running server. */
  isForUndo: boolean;
  signal: AbortSignal;
}

/** Backs up a server before its data is replaced. Returns the ID of the backup. Throws `backup/no-way-back`. */
export const saveCurrentData = ({
  target,
  store,
  keys,
  safety,
  gap,
  isForUndo,
  signal,
}: SafetyCopyRequest): Promise<string> =>
  explainInterruption(signal, `${target.fact.name} is unchanged`, async () => {
    const encrypt = keys === null ? null : await createEncryptionLike(keys);
    const follow = (shard: number) => gap.follow(shard);
    const onProgress = () => undefined;
    const manifest = await createBackup({ target, store, encrypt, incident: true, follow, onProgress, signal });
    const readable = { store, decrypt: keys === null ? null : await createDecryption(keys) };
    await gap.noteCopy(manifest, readable);
    const { id } = manifest;
    const [newer] = manifest.shards.flatMap(({ notAnalysed }) => notAnalysed ?? []);
    if (isForUndo && newer) throw gapErrors.noWayBack({ server: target.fact.name, why: newer.why, id });
    if (safety === null) return id;
    const backup = await findBackup(store, id, signal);
    await verifyWithAnyProgram(
      { ...safety, readable, backup, onStep: () => undefined, signal },
      imageOf(target, signal),
    );
    return id;
  }).catch((error: unknown) => {
    if (isRediscueError(error) && error.code === backupErrors.table.notLoadable.code)
      throw withHint(
        error,
        `${target.fact.name} is unchanged. This is the backup of its current data, which is verified first. Name a ` +
          "program of that server's version with `backup restore --safety-server`. If you don't need that data, add " +
          '--no-backup.',
      );
    const notStored = [storeErrors.table.failed, backupErrors.table.sharedDisk];
    if (!isRediscueError(error) || !notStored.some(({ code }) => code === error.code)) throw error;
    throw withHint(
      error,
      `${target.fact.name} is unchanged: its current data has to be saved there first. If you don't need that data, ` +
        'run `rediscue backup restore` with --no-backup.',
    );
  });
