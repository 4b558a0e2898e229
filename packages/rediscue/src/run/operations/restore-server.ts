import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { isRediscueError } from '../../common/errors/errors.ts';
import { plural } from '../../common/text/plural.ts';
import { explainInterruption } from '../../data/backup/explain-interruption.ts';
import type { Manifest } from '../../data/backup/format/manifest.ts';
import { notDumpedLines } from '../../data/backup/format/not-dumped.ts';
import { readDefinitions } from '../../data/backup/indexes/definitions.ts';
import { readCurrentData } from '../../data/backup/restore/current-data.ts';
import { settleLossOf } from '../../data/backup/restore/settle-loss.ts';
import { strayLines } from '../../data/backup/restore/stray-keys.ts';
import {
  type RestoredData,
  type RestoreToServerRequest,
  restoreToServer,
} from '../../data/backup/restore/to-server.ts';
import { askPrimaries } from '../../data/backup/sources/ask-primaries.ts';
import { assertDiskTakes } from '../../data/backup/sources/server-disk.ts';
import { withHint } from '../../data/backup/stores/no-room.ts';
import { onlyIfUnusable } from '../../data/group/unusable.ts';
import { infoNumber } from '../../facts/servers/info.ts';
import { parseInfo } from '../../redis/index.ts';
import { runErrors } from '../contract/errors.ts';
import { partialFileIn } from '../journal/records.ts';
import { runsOn } from '../journal/restore-lock.ts';
import { BackupSource, dataName, keysIn, openBackup, restoreCommands } from '../keys/backup-source.ts';
import { collisionFiles, openCollisions } from '../keys/late-writes.ts';
import { openData } from '../keys/point-in-time.ts';
import { aftermathLines, failureOf, type RestoredWhole } from '../keys/restored-whole.ts';
import {
  announceIn,
  completeCopies,
  findLaterCopy,
  gapAfter,
  hasGap,
  laterBackups,
  saveAgain,
  saveBeforeUndo,
  saveForUndo,
} from '../keys/safety-copies.ts';
import { defineOperation } from '../plan/operation.ts';
import { typedTarget } from '../servers/by-hand.ts';
import type { Tools } from '../servers/tools.ts';

export const SafetyCopy = z.object({ program: z.string(), scratch: z.string() });

const Input = z.object({
  source: BackupSource,
  /** The target, as reports name it. */
  name: z.string(),
  keys: z.number(),
  /** How many keys are replaced; null: unknown. */
  present: z.number().nullable(),
  isEmpty: z.boolean(),
  /** Restore the rest if the server can't store everything. Otherwise nothing is changed then. */
  acceptsLosses: z.boolean().default(false),
  /** How the current data is verified after it was saved; null: it is not saved. */
  safety: SafetyCopy.nullable(),
});
type Input = z.infer<typeof Input>;

/** Replaces all data of a running server, Sentinel group or cluster by a backup. */
export const restoreServer = defineOperation<typeof Input, { keptAs: string | null }>('restore-server', Input, {
  describe: ({ name, keys, present, isEmpty, safety, source }) => ({
    title: `Replace all data of ${typedTarget(name)} with ${dataName(source)}`,
    changes: [{ what: 'data', from: present === null ? null : plural(present, 'key'), to: keysIn(source, keys) }],
    effect: 'destructive',
    ...(safety === null ? {} : { saves: `a verified backup of the current data, in ${source.store}` }),
    undo: undoText(safety !== null, isEmpty, typedTarget(name)),
    commands: restoreCommands(source, '--to', typedTarget(name)),
    seconds: 5 + Math.round((keys + (present ?? 0)) / 20_000),
  }),
  writesKeys: true,
  loses: ({ safety, isEmpty }, way) => {
    if (way === 'undo' || safety !== null) return { keys: 'own-copy' };
    return isEmpty ? { keys: 'stay' } : { keys: 'on-request', gone: 'the replaced data' };
  },
  save: async (input, tools) => {
    if (input.isEmpty) await assertStillEmpty(input.name, tools);
    return { keptAs: input.safety === null ? null : await saveForUndo(input, 'all', tools) };
  },
  do: async (input, tools, saved, isResumed) => {
    const { source, name, present, acceptsLosses } = input;
    await using opened = await openData(source, tools);
    const { copy, isEmpty, since } = isResumed
      ? await saveBeforeResume(input, tools)
      : { copy: saved.keptAs, isEmpty: input.isEmpty, since: [] };
    // A run of an earlier release doesn't say whether it has replaced anything.
    const mayBeOutdated = saved.keptAs !== null && (await hasGap(saved.keptAs, tools));
    const keptAs = mayBeOutdated ? ((await readOldData(tools)) ?? copy ?? saved.keptAs) : saved.keptAs;
    const { readable, manifest, extras } = opened;
    const indexes = await readDefinitions(extras, manifest, tools.signal);
    const from = { readable, manifest, indexes, keptAs, acceptsLosses, isEmpty };
    const restored = await restore(from, copy, input, tools);
    const has = `${typedTarget(name)} has ${plural(restored.keys, 'key')}, ${comparisonOf(restored)}`;
    return {
      text: withLines(has, [...strayLines(restored.strayKeys), ...aftermathLines(restored), ...since]),
      data: { ...restored, replacedKeys: present, keptAs },
      failure: failureOf(restored),
    };
  },
  // The restore ends with a comparison.
  check: async () => null,
  undo: async (input, tools, saved) => {
    const { source, name } = input;
    const replaced = await readOldData(tools);
    if (replaced === null && saved.keptAs !== null && (await hasGap(saved.keptAs, tools)))
      return `${typedTarget(name)} still has its data: the restore had not begun to replace it`;
    const keptAs = replaced ?? saved.keptAs;
    const { since, earlier } = await saveBeforeUndo(input, 'all', tools);
    const open = (id: string) => openBackup({ ...source, id, isRebuilt: false }, tools);
    const { readable, manifest } = await open(keptAs ?? source.id);
    const later = keptAs && (await findLaterCopy(keptAs, tools));
    // That one has a newer format, in which the server may not take the values of modules.
    const whole = later && !hasModuleValues(manifest) ? (await open(later)).manifest : manifest;
    const old = keptAs === null ? { ...manifest, shards: [] } : whole;
    const indexes = keptAs === null ? [] : await readDefinitions(readable, manifest, tools.signal);
    const restored = await restore(
      { readable, manifest: old, indexes, keptAs, acceptsLosses: true },
      since,
      input,
      tools,
    );
    const now = keptAs === null ? 'is empty again' : `has its old ${plural(restored.keys, 'key')} again`;
    const text = `${typedTarget(name)} ${now}. The data that this replaced is in backup ${since}${earlier}`;
    const lacks = keptAs === null ? [] : notDumpedLines(manifest);
    if (later && whole === manifest) lacks.push(`The last writes before the restore are only in backup ${later}.`);
    return { text: withLines(text, [...lacks, ...aftermathLines(restored)]), failure: failureOf(restored) };
  },
});

