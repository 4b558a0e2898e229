import { milliseconds } from '../../common/text/layout.ts';
import { upperFirst } from '../../common/text/letter-case.ts';
import { plural } from '../../common/text/plural.ts';
import { skippedLines } from '../../data/backup/catalogue/skipped-lines.ts';
import type { DrillRecord } from '../../data/backup/drill.ts';
import { drillBackup, lossText } from '../../verify/drills/restore.ts';
import { printReport } from '../check-report.ts';
import type { Call, Outcome, World } from '../command.ts';
import { matchText } from '../commands/backup/newer-data.ts';
import { decryptionKeys, type drillOptions } from '../commands/backup/options.ts';
import { shrunkWarning } from '../commands/backup/shrunk-warning.ts';

export async function runRestoreDrill(
  { arguments: [id = 'latest'], options }: Call<typeof drillOptions>,
  world: World,
): Promise<Outcome> {
  const { store, server, scratch, 'recovery-within': recoveryWithin, 'loss-within': lossWithin } = options;
  const request = { backup: id, store, server, scratch, recoveryWithin, lossWithin, ...decryptionKeys(options) };
  const report = await drillBackup(request, world);
  const { document: drill, backup, fuller, isLossKnown } = report;
  const over = (isWithin: boolean, limit: string | undefined) =>
    isWithin ? '' : `. That is over the limit of ${limit}.`;
  const since = drill.archivedUntil === null ? 'the backup' : 'the end of the archive';
  const lines = [
    `Restored backup ${drill.backup} of ${drill.target}. ${matchText(drill)}`,
    `Recovery time: ${milliseconds(drill.recoveryMs ?? 0)}, until ${drill.server} answered with all ` +
      `data (${plural(drill.keys ?? 0, 'key')})${over(drill.isRecoveryInTime, recoveryWithin)}`,
    isLossKnown
      ? `Data loss: the writes of the last ${lossText(drill.lossMs)}, since ${since}` +
        over(drill.isLossInBounds, lossWithin)
      : 'Data loss: unknown',
    ...archiveLines(drill),
    ...skippedLines(backup),
    ...shrunkWarning(backup.manifest, fuller),
  ];
  return printReport(report, options.json ? null : () => `${lines.join('\n')}\n`);
}

function archiveLines({ archive }: DrillRecord): string[] {
  if (archive === null) return [];
  if (archive.notTested !== null) return [`Archive: not tested. ${upperFirst(archive.notTested)}.`];
  return [
    `Archive: restored to its end in ${milliseconds(archive.durationMs ?? 0)} (${plural(archive.keys ?? 0, 'key')})`,
  ];
}
