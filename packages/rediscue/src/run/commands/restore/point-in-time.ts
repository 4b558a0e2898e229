import type { Context } from '../../../common/command/context.ts';
import { plural } from '../../../common/text/layout.ts';
import { printable } from '../../../common/text/printable.ts';
import { zonedTime } from '../../../common/time/zoned-time.ts';
import {
  archivedUntil,
  occurrenceNotes,
  type PointInTime,
  planReplay,
  type RebuiltBackup,
  type ReplayPlan,
  rebuild,
  usualNames,
} from '../../../data/archive/restore.ts';
import { listBackups } from '../../../data/backup/catalogue/index.ts';
import { explainInterruption } from '../../../data/backup/explain-interruption.ts';
import type { Manifest } from '../../../data/backup/format/manifest.ts';
import type { ReadableStore } from '../../../data/backup/format/shard-content.ts';
import { imageOf, withProgramOrImage } from '../../../data/backup/scratch/any-program.ts';
import { scratchOf } from '../../../data/backup/scratch/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { namedConfiguration } from './configuration.ts';
import type { PointInTimeFields } from './document.ts';
import type { RestoreRequest } from './request.ts';

/** For the plan, behind the title of the backup. */
function pointText(point: PointInTime, time: Date | null): string {
  const came = time === null ? '' : ` (${zonedTime(time)})`;
  if ('beforeOffset' in point) return `before offset ${point.beforeOffset}${came}`;
  if ('beforeCommand' in point) return `before the last ${printable(point.beforeCommand.join(' '))}${came}`;
  return point.at === 'latest' ? `at the end of the archive${came}` : `at ${zonedTime(point.at)}`;
}

/** What there is to know of a point in time: for a person, and for a program. */
interface PointNotes {
  notes: string[];
  about: PointInTimeFields;
}

function about(
  point: PointInTime,
  { leftOutAt, command, away, occurrence }: ReplayPlan,
  hasOlderBackup: boolean,
): PointNotes {
  const earlier = command?.earlier ?? null;
  const further = hasOlderBackup ? ' To search further back, use the ID of an older backup.' : '';
  return {
    notes: [
      ...('beforeCommand' in point && command?.isExact === false
        ? [
            `No command since this backup is exactly ${printable(point.beforeCommand.join(' '))}, so this is the ` +
              `last one that begins so.${further}`,
          ]
        : []),
      // A script deletes with many commands, and only the last of them is left out.
      ...(earlier === null
        ? []
        : [
            `${plural(earlier.count, 'more command')} like it came just before, from ` +
              `${zonedTime(new Date(earlier.at))}. To go back to before all of them, use --before-offset ` +
              `${earlier.offset}.`,
          ]),
      ...occurrenceNotes({ occurrence }),
      ...(away === null
        ? []
        : [
            `The archive wasn't running from ${zonedTime(away.from)} to ${zonedTime(away.until)}. Writes from that ` +
              'time are not restored.',
          ]),
    ],
    about: {
      at: 'at' in point && point.at !== 'latest' ? point.at.toISOString() : null,
      occurrence,
      leftOutAt: leftOutAt?.toISOString() ?? null,
      earlierCommands: earlier && { ...earlier, at: new Date(earlier.at).toISOString() },
      archiveAway: away && { from: away.from.toISOString(), until: away.until.toISOString() },
    },
  };
}

/**
 * Makes a backup of the point in time, from the latest one before it: that of the id, or with `latest` any of the same
 * target.
 */
export async function rebuiltAt(
  point: PointInTime,
  readable: ReadableStore,
  named: Manifest,
  request: RestoreRequest,
  target: Target | null,
  context: Context,
): Promise<RebuiltBackup & { base: Manifest; words: string } & PointNotes> {
  const { signal } = context;
  const id = request.backup;
  const { program, scratch } = await scratchOf(request, context, target);
  const usualName = usualNames(await namedConfiguration(request.config, context), target, signal);
  let step = 'finding the point in time';
  using _ = request.progress?.(() => `Restoring the point in time: ${step}`);
  return await explainInterruption(signal, 'nothing was changed', async () => {
    const { backups } = await listBackups(readable.store, signal);
    const candidates = backups.filter(({ manifest }) =>
      id === 'latest' ? manifest.target === named.target && !manifest.incident : manifest.id === named.id,
    );
    const found = await planReplay(readable, candidates, point, signal);
    // The archive may have stopped long ago.
    const isLatest = 'at' in point && point.at === 'latest';
    const end = isLatest ? await archivedUntil(readable, { manifest: found.manifest, verified: null }, signal) : null;
    const onStep = (next: string) => {
      step = next;
    };
    const known = about(point, found, candidates.at(-1)?.manifest.id !== found.manifest.id);
    const image = imageOf(request.server === undefined ? target : null, signal);
    const rebuilt = await withProgramOrImage(program, image, (each) =>
      rebuild({ readable, ...found, program: each, scratch, usualName, onStep, signal }),
    );
    return { ...rebuilt, ...known, base: found.manifest, words: pointText(point, found.leftOutAt ?? end) };
  });
}
