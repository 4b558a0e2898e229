import { basename, join } from 'node:path';
import { bytes } from '../../common/text/bytes.ts';
import { plural } from '../../common/text/plural.ts';
import { type DamagedLog, examineLog } from '../../data/backup/repair/log.ts';
import { runErrors } from '../contract/errors.ts';
import { saveData } from '../operations/save-data.ts';
import { lossUnlessAccepted } from '../plan/data-choice.ts';
import { defineRunbook } from '../plan/runbook.ts';
import { fromReplica } from './steps/from-replica.ts';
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

const allKept = 'Every write in these files is kept.';

export const repairLog = defineRunbook({
  name: 'repair-log',
  what: 'Start Redis with a damaged append-only file',
  fits: ['persistence/log-corrupt', 'persistence/log-truncated'],
  minutes: 2,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: { 'accept-data-loss': { what: 'yes: also if writes after the damage are lost.', example: 'yes' } },
  plan: async (situation, given) => {
    const codes = ['persistence/log-corrupt', 'persistence/log-truncated'] as const;
    const { at, fault } = damagedServer(situation, codes, 'append-only file');
    if (fault.isLive)
      return {
        title: `Replace the damaged append-only file of ${at.subject}`,
        operations: [
          saveData({
            server: at.subject,
            what: 'log',
            runId: at.info('run_id') ?? null,
            seconds: secondsFor(at.infoNumber('used_memory')),
          }),
        ],
        notes: [`${at.subject} still has all its data in memory. Nothing is lost.`],
      };
    const { signal } = situation.tools;
    const data = await dataOfStopped(at, signal);
    const whole = fromReplica(at, data);
    if (whole !== null) return whole;
    const { folder, names } = data;
    const log = await readData(data, (here) => examineLog(here, names, signal), signal);
    if (log === null && at.get('data')?.appendOnly?.parts.some(({ newerFormat }) => newerFormat))
      throw runErrors.notPossible({
        why: `this version of Rediscue can't read the newer format of the append-only file of ${at.subject}`,
        instead: 'Keep the files. Update Rediscue, or restore a backup: rediscue run restore-backup',
      });
    if (log === null || log.kept.length === 0)
      throw runErrors.notPossible({
        why:
          log === null
            ? `the append-only file of ${at.subject} can be read, but the server doesn't accept it`
            : `nothing in the append-only file of ${at.subject} can be read`,
        instead: 'Restore a backup: rediscue run restore-backup',
      });
    const { file, kind, keys, commands } = log;
    const readable = [
      ...(keys > 0 ? [plural(keys, 'key')] : []),
      ...(commands > 0 || keys === 0 ? [plural(commands, 'command')] : []),
    ].join(' and ');
    const sizes = at.get('data')?.appendOnly?.parts.reduce((sum, part) => sum + part.bytes, 0) ?? 0;
    const start = starting(at, secondsFor(sizes), {
      container: data.container,
      ...(keys + commands > 0 && { loads: 'log' }),
    });
    const parts = at.get('data')?.appendOnly?.parts ?? [];
    const lost = lossText(log, readable);
    // A command that a crash has cut off was never acknowledged.
    const isTorn =
      kind === 'damaged' &&
      !file.includes('.base.') &&
      basename(parts.at(-1)?.file ?? '') === basename(file) &&
      situation.causes.every(({ code }) => code === 'persistence/log-truncated');
    return {
      title: `Repair the append-only file of ${at.subject}`,
      operations: [
        ...repairing(at, {
          ...data,
          what: 'log',
          seconds: secondsFor(sizes),
          keptIn: `before-repair-${stampOf(at.nowMs)}`,
          title: `Keep everything before the damage in ${join(folder, file)}`,
          from: kind === 'missing' ? 'incomplete' : 'damaged',
          to: readable,
        }),
        ...start,
      ],
      loss: isTorn || lost.startsWith(allKept) ? undefined : lossUnlessAccepted(lost, 'repair-log', given),
      notes: [lost, ...(await backupNotes(situation)), ...startNote(start, at)],
    };
  },
});

/**
 * What the repair of this log loses. What zeros at its end have replaced, as after a power cut, is gone already. The
 * diagnosis has no say: its time may have been over before it got as far as the damage.
 */
export function lossText({ file, kind, lostBytes, zeroBytes }: DamagedLog, readable: string): string {
  // A file that was cut doesn't show how long it was.
  if (file.includes('.base.'))
    return `Only ${readable} can be read. Other keys and later writes can't be used, and are lost.`;
  if (kind === 'missing') return `${basename(file)} is missing. Its writes and all later ones are lost.`;
  if (lostBytes === 0) return allKept;
  if (lostBytes === zeroBytes) return `${allKept} Zeros may have replaced ${bytes(zeroBytes)} of later writes.`;
  const are = lostBytes === 1 ? 'is' : 'are';
  return `${bytes(lostBytes)} after the damage ${are} lost: later commands assume data that is missing.`;
}
