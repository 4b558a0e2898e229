import { minuteMs, parseDuration } from '../../../common/duration.ts';
import { errors } from '../../../common/errors.ts';
import { isInFuture } from '../../../common/is-in-future.ts';
import { jsonText } from '../../../common/json-text.ts';
import { plural } from '../../../common/plural.ts';
import { printable } from '../../../common/printable.ts';
import { age, milliseconds } from '../../../common/text/layout.ts';
import { upperFirst } from '../../../common/text/letter-case.ts';
import { archivedUntil, planReplay, rehearseIfRoom, usualNames } from '../../../data/archive/restore.ts';
import { findBackup } from '../../../data/backup/catalogue.ts';
import { existingStore } from '../../../data/backup/chosen-store.ts';
import { noteDamage } from '../../../data/backup/damage-notes.ts';
import { type DrillRecord, drillRestore } from '../../../data/backup/drill.ts';
import { findFullerBackup, fullerDocument } from '../../../data/backup/emptied.ts';
import { explainInterruption } from '../../../data/backup/explain-interruption.ts';
import { readableStore } from '../../../data/backup/readable-store.ts';
import { refuseFile } from '../../../data/backup/refuse-file.ts';
import { scratchOf } from '../../../data/backup/scratch.ts';
import { skippedDocument, skippedLines } from '../../../data/backup/skipped-lines.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { limitsOf, recorded } from '../../drills/record.ts';
import { fullerLines } from './fuller.ts';
import { matchText } from './newer-data.ts';
import { decryptionKeys, type drillOptions } from './options.ts';

export async function runDrill(
  { arguments: [id = 'latest'], options }: Call<typeof drillOptions>,
  world: World,
): Promise<Outcome> {
  const recoveryWithin = limit('recovery-within', options['recovery-within']);
  const lossWithin = limit('loss-within', options['loss-within']);
  const { signal } = world;
  await refuseFile(id, world);
  const store = await existingStore(options.store, world);
  const backup = await findBackup(store, id, signal);
  const { program, scratch } = await scratchOf(options, world);
  const readable = await readableStore(store, backup.manifest, decryptionKeys(options));
  await using _noted = { [Symbol.asyncDispose]: () => noteDamage(store, world.folder, signal) };
  let step = '';
  using _ = world.progress(() => `Restoring ${backup.manifest.id}: ${step}`);
  const onStep = (next: string) => {
    step = next;
  };
  const replayArchive = async () => {
    const { manifest, routes } = await planReplay(readable, [backup], { at: 'latest' }, signal);
    const usualName = usualNames(null, null, signal);
    const request = { readable, manifest, routes, usedBytes: null, program, scratch, usualName, onStep, signal };
    const done = await rehearseIfRoom(request);
    return typeof done === 'string'
      ? { keys: null, durationMs: null, notTested: done }
      : { keys: done.keys, durationMs: done.durationMs, notTested: null };
  };
  const limits = limitsOf({ 'recovery-within': options['recovery-within'], 'loss-within': options['loss-within'] });
  return await recorded({ drill: 'restore', target: backup.manifest.target, limits }, world, async () => {
    const drill = await explainInterruption(signal, 'the temporary server was deleted', async () =>
      drillRestore(store, {
        readable,
        backup,
        archivedUntil: await archivedUntil(readable, backup, signal),
        replayArchive,
        program,
        scratch,
        onStep,
        signal,
      }),
    );
    const { recoveryMs, lossMs, keys, server } = drill;
    const fuller = await findFullerBackup(store, backup.manifest, signal).catch(() => null);
    const isSlow = (recoveryMs ?? 0) > recoveryWithin;
    // A loss that nobody knows is not within a limit.
    const isLossUnknown = drill.archivedUntil === null && isInFuture(backup.manifest.createdAt, Date.now());
    const isOld = isLossUnknown ? Number.isFinite(lossWithin) : lossMs > lossWithin;
    const status = isSlow || isOld ? 1 : 0;
    const recovery = milliseconds(recoveryMs ?? 0);
    const lost = lossMs < minuteMs ? milliseconds(lossMs) : age(lossMs / 1000);
    const summaries = [
      ...(isSlow ? [`The restore took ${recovery}, which is over the limit of ${options['recovery-within']}.`] : []),
      ...(isOld && isLossUnknown ? ["The backup is dated in the future, so it's unknown what would be lost."] : []),
      ...(isOld && !isLossUnknown
        ? [`The writes of the last ${lost} would be lost, which is over the limit of ${options['loss-within']}.`]
        : []),
      `Backup ${drill.backup} was restored in ${recovery}.`,
    ];
    const found = { summary: summaries[0] ?? '', recoveryMs, lossMs };
    if (options.json) {
      const document = {
        ...drill,
        isRecoveryInTime: !isSlow,
        isLossInBounds: !isOld,
        fullerBackup: fullerDocument(fuller),
        ...skippedDocument(backup),
      };
      return { outcome: { status, stdout: jsonText(document) }, found };
    }
    const stdout = [
      `Restored backup ${drill.backup} of ${drill.target}. ${matchText(drill)}`,
      `Recovery time: ${recovery}, until ${server} answered with all ` +
        `data (${plural(keys ?? 0, 'key')})${isSlow ? `. That is over the limit of ${options['recovery-within']}.` : ''}`,
      isLossUnknown
        ? 'Data loss: unknown'
        : `Data loss: the writes of the last ${lost}, since ` +
          `${drill.archivedUntil === null ? 'the backup' : 'the end of the archive'}` +
          `${isOld ? `. That is over the limit of ${options['loss-within']}.` : ''}`,
      ...archiveLines(drill),
      ...skippedLines(backup),
      ...fullerLines(backup.manifest, fuller),
      '',
    ].join('\n');
    return { outcome: { status, stdout }, found };
  });
}

function archiveLines({ archive }: DrillRecord): string[] {
  if (archive === null) return [];
  if (archive.notTested !== null) return [`Archive: not tested. ${upperFirst(archive.notTested)}.`];
  return [
    `Archive: restored to its end in ${milliseconds(archive.durationMs ?? 0)} (${plural(archive.keys ?? 0, 'key')})`,
  ];
}

/** Throws `cli/bad-value`. Without a limit there is none. */
function limit(option: string, text: string | undefined): number {
  const ms = text === undefined ? Number.POSITIVE_INFINITY : parseDuration(text);
  if (ms === null)
    throw errors.badValue({
      option: `--${option}`,
      value: printable(text ?? ''),
      right: 'Use a duration such as 15m, 24h or 7d.',
    });
  return ms;
}
