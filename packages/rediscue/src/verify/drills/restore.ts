import type { Context, Progress } from '../../common/command/context.ts';
import { errors } from '../../common/errors/errors.ts';
import { age, milliseconds } from '../../common/text/layout.ts';
import { printable } from '../../common/text/printable.ts';
import { isInFuture, minuteMs, parseDuration } from '../../common/time/duration.ts';
import { archivedUntil, planReplay, rehearseIfRoom, usualNames } from '../../data/archive/restore.ts';
import { noteDamage } from '../../data/backup/catalogue/damage-notes.ts';
import { findFullerBackup, fullerDocument } from '../../data/backup/catalogue/emptied.ts';
import { findBackup } from '../../data/backup/catalogue/index.ts';
import { refuseFile } from '../../data/backup/catalogue/refuse-file.ts';
import { skippedDocument } from '../../data/backup/catalogue/skipped-lines.ts';
import { drillRestore } from '../../data/backup/drill.ts';
import { explainInterruption } from '../../data/backup/explain-interruption.ts';
import { readableStore } from '../../data/backup/format/readable-store.ts';
import { scratchOf } from '../../data/backup/scratch/index.ts';
import { existingStore } from '../../data/backup/stores/chosen-store.ts';
import type { VerifyBackupRequest } from '../../data/commands/backup-verify.ts';
import { type Check, fail, failuresOf, judge } from '../../redis/checks/check.ts';
import { runRecorded, type StartedBy } from './drill.ts';

interface RestoreRequest extends Omit<VerifyBackupRequest, keyof Progress>, StartedBy {
  /** Durations, such as `15m`. */
  recoveryWithin?: string | undefined;
  lossWithin?: string | undefined;
}

interface Restored extends Pick<RestoreRequest, 'recoveryWithin' | 'lossWithin'> {
  recoveryMs: number;
  /** Null: unknown. */
  lossMs: number | null;
  isRecoveryInTime: boolean;
  isLossInBounds: boolean;
}

/** The period whose writes would be lost. */
export const lossText = (ms: number): string => (ms < minuteMs ? milliseconds(ms) : age(ms / 1000));

const checks: readonly Check<Restored>[] = [
  {
    name: 'recovery',
    what: 'The restore takes no longer than the limit.',
    run: async ({ isRecoveryInTime, recoveryMs, recoveryWithin }) =>
      isRecoveryInTime
        ? ''
        : fail(`The restore took ${milliseconds(recoveryMs)}, which is over the limit of ${recoveryWithin}.`),
  },
  {
    name: 'loss',
    what: 'The writes that would be lost are no older than the limit.',
    async run({ isLossInBounds, lossMs, lossWithin }) {
      if (isLossInBounds) return '';
      if (lossMs === null) fail("The backup is dated in the future, so it's unknown what would be lost.");
      fail(`The writes of the last ${lossText(lossMs)} would be lost, which is over the limit of ${lossWithin}.`);
    },
  },
];

/** `rediscue drill restore`: restores a backup to a temporary server, and measures that. */
export async function drillBackup(request: RestoreRequest, context: Context & Progress) {
  const { recoveryWithin, lossWithin } = request;
  const recoveryLimitMs = limitOf('--recovery-within', recoveryWithin);
  const lossLimitMs = limitOf('--loss-within', lossWithin);
  const { signal } = context;
  await refuseFile(request.backup, context);
  const store = await existingStore(request.store, context);
  const backup = await findBackup(store, request.backup, signal);
  const { id, target, createdAt } = backup.manifest;
  const { program, scratch } = await scratchOf(request, context);
  const readable = await readableStore(store, backup.manifest, request);
  await using _noted = { [Symbol.asyncDispose]: () => noteDamage(store, context.folder, signal) };
  let step = '';
  using _ = context.progress?.(() => `Restoring ${id}: ${step}`);
  const onStep = (next: string) => {
    step = next;
  };
  const restoring = { readable, program, scratch, onStep, signal };
  const replayArchive = async () => {
    const { manifest, routes } = await planReplay(readable, [backup], { at: 'latest' }, signal);
    const usualName = usualNames(null, null, signal);
    const done = await rehearseIfRoom({ ...restoring, manifest, routes, usedBytes: null, usualName });
    return typeof done === 'string'
      ? { keys: null, durationMs: null, notTested: done }
      : { keys: done.keys, durationMs: done.durationMs, notTested: null };
  };
  const restore = async () => {
    const until = await archivedUntil(readable, backup, signal);
    return drillRestore(store, { ...restoring, backup, archivedUntil: until, replayArchive });
  };
  const run = async () => {
    const drill = await explainInterruption(signal, 'the temporary server was deleted', restore);
    const fuller = await findFullerBackup(store, backup.manifest, signal).catch(() => null);
    const recoveryMs = drill.recoveryMs ?? 0;
    const lossMs = drill.archivedUntil === null && isInFuture(createdAt, Date.now()) ? null : drill.lossMs;
    const verdicts = {
      isRecoveryInTime: recoveryMs <= recoveryLimitMs,
      // An unknown loss is within no limit.
      isLossInBounds: (lossMs ?? Number.POSITIVE_INFINITY) <= lossLimitMs,
    };
    const results = await judge(checks, { ...verdicts, recoveryMs, lossMs, recoveryWithin, lossWithin });
    const [summary = `Backup ${id} was restored in ${milliseconds(recoveryMs)}.`] = failuresOf(results);
    const document = { ...drill, ...verdicts, fullerBackup: fullerDocument(fuller), ...skippedDocument(backup) };
    const entry = { summary, recoveryMs: drill.recoveryMs, lossMs: drill.lossMs };
    return { document, results, entry, backup, fuller, isLossKnown: lossMs !== null };
  };
  const limits = { 'recovery-within': recoveryWithin, 'loss-within': lossWithin };
  return await runRecorded({ name: 'restore', target, limits, guarded: null, run }, request, context);
}

/** Infinite without a limit. Throws `cli/bad-value`. */
function limitOf(option: string, text: string | undefined): number {
  const ms = text === undefined ? Number.POSITIVE_INFINITY : parseDuration(text);
  if (ms !== null) return ms;
  throw errors.badValue({ option, value: printable(text ?? ''), right: 'Use a duration such as 15m, 24h or 7d.' });
}