const hasModuleValues = ({ shards }: Manifest): boolean =>
  shards.some(({ databases }) => databases.some(({ types }) => 'module' in types || 'array' in types));

/** The text of a step has no period at its end. */
const withLines = (text: string, lines: readonly string[]): string =>
  [text, ...lines.map((line) => line.slice(0, -1))].join('. ');

function comparisonOf({ missing, isCompared, isUnreadable }: RestoredData): string {
  if (missing !== null) return 'and programs were writing to it during the restore';
  if (isUnreadable) return "but they couldn't be compared: the server has no replication, and won't DUMP all keys";
  return isCompared === false ? "but values of modules couldn't be compared" : 'as in the backup';
}

/** A plan for an empty server saves nothing, and somebody may agree to it hours later. Throws `run/plan-outdated`. */
async function assertStillEmpty(name: string, { target, signal }: Tools): Promise<void> {
  const { keys, libraries } = await readCurrentData(target, signal);
  if (keys === 0 && libraries === 0) return;
  const now = keys === null ? 'it is not known whether it still is' : 'has data now';
  throw runErrors.planOutdated({ why: `${typedTarget(name)} was empty, and ${now}`, runbook: 'restore-backup' });
}

/** Names the safety copy of the first attempt that has replaced anything. */
const oldDataFileIn = ({ folder }: Tools): string => join(folder, 'old-data.txt');
const readOldData = async (tools: Tools): Promise<string | null> =>
  (await readFile(oldDataFileIn(tools), 'utf8').catch(() => '')) || null;

/** The restore empties the server again, and the app may have written for hours. `since`: sentences for the result. */
async function saveBeforeResume(
  input: Input,
  tools: Tools,
): Promise<{ copy: string | null; isEmpty: boolean; since: string[] }> {
  await completeCopies(input, tools);
  const { keys, libraries } = await readCurrentData(tools.target, tools.signal);
  const isEmpty = keys === 0 && libraries === 0;
  const lost: string[] = [];
  let copy: string | null = null;
  try {
    if (!isEmpty) copy = await saveAgain(input, 'all', tools);
  } catch (error) {
    if (tools.signal.aborted || !isRediscueError(error)) throw error;
    if (!tools.acceptsDataLoss && !isWaived(input))
      throw runErrors.notPossible({
        why: `what was written since the interruption can't be saved: ${error.message}`,
        instead: 'If you can lose that, add --accept-data-loss.',
      });
    lost.push("What was written since the interruption couldn't be saved, and is lost.");
  }
  const ids = await laterBackups(tools);
  const saved = ids.map((id) => `What was written while the restore was interrupted is in backup ${id}.`);
  return { copy, isEmpty, since: [...saved, ...lost] };
}

const isWaived = ({ safety, isEmpty }: Input): boolean => safety === null && !isEmpty;

function undoText(isSaved: boolean, isEmpty: boolean, name: string): string | null {
  if (isSaved) return 'Save the current data, and restore the old data';
  return isEmpty ? `Save the current data, and empty ${name} again` : null;
}

