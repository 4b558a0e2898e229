import { basename, join } from 'node:path';
import { bytes } from '../../common/text/bytes.ts';
import { plural } from '../../common/text/plural.ts';
import { ago } from '../../diagnose/judge/causes/live/index.ts';
import { copyBeside } from '../../diagnose/judge/causes/persistence/copy-beside.ts';
import { wholeCopyIn } from '../../diagnose/sources/probes/host/whole-copy.ts';
import { type ReadablePart, readablePart } from '../../redis/rdb/index.ts';
import { runErrors } from '../contract/errors.ts';
import type { RepairInput } from '../operations/repair-data.ts';
import { saveData } from '../operations/save-data.ts';
import { choiceNeeded, chosenData, lossUnlessAccepted } from '../plan/data-choice.ts';
import { defineRunbook } from '../plan/runbook.ts';
import { fromReplica } from './steps/from-replica.ts';
import { loadIgnored } from './steps/ignored-snapshot.ts';
import { backupNotes } from './steps/newest-backup.ts';
import {
  damagedServer,
  dataOfStopped,
  readData,
  repairing,
  secondsFor,
  stampOf,
  starting,
  startNote,
} from './steps/stopped-server.ts';

export const repairSnapshot = defineRunbook({
  name: 'repair-snapshot',
  what: 'Load a damaged or ignored snapshot',
  fits: ['persistence/snapshot-corrupt', 'persistence/restore-shadowed'],
  minutes: 2,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: {
    use: {
      what: 'If a whole copy is beside the snapshot: copy, or readable for the rest of the damaged file.',
      example: 'copy',
    },
    'accept-data-loss': { what: "yes: also if keys that can't be read are lost.", example: 'yes' },
  },
  plan: async (situation, given) => {
    const use = chosenData(given.use, ['copy', 'readable']);
    const ignored = await loadIgnored(situation);
    if (ignored !== null) return ignored;
    const { at, fault } = damagedServer(situation, ['persistence/snapshot-corrupt'], 'snapshot');
    const seconds = secondsFor(fault.file?.bytes ?? 0);
    if (fault.isLive)
      return {
        title: `Replace the damaged snapshot of ${at.subject}`,
        operations: [saveData({ server: at.subject, what: 'snapshot', runId: at.info('run_id') ?? null, seconds })],
        notes: [`${at.subject} still has all its data in memory. Nothing is lost.`],
      };
    const { signal } = situation.tools;
    const data = await dataOfStopped(at, signal);
    const whole = use === undefined ? fromReplica(at, data) : null;
    if (whole !== null) return whole;
    const { folder, names } = data;
    const file = join(folder, names.snapshot);
    const part = await readData(data, (here) => readablePart(join(here, names.snapshot), 'snapshot', signal), signal);
    const planOf = async (
      repair: Pick<RepairInput, 'title' | 'from' | 'to' | 'copy'>,
      losses: string[],
      lost: string | undefined,
    ) => {
      const start = starting(at, seconds, { loads: 'snapshot', container: data.container });
      const keptIn = `before-repair-${stampOf(at.nowMs)}`;
      return {
        title: `Repair the snapshot of ${at.subject}`,
        operations: [...repairing(at, { ...data, what: 'snapshot', seconds, keptIn, ...repair }), ...start],
        loss: lost === undefined ? undefined : lossUnlessAccepted(lost, 'repair-snapshot', given),
        notes: [...losses, ...(await backupNotes(situation)), ...startNote(start, at)],
      };
    };
    // A diagnosis has no time to check a large copy.
    const copy = data.container || part?.isWhole ? null : await wholeCopyIn(folder, names.snapshot, () => ({ signal }));
    const copyWords = copy && `${copy.file} (${plural(copy.keys ?? 0, 'key')}, written ${ago(at, copy.modifiedAt)})`;
    if (copy === null && use === 'copy' && !part?.isWhole)
      throw runErrors.notPossible({
        why: `no whole copy was found beside ${file}`,
        instead: 'Keep what can be read: rediscue run repair-snapshot',
      });
    if (copy && part?.keys && use === undefined) {
      const written = ago(at, fault.file?.modifiedAt ?? null);
      const sets = [
        { use: 'readable', words: `what can be read of ${file} (${plural(part.keys, 'key')}, written ${written})` },
        { use: 'copy', words: `the whole copy ${copyWords}` },
      ];
      // The diagnosis prints these below its own suggestion, so that one comes first.
      throw choiceNeeded('repair-snapshot', at.subject, copyBeside(at)?.isBetter ? sets.toReversed() : sets, given);
    }
    if (copy && use !== 'readable')
      return planOf(
        {
          title: `Replace ${file} with its copy`,
          from: 'damaged',
          to: plural(copy.keys ?? 0, 'key'),
          copy: basename(copy.file),
        },
        [
          `The copy is ${copyWords}. Later writes are lost.`,
          `The damaged file is kept. It has ${plural(part?.keys ?? 0, 'readable key')}.`,
        ],
        `writes since ${copyWords} are lost`,
      );
    if (part === null)
      throw runErrors.notPossible({
        why: `this version of Rediscue can't read the newer format of ${file}`,
        instead: 'Keep the file. Update Rediscue, or restore a backup: rediscue run restore-backup',
      });
    if (part.isWhole || part.keys === 0)
      throw runErrors.notPossible({
        why: part.isWhole ? `${file} can be read` : `nothing in ${file} can be read`,
        instead: 'Restore a backup: rediscue run restore-backup',
      });
    const { keys, announced } = part;
    const from = announced === null ? bytes(fault.file?.bytes ?? 0) : plural(announced, 'key');
    return planOf(
      { title: `Keep what can be read of ${file}`, from, to: plural(keys, 'key') },
      [...lossNotes(part), ...(copy ? [`${copy.file} isn't used, and may have the lost keys.`] : [])],
      part.isOnlyChecksum ? undefined : lossNotes(part)[0],
    );
  },
});

/** What is lost, before anybody is asked. */
function lossNotes({ keys, announced, lostBytes, isOnlyChecksum }: ReadablePart): string[] {
  const lost = announced === null ? 0 : Math.max(0, announced - keys);
  const what = lost > 0 ? plural(lost, 'key') : `The last ${bytes(lostBytes)}`;
  return [
    ...(lost > 0 || lostBytes > 0 ? [`${what} can't be read, and ${lost === 1 ? 'is' : 'are'} lost.`] : []),
    ...(lost > 0 ? ["Any databases after the damaged one are lost too. Their keys aren't counted here."] : []),
    ...(isOnlyChecksum ? ['The checksum is wrong: at least one value may be wrong, and nothing shows which.'] : []),
  ];
}
