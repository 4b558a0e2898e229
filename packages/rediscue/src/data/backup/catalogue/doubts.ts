import type { Doubt } from '../../../common/command/doubt.ts';
import { plural } from '../../../common/text/plural.ts';
import { printable } from '../../../common/text/printable.ts';
import { dayMs, isInFuture } from '../../../common/time/duration.ts';
import { zonedTime } from '../../../common/time/zoned-time.ts';
import { backupErrors } from '../errors.ts';
import { type Contents, canReplace, contentsOf, isMarkedDrop, nearlyEmpty } from '../format/contents.ts';
import type { Manifest } from '../format/manifest.ts';
import { logPathOf } from '../from-files/data-files.ts';
import type { OtherSnapshot } from '../from-files/file-times.ts';
import type { FoundBackup } from './index.ts';
import { damagedLines } from './skipped-lines.ts';

// The cases in which a restore could mean other data. Commands that only read, such as `verify`, take the newest.

/** The source that a restore is run with instead. */
export interface MeantSource {
  /** An ID, or the path of a server's data files. */
  backup: string;
  /** The option that doesn't go with it. */
  without?: 'at' | 'store';
}

type SourceDoubt = Doubt<MeantSource>;

/** After this time, the smaller size counts as the usual one, unless the server is still empty. */
const dropMs = 7 * dayMs;
const maxServers = 10;

/**
 * Null if `latest` can only mean the backup that was found. An archive leads from any backup to a point in time, so
 * there only the server has to be certain. `point`: that time, or true if only the archive knows it.
 */
export function findLatestDoubt(found: FoundBackup, point: Date | boolean): SourceDoubt | null {
  const { manifest, regular, ofEachServer, future, newerElsewhere } = found;
  if (ofEachServer.length > 0) return describeServers(found, point);
  if (point !== false) return null;
  const withIds = (...ids: (string | undefined)[]) => regular.filter(({ id }) => ids.includes(id));
  const notes = damagedLines(found);
  const withFuller = (each: Manifest) => [each, findBeforeDrop(each, regular) ?? []].flat();
  if (future.length > 0 && !isInFuture(manifest.createdAt, Date.now()))
    return amongBackups(
      "a backup is dated in the future, so a clock was or is wrong, and it's unknown which backup is the newest",
      [...withIds(future[0]?.id), ...withFuller(manifest)],
      notes,
    );
  if (newerElsewhere !== undefined)
    return amongBackups(
      `the same data has a newer backup, made through ${newerElsewhere.target}`,
      [...withIds(newerElsewhere.id), ...withFuller(manifest)],
      notes,
    );
  const fuller = findBeforeDrop(manifest, regular);
  if (fuller === null) return null;
  const state = contentsOf(manifest).keys === 0 ? 'is empty' : 'was made after a marked drop of keys';
  return amongBackups(`the newest backup of ${manifest.target} ${state}`, [fuller, manifest], notes);
}

function describeServers({ ofEachServer, regular }: FoundBackup, point: Date | boolean): SourceDoubt {
  const isInTime = ({ createdAt }: Manifest) => !(point instanceof Date) || new Date(createdAt) <= point;
  const notes: string[] = [];
  const backups = ofEachServer.slice(0, maxServers).flatMap(({ target }) => {
    const own = regular.filter((each) => each.target === target);
    const newest = own.find(isInTime);
    if (newest !== undefined) return [newest, (point === false && findBeforeDrop(newest, own)) || []].flat();
    notes.push(`${target} has only ${own.length === 0 ? 'damaged' : 'later'} backups.`);
    return [];
  });
  return amongBackups(
    `the store has backups of ${ofEachServer.length} servers, and \`latest\` could mean any of them`,
    backups,
    [...notes, '`rediscue backup list` shows all backups.'],
  );
}

/** A server that was emptied is archived too. `end`: the data at the end of the archive, which began with `base`. */
export function findArchiveDoubt(end: Manifest, base: Manifest, regular: readonly Manifest[]): SourceDoubt | null {
  const fuller = findBeforeDrop({ ...end, target: base.target }, regular);
  if (fuller === null) return null;
  return {
    why: `the archive of ${base.target} ends after a marked drop of keys`,
    candidates: [
      { what: `${describeBackup(fuller)}, without later writes`, meaning: { backup: fuller.id, without: 'at' } },
      { what: `${plural(contentsOf(end).keys, 'key')} at the end of the archive`, meaning: { backup: base.id } },
    ],
    notes: ['To restore all writes until the drop, use the command that `rediscue backup timeline` prints.'],
    refuse: backupErrors.whichLatest,
  };
}

interface LoadedLog {
  parts: readonly string[];
  keys: number;
  at: Date | null;
  /** Its folder was given as the store. */
  isStore: boolean;
}

/** A data folder whose snapshot has other data than the append-only file that a server would load. */
export function describeFiles(log: LoadedLog, snapshot: OtherSnapshot): SourceDoubt {
  const candidate = (name: string, backup: string, { keys, at }: Pick<LoadedLog, 'keys' | 'at'>) => ({
    what: `${plural(keys, 'key')} in the ${name}${at === null ? '' : `, ${zonedTime(at)}`}`,
    meaning: { backup, ...(log.isStore && { without: 'store' as const }) },
  });
  return {
    why: `${printable(snapshot.file)} has other data than the append-only file beside it`,
    candidates: [
      candidate('snapshot', snapshot.file, snapshot),
      candidate('append-only file', logPathOf(log.parts), log),
    ],
    notes: [],
    refuse: backupErrors.whichFile,
  };
}

/** The newest backup of the same server from before a marked drop of keys that `last` still shows. */
function findBeforeDrop(last: Manifest, newestFirst: readonly Manifest[]): Manifest | null {
  const own = contentsOf(last);
  let after = last;
  for (const before of newestFirst) {
    if (before.target !== last.target || before.createdAt > last.createdAt) continue;
    if (own.keys > 0 && Date.parse(last.createdAt) - Date.parse(after.createdAt) > dropMs) break;
    if (isMarkedDrop(contentsOf(before), own) && !isBacklog(before, own, newestFirst)) return before;
    after = before;
  }
  return null;
}

/** A queue grows and shrinks again: in the week before, the server was already as small as now. */
const isBacklog = (full: Manifest, now: Contents, all: readonly Manifest[]): boolean =>
  canReplace(now, contentsOf(full), nearlyEmpty) &&
  all.some((each) => {
    const earlierMs = Date.parse(full.createdAt) - Date.parse(each.createdAt);
    return each.target === full.target && earlierMs > 0 && earlierMs <= dropMs && !isMarkedDrop(contentsOf(each), now);
  });

const describeBackup = (manifest: Manifest): string =>
  `${plural(contentsOf(manifest).keys, 'key')} of ${manifest.target}, ${zonedTime(new Date(manifest.createdAt))}`;

const amongBackups = (why: string, backups: readonly Manifest[], notes: readonly string[]): SourceDoubt => ({
  why,
  candidates: backups.map((each) => ({ what: describeBackup(each), meaning: { backup: each.id } })),
  notes,
  refuse: backupErrors.whichLatest,
});
