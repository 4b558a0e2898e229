import { errors } from '../../../../common/errors.ts';
import { jsonText } from '../../../../common/json-text.ts';
import { archiveErrors } from '../../../../data/archive/errors.ts';
import { latestBeforeJump } from '../../../../data/archive/repeated-times.ts';
import { archivedSpan, findAccidents } from '../../../../data/archive/restore.ts';
import { listArchived, listTimelines } from '../../../../data/archive/timeline.ts';
import { listBackups, namesOf } from '../../../../data/backup/catalogue.ts';
import { originOf } from '../../../../data/backup/identity.ts';
import { keyPattern } from '../../../../redis/index.ts';
import { oneTarget } from '../../../../stack/one-target.ts';
import type { Call, Outcome, World } from '../../../command.ts';
import { clockTime } from '../../../local-time.ts';
import { timeSince } from '../../../time-since.ts';
import { existingStore } from '../chosen-store.ts';
import { readableStore } from '../readable-store.ts';
import { newestTime } from './newest-time.ts';
import type { timelineOptions } from './options.ts';
import { firstOfFlush, restoreWords } from './restore-words.ts';
import { timelineText } from './text.ts';

/** What may have taken certain keys away. Nobody knows what was written in a gap. */
const deleting: ReadonlySet<string> = new Set(['deleted', 'flushall', 'flushdb', 'swapdb', 'restore', 'gap']);

export async function runTimeline(
  { arguments: [text], options }: Call<typeof timelineOptions>,
  world: World,
): Promise<Outcome> {
  const { signal } = world;
  const since = timeSince(options.since);
  const asked = options.until === undefined ? Date.now() : timeSince(options.until, '--until');
  if (asked <= since)
    throw errors.badValue({
      option: '--until',
      value: options.until ?? 'now',
      right: 'Use a time after --since.',
    });
  const store = await existingStore(options.store, world);
  const archived = await listArchived(store, signal);
  const named = text === undefined ? null : await oneTarget(text, world);
  const target = named === null ? archived[0] : namesOf(originOf(named), new Set(archived))[0];
  if (target === undefined)
    throw archiveErrors.notCovered({
      moment: named === null ? 'any time after a backup' : originOf(named),
      store: store.address,
      covered: archived.length === 0 ? null : `the writes of ${archived.slice(0, 5).join(', ')}`,
    });
  const { backups } = await listBackups(store, signal);
  const own = backups.filter(({ manifest }) => manifest.target === target && !manifest.incident);
  const isEncrypted = own.some(({ manifest }) => manifest.encryption !== null);
  const readable = await readableStore(store, { encryption: isEncrypted ? 'age' : null }, options);
  const covered = await archivedSpan(readable, own, signal);
  const timelines = (await listTimelines(store, signal)).timelines.filter((each) => each.target === target);
  const jumps = timelines.filter((each) => Date.parse(each.clockWas ?? '') >= since);
  const until = options.until === undefined ? newestTime(Math.max(asked, latestBeforeJump(jumps)), covered) : asked;
  const clockSetBack = jumps
    .filter(({ startedAt }) => Date.parse(startedAt) <= until)
    .map(({ startedAt, clockWas = startedAt }) => ({ from: clockWas, to: startedAt }));
  const isBefore = timelines.every(({ startedAt }) => Date.parse(startedAt) > until);
  const isOutside = isBefore || (covered !== null && jumps.length === 0 && covered.until.getTime() < since);
  let at = since;
  using _ = world.progress(() => `Reading the archive: ${clockTime(at)}`);
  const onProgress = (time: number) => {
    at = time;
  };
  const { accidents, left, replicationIds } = await findAccidents({
    readable,
    target,
    since,
    until,
    keys: options.keys === undefined ? null : keyPattern(options.keys),
    onProgress,
    signal,
  });
  // A name of rediscue.yaml also has the password. What a URL has of it is never printed.
  const server = text === undefined || /[@?]/.test(text) ? target : text;
  // Keys of one database would be restored into the one that the target names.
  const into = options.keys === undefined ? null : named?.fact.database || null;
  const meant = accidents.filter(({ kind }) => options.keys === undefined || deleting.has(kind));
  const rows = meant.map((accident) => ({
    ...accident,
    ...(accident.kind === 'deleted' && options.keys !== undefined && { pattern: options.keys }),
    restore: restoreWords(firstOfFlush(accident, meant), {
      target: into === null || into === accident.database ? server : target,
      ...{ hasSeveralIds: replicationIds > 1, options },
    }),
  }));
  if (!options.json)
    return {
      status: 0,
      stdout: timelineText(
        {
          target,
          since,
          until,
          covered,
          isOutside,
          clockSetBack,
          rows,
          left,
          others: archived.length - 1,
          keys: options.keys ?? null,
        },
        world.stdout,
      ),
    };
  const document = {
    schema: 1,
    ...{ store: store.address, target, since: new Date(since).toISOString(), until: new Date(until).toISOString() },
    archived: covered && { from: covered.from.toISOString(), until: covered.until.toISOString() },
    clockSetBack,
    events: rows.map(({ at, until: end, ...row }) => ({
      ...{ at: new Date(at).toISOString(), until: new Date(end).toISOString(), ...row },
    })),
    /** Smaller ones that are missing here. */
    left,
  };
  return { status: 0, stdout: jsonText(document) };
}
