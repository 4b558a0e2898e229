import { jsonText } from '../../../common/json-text.ts';
import { milliseconds, plural } from '../../../common/text/layout.ts';
import { verifyWithAnyProgram } from '../../../data/backup/any-program.ts';
import { findBackup } from '../../../data/backup/catalogue.ts';
import { noteDamage } from '../../../data/backup/damage-notes.ts';
import { findFullerBackup } from '../../../data/backup/emptied.ts';
import { explainInterruption } from '../../../data/backup/explain-interruption.ts';
import { findStrays, strayDocument, strayLines } from '../../../data/backup/restore/stray-keys.ts';
import { skippedDocument, skippedLines } from '../../../data/backup/skipped-lines.ts';
import { verifyBackup } from '../../../data/backup/verify.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { sentences } from '../../sentences.ts';
import { existingStore } from './chosen-store.ts';
import { fullerDocument, fullerLines } from './fuller.ts';
import { matchText } from './newer-data.ts';
import type { verifyOptions } from './options.ts';
import { readableStore } from './readable-store.ts';
import { refuseFile } from './refuse-file.ts';
import { scratchOf } from './scratch.ts';

export async function runVerify(
  { arguments: [id = 'latest'], options }: Call<typeof verifyOptions>,
  world: World,
): Promise<Outcome> {
  const { signal } = world;
  await refuseFile(id, world);
  const store = await existingStore(options.store, world);
  const backup = await findBackup(store, id, signal);
  const { program, scratch } = await scratchOf(options, world);
  const readable = await readableStore(store, backup.manifest, options);
  await using _noted = { [Symbol.asyncDispose]: () => noteDamage(store, world.folder, signal) };
  let step = '';
  using _ = world.progress(() => `Verifying ${backup.manifest.id}: ${step}`);
  const onStep = (next: string) => {
    step = next;
  };
  const verify = options.server === undefined ? verifyWithAnyProgram : verifyBackup;
  const verified = await explainInterruption(signal, 'the temporary server was deleted', () =>
    verify({ readable, backup, program, scratch, onStep, signal }),
  );
  const proven = backup.manifest.id;
  const fuller = await findFullerBackup(store, backup.manifest, signal).catch(() => null);
  const strayKeys = strayDocument(await findStrays(readable, backup.manifest, signal));
  if (options.json) {
    const document = {
      ...verified,
      id: proven,
      fullerBackup: fullerDocument(fuller),
      ...skippedDocument(backup),
      ...(strayKeys && { strayKeys }),
    };
    return { status: 0, stdout: jsonText(document) };
  }
  const proof =
    `Restored ${plural(verified.keys, 'key')} to a temporary server (${verified.server}) in ` +
    `${milliseconds(verified.durationMs)}. ${matchText(verified)}`;
  const text = [
    `Verified backup ${proven}`,
    proof,
    ...strayLines(strayKeys),
    ...skippedLines(backup),
    ...fullerLines(backup.manifest, fuller),
    '',
  ].join('\n');
  return { status: 0, stdout: sentences(text, world.stdout) };
}
