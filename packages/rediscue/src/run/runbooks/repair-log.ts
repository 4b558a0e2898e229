import { join } from 'node:path';
import { upperFirst } from '../../common/text/letter-case.ts';
import { plural } from '../../common/text/plural.ts';
import { examineLog } from '../../data/backup/repair/log.ts';
import { describeLoss, type LogLoss, losesData } from '../../redis/rdb/index.ts';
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
    // The diagnosis has no say in the loss: its time may have been over before it got as far as the damage.
    const { file, kind, keys, commands, loss } = log;
    const readable = [
      ...(keys > 0 ? [plural(keys, 'key')] : []),
      ...(commands > 0 || keys === 0 ? [plural(commands, 'command')] : []),
    ].join(' and ');
    const sizes = at.get('data')?.appendOnly?.parts.reduce((sum, part) => sum + part.bytes, 0) ?? 0;
    const start = starting(at, secondsFor(sizes), {
      container: data.container,
      ...(keys + commands > 0 && { loads: 'log' }),
    });
    const lost = lossText(loss, readable);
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
      loss: loss !== null && losesData(loss) ? lossUnlessAccepted(lost, 'repair-log', given) : undefined,
      notes: [lost, ...(await backupNotes(situation)), ...startNote(start, at)],
    };
  },
});

function lossText(loss: LogLoss | null, readable: string): string {
  if (loss === null) return 'Every write in these files is kept.';
  return `${loss.kind === 'keys' ? `Only ${readable} can be read. ` : ''}${upperFirst(describeLoss(loss))}.`;
}
