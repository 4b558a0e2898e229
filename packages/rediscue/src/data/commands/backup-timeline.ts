import type { Context, Progress } from '../../common/command/context.ts';
import { clockTime } from '../../common/time/local-time.ts';
import { keyPattern } from '../../redis/index.ts';
import { intoOwnDatabase } from '../../redis/target/own-database.ts';
import { nameWithLogin } from '../../stack/name-with-login.ts';
import { oneTarget } from '../../stack/one-target.ts';
import { archiveErrors } from '../archive/errors.ts';
import { latestBeforeJump } from '../archive/format/repeated-times.ts';
import { listArchived, listTimelines } from '../archive/format/timeline.ts';
import { restorablePeriods } from '../archive/replay/replay-plan.ts';
import { earlierPeriod, firstOfFlush, restoreWords } from '../archive/replay/restore-words.ts';
import {
  type Accident,
  type ArchivedSpan,
  archivedSpan,
  type Completeness,
  completenessOf,
  findAccidents,
} from '../archive/restore.ts';
import { originOf } from '../backup/catalogue/identity.ts';
import { listBackups, namesOf } from '../backup/catalogue/index.ts';
import type { DecryptionKeys } from '../backup/encryption/index.ts';
import { readableStore } from '../backup/format/readable-store.ts';
import { existingStore } from '../backup/stores/chosen-store.ts';

export interface TimelineRequest extends DecryptionKeys, Progress {
  /** Default: the first server that the store has an archive of. */
  target?: string | undefined;
  store?: string | undefined;
  /** Unix times in milliseconds. Without `until`, to the end of the archive. */
  since: number;
  until?: number | undefined;
  /** Only deletions of keys that match this pattern. */
  keys?: string | undefined;
}

export interface TimelineView {
  target: string;
  /** Unix times in milliseconds. */
  since: number;
  until: number;
  covered: (ArchivedSpan & Completeness) | null;
  /** The archive began after these times, or ends before them. */
  isOutside?: boolean;
  /** The times between `to` and `from` came twice. */
  clockSetBack?: readonly { from: string; to: string }[];
  /** `restoresTo`: the earlier time that `restore` goes back to, if a shard is missing just before the event. */
  rows: readonly (Accident & { restore: string; restoresTo?: string })[];
  /** How many were not even kept. */
  left: number;
  /** How many other servers the store has archives of. */
  others: number;
  /** Only deletions of these keys were looked for; null: of all. */
  keys?: string | null;
}

/** Events that may have removed particular keys. The writes during a gap are unknown. */
const deleting: ReadonlySet<string> = new Set(['deleted', 'flushall', 'flushdb', 'swapdb', 'restore', 'gap']);

/** `rediscue backup timeline` */
export async function backupTimeline(request: TimelineRequest, context: Context) {
  const { signal } = context;
  const { target: text, since, until: asked = Date.now(), keys } = request;
  const store = await existingStore(request.store, context);
  const archived = await listArchived(store, signal);
  const named = text === undefined ? null : await oneTarget(text, context);
  const target = named === null ? archived[0] : namesOf(originOf(named), new Set(archived))[0];
  if (target === undefined)
    throw archiveErrors.notCovered({
      moment: named === null ? 'any time after a backup' : originOf(named),
      store: store.address,
      covered: archived.length === 0 ? null : `the writes of ${archived.slice(0, 5).join(', ')}`,
    });
  const { backups } = await listBackups(store, signal);
  const own = backups.filter(({ manifest }) => manifest.target === target && !manifest.incident);
  // No backup is read. An encrypted segment asks for the key itself.
  const readable = await readableStore(store, { encryption: null }, request);
  const span = await archivedSpan(readable, own, signal);
  const covered = span && { ...span, ...(await completenessOf(readable, own, span, signal)) };
  const timelines = (await listTimelines(store, signal)).timelines.filter((each) => each.target === target);
  const jumps = timelines.filter((each) => Date.parse(each.clockWas ?? '') >= since);
  const until = request.until === undefined ? newestTime(Math.max(asked, latestBeforeJump(jumps)), covered) : asked;
  const clockSetBack = jumps
    .filter(({ startedAt }) => Date.parse(startedAt) <= until)
    .map(({ startedAt, clockWas = startedAt }) => ({ from: clockWas, to: startedAt }));
  const isBefore = timelines.every(({ startedAt }) => Date.parse(startedAt) > until);
  const isOutside = isBefore || (covered !== null && jumps.length === 0 && covered.until.getTime() < since);
  let at = since;
  using _ = request.progress?.(() => `Reading the archive: ${clockTime(at)}`);
  const onProgress = (time: number) => {
    at = time;
  };
  const { accidents, left, replicationIds } = await findAccidents({
    readable,
    target,
    since,
    until,
    keys: keys === undefined ? null : keyPattern(keys),
    onProgress,
    signal,
  });
  const isProjects = accidents.length > 0 && (text === undefined || text.includes('***'));
  const whole = (isProjects ? await nameWithLogin(target, context) : null) ?? target;
  // A name of rediscue.yaml also has the password. What a URL has of it is never printed.
  const server = text === undefined || /[@?]/.test(text) ? whole : text;
  // Keys of one database would be restored into the one that the target names. A whole backup is refused there.
  const into = named?.fact.database || null;
  const meant = accidents.filter(({ kind }) => keys === undefined || deleting.has(kind));
  const periods = await restorablePeriods(readable, own, signal);
  const rows = meant.map((accident) => {
    const first = firstOfFlush(accident, meant);
    const earlier = earlierPeriod(first, periods);
    return {
      ...accident,
      ...(accident.kind === 'deleted' && keys !== undefined && { pattern: keys }),
      restore: restoreWords(first, {
        target: into === null || into === accident.database ? intoOwnDatabase(server, accident.database) : whole,
        isOneDatabase: into === accident.database,
        hasSeveralIds: replicationIds > 1,
        earlier,
        request,
      }),
      ...(earlier && { restoresTo: new Date(Math.max(earlier.from, earlier.until)).toISOString() }),
    };
  });
  const document = {
    schema: 1,
    store: store.address,
    target,
    since: new Date(since).toISOString(),
    until: new Date(until).toISOString(),
    archived: covered && {
      from: covered.from.toISOString(),
      until: covered.until.toISOString(),
      completeUntil: covered.completeUntil.toISOString(),
    },
    clockSetBack,
    events: rows.map(({ at, until: end, ...row }) => ({
      at: new Date(at).toISOString(),
      until: new Date(end).toISOString(),
      ...row,
    })),
    /** Smaller ones that are missing here. */
    left,
  };
  const others = archived.length - 1;
  const view: TimelineView = {
    target,
    since,
    until,
    covered,
    isOutside,
    clockSetBack,
    rows,
    left,
    others,
    keys: keys ?? null,
  };
  return { document, view };
}

/** The archive has times after now if a clock went back, or if that of its machine is ahead. */
export const newestTime = (nowMs: number, covered: ArchivedSpan | null): number =>
  Math.max(nowMs, (covered?.until.getTime() ?? 0) + 1);
