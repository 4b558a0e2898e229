import type { Context, Progress } from '../../common/command/context.ts';
import { noteDamage } from '../backup/catalogue/damage-notes.ts';
import { findFullerBackup, fullerDocument } from '../backup/catalogue/emptied.ts';
import { findBackup } from '../backup/catalogue/index.ts';
import { refuseFile } from '../backup/catalogue/refuse-file.ts';
import { skippedDocument } from '../backup/catalogue/skipped-lines.ts';
import type { DecryptionKeys } from '../backup/encryption/index.ts';
import { explainInterruption } from '../backup/explain-interruption.ts';
import { readableStore } from '../backup/format/readable-store.ts';
import { findStrays, strayDocument } from '../backup/restore/stray-keys.ts';
import { imageOf, verifyWithAnyProgram } from '../backup/scratch/any-program.ts';
import { type ScratchChoice, scratchOf } from '../backup/scratch/index.ts';
import { existingStore } from '../backup/stores/chosen-store.ts';
import { verifyBackup } from '../backup/verify.ts';

export interface VerifyBackupRequest extends DecryptionKeys, ScratchChoice, Progress {
  /** An ID, or `latest`. */
  backup: string;
  store?: string | undefined;
}

/** `rediscue backup verify`. Throws if the backup can't be restored, or its data differs. */
export async function verifyStored(request: VerifyBackupRequest, context: Context) {
  const { signal } = context;
  await refuseFile(request.backup, context);
  const store = await existingStore(request.store, context);
  const backup = await findBackup(store, request.backup, signal);
  // Without a suitable server on this machine, the project's container may have one.
  const ofProject = async () => {
    const { oneTarget } = await import('../../stack/one-target.ts');
    return oneTarget(undefined, context).catch(() => null);
  };
  const { program, scratch } = await scratchOf(request, context).catch(async () =>
    scratchOf(request, context, await ofProject()),
  );
  const readable = await readableStore(store, backup.manifest, request);
  await using _noted = { [Symbol.asyncDispose]: () => noteDamage(store, context.folder, signal) };
  let step = '';
  using _ = request.progress?.(() => `Verifying ${backup.manifest.id}: ${step}`);
  const onStep = (next: string) => {
    step = next;
  };
  const verify = request.server === undefined ? verifyWithAnyProgram : verifyBackup;
  const verified = await explainInterruption(signal, 'the temporary server was deleted', () =>
    verify({ readable, backup, program, scratch, onStep, signal }, async () => imageOf(await ofProject(), signal)()),
  );
  const fuller = await findFullerBackup(store, backup.manifest, signal).catch(() => null);
  const strayKeys = strayDocument(await findStrays(readable, backup.manifest, signal));
  const document = {
    ...verified,
    id: backup.manifest.id,
    fullerBackup: fullerDocument(fuller),
    ...skippedDocument(backup),
    ...(strayKeys && { strayKeys }),
  };
  return { document, backup, fuller };
}
