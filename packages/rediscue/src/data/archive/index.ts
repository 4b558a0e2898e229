import { isRediscueError } from '../../common/errors/errors.ts';
import { deadline } from '../../common/time/deadline.ts';
import type { Target } from '../../redis/target/index.ts';
import type { ContentTransform } from '../backup/encryption/index.ts';
import { findSources, type SourceGroup } from '../backup/sources/find.ts';
import { guardSpace } from '../backup/sources/server-disk.ts';
import type { BackupStore } from '../backup/stores/index.ts';
import { archiveErrors } from './errors.ts';
import { Bases } from './record/bases.ts';
import { ClockWatch, checkEveryMs } from './record/clock.ts';
import { FailedAttempts, type TroubleEvent } from './record/failed-attempts.ts';
import { Follower } from './record/follower.ts';
import { awaitOtherShards } from './record/parts.ts';
import type { UncheckedReason } from './record/planned-stop.ts';
import { type MissingPart, watchStore } from './record/store-watch.ts';
import { type RestorableRange, type SelfTestOptions, testRegularly } from './self-test/index.ts';

/** Progress events, for the caller to show. */
export type ArchiveEvent =
  | { event: 'following'; server: string; replicationId: string; offset: number; isContinued: boolean }
  | TroubleEvent
  /** The times between these two come twice. */
  | { event: 'clock-set-back'; from: string; to: string }
  | { event: 'backup'; id: string; keys: number }
  /** Writes are missing in the store that should be there long since; and when that is over. */
  | { event: 'late'; lagMs: number }
  | { event: 'in-time' }
  /** Somebody emptied the store, or its disk is gone. The archive begins again, with a new backup. */
  | { event: 'missing'; what: MissingPart }
  /** How far back one can go, and whether a restore was tried. */
  | ({ event: 'covered' } & RestorableRange)
  /** The server has another name for this command (`rename-command`). The archive knows it now. */
  | { event: 'renamed'; command: string }
  /** No other server may know this command, so that a restore would stop before it. */
  | { event: 'unknown-command'; command: string; why: string }
  /** The archive has stopped, and doesn't know whether the server wrote more after `heardAt`. */
  | { event: 'end-unchecked'; server: string; why: UncheckedReason; heardAt: string }
  /**
   * Everything up to the offsets, one for each shard of a cluster, is in the store. `serverOffsets`: what the servers
   * say of their own, null where they may not be asked. `lagMs`: how long ago the oldest write came that is not in the
   * store.
   */
  | { event: 'stored'; offsets: number[]; serverOffsets: (number | null)[]; lagMs: number };

export interface ArchiveRequest {
  target: Target;
  store: BackupStore;
  /** Null: it is not encrypted. */
  encrypt: ContentTransform | null;
  /** The longest period of writes that is lost if the archive's machine fails. */
  everyMs: number;
  /** A restore begins with a backup: the older it is, the longer it takes. */
  backupEveryMs: number;
  /** How often a restore is tried, and with which server. */
  test: SelfTestOptions['test'];
  /** How often `stored` is reported. */
  reportEveryMs: number;
  onEvent: (event: ArchiveEvent) => void;
  /** Ends it. */
  signal: AbortSignal;
}

/** Time for reading and storing the last writes when it has to end. */
const lastMs = 10_000;

/**
 * Keeps everything that the servers of a target write, with backups from which a restore begins, until the signal: then
 * it resolves, and what the servers had written by then is stored, unless `end-unchecked` names one. Throws what
 * hinders it from beginning, and `archive/not-stored`.
 */
export async function keepArchive(request: ArchiveRequest): Promise<void> {
  try {
    let groups: SourceGroup[] | null = await findSources(request.target, request.signal);
    for (let isResumed = false; groups !== null; isResumed = true)
      groups = await keepGroups(groups, isResumed, request);
  } catch (error) {
    // An error that only the abort caused means that the work had not begun, so this is a normal stop.
    if (!request.signal.aborted || isRediscueError(error)) throw error;
  }
}