/** `copy`: the backup that was just made of what is replaced. */
async function restore(
  from: Pick<RestoreToServerRequest, 'readable' | 'manifest' | 'indexes' | 'keptAs' | 'acceptsLosses' | 'isEmpty'>,
  copy: string | null,
  input: Input,
  tools: Tools,
): Promise<RestoredWhole> {
  const { target, signal, progress, acceptsDataLoss, folder } = tools;
  const { manifest, keptAs } = from;
  const { name } = input;
  // The copy of the current data may have taken space since the plan.
  if (!acceptsDataLoss) await assertDiskTakes(manifest, target, signal);
  const all = manifest.shards.reduce((sum, shard) => sum + shard.keys, 0);
  const onProgress = ({ step, keys }: { step: string; keys: number }) =>
    progress(`Restoring ${manifest.id}: ${keys === 0 ? step : `${step}, ${keys} of ${all} keys`}`);
  const wayBack = `its old data is in backup ${keptAs}. Only \`rediscue undo\` adds the last writes to that`;
  const left = `${name} has only part of the backup${keptAs === null ? '' : `; ${wayBack}`}`;
  const onEmptying = async () => {
    if (keptAs !== null && (await readOldData(tools)) === null)
      await writeFile(oldDataFileIn(tools), keptAs, { mode: 0o600, flush: true });
    await writeFile(partialFileIn(folder), '', { mode: 0o600, flush: true });
  };
  const lacks: string[] = [];
  const complete = () =>
    completeCopies(input, tools, (why) => lacks.push(why)).then(
      () => null,
      (error: unknown) => {
        if (signal.aborted || !isRediscueError(error)) throw error;
        return `${error.message}. ${error.hint?.replace(/\.$/, '')}`;
      },
    );
  let lastCopy: string | null = null;
  const saveAll = async (): Promise<boolean> => {
    const id = await saveAgain(input, 'some', tools).catch(onlyIfUnusable(signal));
    if (id !== null && !(await gapAfter(id)?.beginSome())) lastCopy = id;
    return lastCopy !== null;
  };
  await using late = isWaived(input) && copy === null ? null : await openCollisions(tools);
  return await explainInterruption(signal, left, async () => {
    const write = async () => {
      await using _ = await announceIn(input.source, tools);
      const saving = { gap: gapAfter(copy), late, saveAll, acceptsDataLoss, onEmptying };
      const restored = await restoreToServer({ ...from, ...saving, target, onProgress, signal });
      await gapAfter(lastCopy)?.drain();
      return restored;
    };
    const restored = await write().catch(async (error: unknown) => {
      // The error names the safety copy, which has to be whole then.
      const why = signal.aborted ? null : await complete();
      throw why !== null && isRediscueError(error) ? withHint(error, `${error.hint ?? ''}\nBut ${why}.`.trim()) : error;
    });
    // The data is restored: whatever happens here is no failure of that.
    await Promise.allSettled([settleLossOf(target, signal), settlePartialData(tools)]);
    const failure = await complete();
    const lack = gapAfter(copy)?.lack;
    if (lack) lacks.push(`backup ${copy} lacks the last writes: ${lack}`);
    const incompleteCopy = failure ?? (acceptsDataLoss ? null : (lacks[0] ?? null));
    const laterCopy = copy && (await findLaterCopy(copy, tools));
    const lastWrites = lastCopy && ((await findLaterCopy(lastCopy, tools)) ?? lastCopy);
    const savedWrites = [...(await collisionFiles(tools)), ...(lastWrites === null ? [] : [`backup ${lastWrites}`])];
    return {
      ...restored,
      ...(savedWrites.length > 0 && { savedWrites }),
      ...(late?.uncompared && { leftWrites: late.uncompared }),
      ...(incompleteCopy !== null && { incompleteCopy }),
      ...(acceptsDataLoss && lacks[0] !== undefined && { acceptedLoss: lacks[0] }),
      ...(laterCopy && { laterCopy }),
    };
  });
}

/**
 * Whichever restore had left a part of its data there, the server has whole data now. Projects take turns at one
 * address, so the run of another project counts only if the server was already up then.
 */
async function settlePartialData({ folder, target, project, environment, signal }: Tools): Promise<void> {
  await rm(partialFileIn(folder), { force: true });
  let upSinceMs = 0;
  for await (const { replies } of askPrimaries(target, [['INFO', 'server']], signal)) {
    const seconds = infoNumber(parseInfo(replies[0] ?? null), 'uptime_in_seconds') ?? Number.POSITIVE_INFINITY;
    upSinceMs = Math.max(upSinceMs, Date.now() - (seconds + 2) * 1000);
  }
  const runs = runsOn(target, project, environment).filter(
    (run) => run.project === project || Date.parse(run.record.startedAt) >= upSinceMs,
  );
  // A diagnosis names a marker that stays, such as root's, with the command that removes it.
  await Promise.allSettled(runs.map((run) => rm(partialFileIn(run.folder), { force: true })));
}