/** Runs until the signal, or until a cluster gets or loses a shard. Then it resolves with the shards there are now. */
async function keepGroups(
  groups: readonly SourceGroup[],
  isResumed: boolean,
  { target, store, encrypt, everyMs, backupEveryMs, test, reportEveryMs, onEvent, signal }: ArchiveRequest,
): Promise<SourceGroup[] | null> {
  const assertSpace = await guardSpace(store.address, target, signal, { groups, keepsGrowing: true });
  // The archive waits for space, as on a full disk, while the server can still save.
  const put: BackupStore['put'] = async (name, content, options) => {
    await assertSpace?.(options.expectedBytes ?? 0);
    return store.put(name, content, options);
  };
  const changed = new AbortController();
  // When one part cannot be followed from the start, the others are not either.
  const failed = new AbortController();
  const working = AbortSignal.any([signal, failed.signal, changed.signal]);
  const givenUp = new AbortController();
  working.addEventListener('abort', () => deadline(lastMs, () => givenUp.abort()).unref(), { once: true });
  const attempts = new FailedAttempts(onEvent);
  const clock = new ClockWatch(({ from, to }) =>
    onEvent({ event: 'clock-set-back', from: new Date(from).toISOString(), to: new Date(to).toISOString() }),
  );
  const checking = setInterval(() => clock.check(), checkEveryMs);
  const bases = new Bases({
    target,
    store,
    encrypt,
    everyMs: backupEveryMs,
    onBackup: ({ id, shards }) =>
      onEvent({ event: 'backup', id, keys: shards.reduce((keys, shard) => keys + shard.keys, 0) }),
    onTrouble: (error) => attempts.failed('backup', error),
    onWorks: () => attempts.works('backup'),
  });
  let hasGap = false;
  const shards = groups.map((group) => ({ group, slot: group.slots?.[0]?.[0] ?? null }));
  const followers = shards.map(
    ({ group, slot }) =>
      new Follower({
        store: assertSpace === null ? store : { ...store, put },
        encrypt,
        target,
        group,
        slot,
        isResumed,
        everyMs,
        clock,
        onTimeline: ({ replicationId, offset, continues }, server) => {
          onEvent({ event: 'following', server, replicationId, offset, isContinued: continues !== null });
          hasGap ||= continues === null && bases.current !== null;
          bases.checkAgain();
        },
        onTrouble: (what, error) => attempts.failed(what, error, slot),
        onWorks: (what) => attempts.works(what, slot),
        onRenamed: (command) => onEvent({ event: 'renamed', command }),
        onUnknown: (command, why) => onEvent({ event: 'unknown-command', command, why }),
        onUnchecked: (server, why, heardAt) =>
          onEvent({ event: 'end-unchecked', server, why, heardAt: new Date(heardAt).toISOString() }),
        signal: working,
        isPlannedStop: () => signal.aborted,
        givenUp: givenUp.signal,
      }),
  );
  let isLate = false;
  const report = () => {
    const progress = followers.map((follower) => follower.progress);
    const now = Date.now();
    const lagMs = Math.max(0, ...progress.map(({ behindSince }) => now - (behindSince ?? now)));
    onEvent({
      event: 'stored',
      offsets: progress.map(({ offset }) => offset),
      serverOffsets: progress.map(({ serverOffset }) => serverOffset),
      lagMs,
    });
    const wasLate = isLate;
    isLate = followers.some(({ lateSince }) => lateSince !== null);
    if (isLate !== wasLate) onEvent(isLate ? { event: 'late', lagMs } : { event: 'in-time' });
  };
  const reporting = setInterval(report, reportEveryMs);
  const failures: unknown[] = [];
  const fail = (error: unknown) => {
    failures.push(error);
    failed.abort();
  };
  const work = [
    ...followers.map((follower) => follower.run()),
    bases.run(followers, working),
    watchStore({ store, followers, bases, onMissing: (what) => onEvent({ event: 'missing', what }), signal: working }),
    testRegularly({
      target,
      store,
      bases,
      test,
      isEncrypted: encrypt !== null,
      signal: working,
      onCovered: (covered) => onEvent({ event: 'covered', ...covered }),
      onFailed: (error) => onEvent({ event: 'trouble', with: 'test', error, forMs: 0, isRepeated: false }),
    }),
  ].map((each) => each.catch(fail));
  const watching = groups.some(({ slots }) => slots !== null)
    ? awaitOtherShards({ target, store, followers, signal: working })
    : null;
  void watching?.then(() => changed.abort());
  await Promise.all(work);
  clearInterval(reporting);
  clearInterval(checking);
  report();
  if (failures.length === 0 && signal.aborted && hasGap && !(await bases.covers(followers, givenUp.signal)))
    throw archiveErrors.notStored({ store: store.address, lacksBackup: true });
  if (failures.length === 0) return (await watching) ?? null;
  throw givenUp.signal.aborted
    ? archiveErrors.notStored({ store: store.address }, { cause: failures[0] })
    : failures[0];
}
