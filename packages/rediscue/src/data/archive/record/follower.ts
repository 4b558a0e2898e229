import { setTimeout as sleep } from 'node:timers/promises';
import { isRediscueError } from '../../../common/errors/errors.ts';
import { signalWithin } from '../../../common/time/deadline.ts';
import { replicationErrors } from '../../../redis/replication/errors.ts';
import type { Position, Replica } from '../../../redis/replication/index.ts';
import type { Endpoint, Target } from '../../../redis/target/index.ts';
import { originOf } from '../../backup/catalogue/identity.ts';
import type { ContentTransform } from '../../backup/encryption/index.ts';
import { backupErrors } from '../../backup/errors.ts';
import type { SourceGroup } from '../../backup/sources/find.ts';
import type { BackupStore } from '../../backup/stores/index.ts';
import { CommandNames } from '../commands/command-names.ts';
import { type RenamedCommands, storeRenamed } from '../commands/renamed-commands.ts';
import { archiveErrors } from '../errors.ts';
import { KeyCounts } from '../format/key-counts.ts';
import { isReplaced } from '../format/lineage.ts';
import { lastEndFirst, latestTimeIn } from '../format/repeated-times.ts';
import { lastSegment } from '../format/segment.ts';
import { beginTimeline, isTimelineInStore, listTimelines, type Timeline } from '../format/timeline.ts';
import { askOffset } from './ask-offset.ts';
import type { ClockWatch, SetBack } from './clock.ts';
import { OffsetHistory } from './offset-history.ts';
import { countsFollowers, openStream, type Place } from './open-stream.ts';
import { catchUp, type StopAccount, type UncheckedReason } from './planned-stop.ts';
import { PrimaryWatch } from './primary-watch.ts';
import { SegmentWriter } from './segment-writer.ts';

export interface FollowerOptions {
  store: BackupStore;
  encrypt: ContentTransform | null;
  target: Target;
  /** The servers and slots that it begins with. */
  group: SourceGroup;
  /** The first of these slots, which names its timelines; null outside of a cluster. */
  slot: number | null;
  /** The archive has followed this target before, so a server that fails at first is tried again. */
  isResumed: boolean;
  everyMs: number;
  clock: ClockWatch;
  /** A timeline has begun. One that continues no other needs a backup to start from. */
  onTimeline: (timeline: Timeline, server: string) => void;
  /** The connection is lost, or the store accepts nothing. The follower tries again by itself. */
  onTrouble: (what: 'server' | 'store' | 'backup', error: unknown) => void;
  /** It is connected, or the store has accepted a segment. */
  onWorks: (what: 'server' | 'store') => void;
  /** The server has another name for this command, which the archive knows now. */
  onRenamed: (command: string) => void;
  /** The server sends a command that no other one may know, and doesn't say what it is. */
  onUnknown: (command: string, why: string) => void;
  /** It has stopped without knowing whether the server wrote more after `heardAt`. */
  onUnchecked: (server: string, why: UncheckedReason, heardAt: number) => void;
  /** Ends it; what was received is still stored. */
  signal: AbortSignal;
  /** Whether the archive was asked to stop. It then first reads what the server has written so far. */
  isPlannedStop: () => boolean;
  /** Gives up what is not stored. */
  givenUp: AbortSignal;
}

const retry = { firstMs: 100, maxMs: 5000, stoppingMs: 500, replicaMs: 1000 };
const findMs = 1000;
/** After a failover that is followed so soon, the new primary's first writes are dated at the failover. */
const switchMs = 3000;
const maxConcurrent = 8;
/** A store that is slow for a moment is no fault yet. */
const lateMs = 10_000;
/** A server that answers nothing for longer may have written what we don't know of. */
const silentMs = 3000;

export interface Progress {
  /** Everything up to it is in the store. */
  offset: number;
  /** The server's own, by its latest answer; null where it may not be asked. */
  serverOffset: number | null;
  /**
   * Since when the server may have something that is not in the store: Unix time in milliseconds; null when all is
   * there.
   */
  behindSince: number | null;
}

/** Stores what one server writes, and continues with the server that replaces it. */
export class Follower {
  /** With the signal of `#reading`. */
  readonly #options: FollowerOptions;
  readonly #stop: AbortSignal;
  /** At a planned stop, reading goes on for a while. */
  readonly #reading = new AbortController();
  readonly #watch: PrimaryWatch;
  /** Ends the present connection, or the wait for one, because another server has to give the stream. */
  #leaving = new AbortController();
  /** While no replica can give the stream, a connection to this primary shows that the archive is late. */
  #waiting: { primary: Endpoint; asking: AbortController } | null = null;
  /** Since when it has waited for more bytes; null while it waits for the store. */
  #readySince: number | null = null;
  #timeline: Timeline | null = null;
  #writer: SegmentWriter | null = null;
  #received: Position | null = null;
  #stored = 0;
  /** The connection that is followed now, or was last. */
  #replica: Replica | null = null;
  /** The primary whose writes that connection brings. */
  #endpoint: Endpoint | null = null;
  readonly #names: CommandNames;
  /** The offsets that the server has reported since following began. */
  #history = new OffsetHistory();
  /** The replication id of those offsets. */
  #historyId = '';
  #gaps = 0;
  #keys = new KeyCounts();
  /** When the last bytes came, or it began to wait for them: Unix time in milliseconds. */
  #readAt = Date.now();
  #isCut = false;
  /** As in `StreamState`. */
  #isShutDown = false;
  /** The store has lost the timeline. */
  #isLost = false;
  /** How many jumps of the clock its timelines have recorded. */
  #jumps = 0;
  /** The jump before this run, until a timeline has recorded it. */
  #jumpBefore: SetBack | null = null;

  constructor(options: FollowerOptions) {
    this.#options = { ...options, signal: this.#reading.signal };
    this.#stop = options.signal;
    this.#watch = new PrimaryWatch(options.target, options.group, () => this.#leave());
    this.#names = new CommandNames({
      ...this.#options,
      endpoint: () => this.#endpoint,
      store: (renamed) => this.#storeRenamed(renamed),
    });
  }

  /** Null until the server is followed. */
  get timeline(): Timeline | null {
    return this.#writer === null ? null : this.#timeline;
  }

  /** Finds its own among the shards that there are now, and leaves a server that is no longer its primary. */
  findShard(groups: readonly SourceGroup[]): SourceGroup {
    return this.#watch.noteGroups(groups);
  }

  #leave(): void {
    this.#isCut = true;
    this.#leaving.abort();
  }

  get #heardAt(): number {
    return Math.max(this.#readAt, this.#history.latest?.lastAt ?? 0);
  }

  get progress(): Progress {
    const latest = this.#history.latest;
    const heardAt = this.#heardAt;
    // An account that may not ask hears nothing between two writes.
    const isSilent = this.#isCut || (latest !== null && Date.now() - heardAt > silentMs);
    // The arrival time of received data is exact. For data not yet received, use the offsets that the server reported.
    const since = [
      this.#writer?.waitingSince ?? this.#history.moreSince(this.#stored),
      isSilent ? heardAt : null,
    ].filter((at) => at !== null);
    return {
      offset: this.#stored,
      serverOffset: latest?.offset ?? null,
      behindSince: since.length === 0 ? null : Math.min(...since),
    };
  }

  /** As `behindSince`, where it is much more than it takes to store what came in `everyMs`; else null. */
  get lateSince(): number | null {
    const { behindSince } = this.progress;
    return behindSince !== null && Date.now() - behindSince > this.#options.everyMs + lateMs ? behindSince : null;
  }

  /** False if the store has lost the beginning of what this follower writes. */
  async isInStore(): Promise<boolean> {
    const { store, signal } = this.#options;
    return this.timeline === null || isTimelineInStore(store, this.timeline, signal);
  }

  /** Begins another timeline, where the stream is now. */
  startAgain(): void {
    this.#isLost = true;
    this.#replica?.[Symbol.dispose]();
  }

  /** Runs until the signal. Throws what hinders it from ever beginning, and when something was given up. */
  async run(): Promise<void> {
    const stopped = new Promise((resolve) => {
      if (this.#stop.aborted) resolve(null);
      else this.#stop.addEventListener('abort', resolve, { once: true });
    });
    const catchingUp = stopped.then(() => this.#catchUp()).finally(() => this.#reading.abort());
    const watching = this.#watch.run(this.#reading.signal);
    await this.#keepFollowing();
    await watching;
    const account = await catchingUp;
    if (account === null) return;
    const { server } = account;
    const store = this.#options.store.address;
    const waiting = this.#waiting && { lacksReplica: this.#waiting.primary.subject };
    if (account.is === 'disconnected') throw archiveErrors.notStored({ store, disconnectedFrom: server, ...waiting });
    if (account.is !== 'read') {
      const silent = { server, since: new Date(this.#heardAt), isUnlinked: account.is === 'unlinked' };
      throw archiveErrors.notStored({ store, silent });
    }
    const unreadBytes = account.offset - this.#stored;
    if (unreadBytes > 0) throw archiveErrors.notStored({ store, unreadBytes, ...waiting });
    if (account.unchecked !== null) this.#options.onUnchecked(server, account.unchecked, this.#heardAt);
  }

  /** Null if the stop isn't planned, or the archive has not begun. */
  async #catchUp(): Promise<StopAccount | null> {
    const { target, isPlannedStop, isResumed, signal } = this.#options;
    if (!isPlannedStop() || (this.#endpoint === null && this.#waiting === null && !isResumed)) return null;
    const isConnected = () => this.#endpoint !== null && !this.#isCut;
    const findPrimary = async () => {
      await this.#watch.check({ isUrgent: true, signal });
      if (!isConnected()) await this.#watch.findGroup(signalWithin(findMs, signal)).catch(() => undefined);
      return this.#watch.primary;
    };
    const state = () => ({
      isConnected: isConnected(),
      isShutDown: this.#isShutDown,
      received: this.#received,
      reportedAt: this.#history.latest?.lastAt ?? 0,
      reported: this.#history.latest && { replicationId: this.#historyId, offset: this.#history.latest.offset },
      gaps: this.#gaps,
    });
    return catchUp(state, findPrimary, target, signal);
  }

  async #keepFollowing(): Promise<void> {
    const { signal, onTrouble } = this.#options;
    await this.#findEnd();
    let waitMs = retry.firstMs;
    while (!signal.aborted) {
      const before = this.#received?.offset;
      this.#leaving = new AbortController();
      const left = this.#leaving.signal;
      try {
        await this.#follow(AbortSignal.any([signal, left]));
      } catch (error) {
        if (signal.aborted) break;
        if (this.#isLost) {
          await this.#leaveTimeline();
          continue;
        }
        if (left.aborted) continue;
        const code = isRediscueError(error) ? error.code : '';
        const isEmpty = code === backupErrors.table.serverEmpty.code;
        const lacksReplica = code === archiveErrors.table.noReplica.code;
        if (lacksReplica) this.#showWaiting(this.#watch.primary);
        // Once it was followed, the server comes back. A new one gets keys.
        if (this.#endpoint === null && this.#waiting === null && !this.#options.isResumed && !isEmpty) throw error;
        this.#isCut = true;
        this.#writer?.rest();
        if (isEmpty) onTrouble('backup', error);
        else onTrouble(code.startsWith('store/') ? 'store' : 'server', error);
        const maxMs = lacksReplica ? retry.replicaMs : retry.maxMs;
        waitMs = this.#received?.offset === before ? Math.min(2 * waitMs, maxMs) : retry.firstMs;
        // A stop has only seconds to get the last writes, so it ends the pause.
        const [pauseMs, ending] = this.#stop.aborted ? [retry.stoppingMs, signal] : [waitMs, this.#stop];
        await sleep(pauseMs, undefined, { signal: AbortSignal.any([ending, left]) }).catch(() => undefined);
      }
    }
    await this.#writer?.end();
  }

  #showWaiting(primary: Endpoint): void {
    if (this.#waiting?.primary.subject === primary.subject) return;
    this.#waiting?.asking.abort();
    const asking = new AbortController();
    this.#waiting = { primary, asking };
    void askOffset({
      endpoint: primary,
      target: this.#options.target,
      // Its offsets would count as news from the server.
      replicationId: '',
      history: new OffsetHistory(),
      keys: new KeyCounts(),
      lateSince: () => this.lateSince,
      onInfo: (info) => this.#watch.noteInfo(info),
      signal: AbortSignal.any([this.#options.signal, asking.signal]),
    });
  }

  async #leaveTimeline(): Promise<void> {
    await this.#writer?.end();
    this.#writer = null;
    this.#timeline = null;
    this.#isLost = false;
  }

  /** Finds the end of the stored history: an earlier run may have archived this server's history up to there. */
  async #findEnd(): Promise<void> {
    const { store, target, slot, clock, signal } = this.#options;
    const { timelines } = await listTimelines(store, signal);
    const origin = originOf(target);
    const [newest, ...older] = timelines
      .filter((timeline) => timeline.target === origin && timeline.slot === slot && !isReplaced(timeline, timelines))
      .toReversed();
    if (newest === undefined) return;
    const endOf = async (timeline: Timeline, since: number) => {
      const startedAt = Date.parse(timeline.startedAt);
      const segment = await lastSegment(
        store,
        timeline.id,
        Math.max(startedAt, since),
        signal,
        latestTimeIn(timeline, timelines),
      );
      return { timeline, offset: segment?.to ?? timeline.offset, at: segment?.endedAt ?? startedAt };
    };
    const first = await endOf(newest, 0);
    // Of two archives side by side the one that began last may have ended first.
    const others = await Promise.all(older.slice(0, maxConcurrent).map((timeline) => endOf(timeline, first.at)));
    const [last = first] = lastEndFirst([first, ...others], timelines);
    this.#jumpBefore = clock.sinceRun(last.at);
    this.#timeline = last.timeline;
    this.#received = { replicationId: last.timeline.replicationId, offset: last.offset };
    this.#stored = this.#received.offset;
  }

  async #follow(signal: AbortSignal): Promise<void> {
    const { target, store, onWorks } = this.#options;
    const group = await this.#watch.findGroup(signal);
    const { primary } = this.#watch;
    const end = this.#received && { timeline: this.#timeline, position: this.#received };
    const openedAt = Date.now();
    const { replica, source, continues, sourceOffset } = await openStream(group, end, { target, store, signal });
    using _ = replica;
    const isRelayed = source.subject !== primary.subject;
    if (isRelayed) replica.setRelayed();
    // This snapshot is not needed: the backup of the timeline is made in a way that costs the server less.
    for await (const _chunk of replica.snapshot());
    const since = continues && this.#failoverTime(replica.start);
    let writer = await this.#writerFor(replica.start, continues, primary.subject, since);
    signal.throwIfAborted();
    replica.acknowledge(this.#stored);
    this.#replica = replica;
    this.#endpoint = primary;
    this.#isCut = false;
    this.#isShutDown = false;
    this.#readAt = Date.now();
    this.#readySince = Date.now();
    this.#waiting?.asking.abort();
    this.#waiting = null;
    onWorks('server');
    let asking = this.#ask(primary, replica, isRelayed);
    // A restore to a time must not lack what the new primary wrote before we came. It may have a little more.
    if (since !== null && sourceOffset !== null)
      for (const offset of [replica.start.offset, sourceOffset]) this.#history.add(offset, since, since);
    if (since !== null && sourceOffset !== null && !isRelayed) this.#history.add(sourceOffset, openedAt, openedAt);
    try {
      for await (const chunk of replica.stream()) {
        this.#readySince = null;
        // One timeline for each jump, so that all shards count them alike.
        while (this.#nextJump() !== null) {
          asking.abort();
          const position = { ...replica.start, offset: chunk.offset - chunk.bytes.length };
          writer = await this.#writerFor(position, { timeline: this.#timeline, position }, primary.subject, null);
          asking = this.#ask(primary, replica, isRelayed);
        }
        this.#received = { ...replica.start, offset: chunk.offset };
        this.#readAt = Date.now();
        this.#names.read(chunk.bytes);
        await writer.add(chunk);
        this.#readySince = Date.now();
      }
    } catch (error) {
      const isClosed = isRediscueError(error) && error.code === replicationErrors.table.cut.code;
      this.#isShutDown ||= isClosed && !isRelayed && replica.isServerStopping;
      throw error;
    } finally {
      asking.abort();
    }
  }

  /** When the former primary was last seen to be the primary, if this stream follows a failover of just now. */
  #failoverTime({ replicationId }: Position): number | null {
    const [former, timeline] = [this.#endpoint, this.#timeline];
    if (former === null || timeline === null || former.subject === this.#watch.primary.subject) return null;
    const at = Math.max(this.#watch.ledUntil(former), Date.parse(timeline.startedAt));
    const ageMs = Date.now() - at;
    return replicationId !== timeline.replicationId && ageMs >= 0 && ageMs < switchMs ? at : null;
  }

  /** The first jump of the clock that no timeline has recorded. */
  #nextJump(): SetBack | null {
    return this.#jumpBefore ?? this.#options.clock.after(this.#jumps);
  }

  /** Begins a history of the primary's own offsets, which goes on until it is aborted. */
  #ask(endpoint: Endpoint, replica: Replica, isRelayed: boolean): AbortController {
    const { replicationId } = replica.start;
    const { target, signal } = this.#options;
    const asking = new AbortController();
    this.#history = new OffsetHistory();
    this.#historyId = replicationId;
    void askOffset({
      endpoint,
      target,
      replicationId,
      history: this.#history,
      keys: this.#keys,
      lateSince: () => this.lateSince,
      onInfo: (info, isWhole) => {
        if (asking.signal.aborted || this.#isCut) return;
        this.#watch.noteInfo(info);
        if (isWhole) this.#isShutDown = info.has('shutdown_in_milliseconds');
        if (isWhole && !isRelayed) replica.setServerStopping(this.#isShutDown);
        if (isRelayed ? this.#isStalled : countsFollowers(info)) this.#leave();
      },
      signal: AbortSignal.any([signal, asking.signal]),
    });
    return asking;
  }

  /** The primary has had more for a while, and nothing comes although we are reading. */
  get #isStalled(): boolean {
    const since = this.#history.moreSince(this.#received?.offset ?? 0);
    return since !== null && this.#readySince !== null && Date.now() - Math.max(since, this.#readySince) > silentMs;
  }

  /**
   * The writer continues if the stream does. Otherwise, or if the replication id has changed or the clock was set
   * back, a new timeline begins behind what is stored.
   */
  async #writerFor(start: Position, from: Place | null, server: string, since: number | null): Promise<SegmentWriter> {
    const { store, encrypt, target, slot, everyMs, onTimeline, onTrouble, onWorks, signal, givenUp } = this.#options;
    const jump = this.#nextJump();
    const isSame = from !== null && this.#received?.replicationId === start.replicationId;
    // Only between two timelines does a restore know that the times of writes are missing.
    const wasAway = this.#isCut && Date.now() - this.#heardAt > silentMs;
    if (this.#writer !== null && isSame && !wasAway && jump === null) return this.#writer;
    await this.#writer?.end();
    // If the store fails below, the next attempt must not write into the old timeline.
    this.#writer = null;
    const continues = from?.timeline?.id ?? null;
    const isKnownShard = slot !== null && this.#endpoint !== null;
    const about = { target: originOf(target), slot, continues, ...(isKnownShard && { isKnownShard }) };
    const timeline = await beginTimeline(store, start, about, { previous: this.#timeline, jump, since }, signal);
    if (jump !== this.#jumpBefore) this.#jumps += 1;
    this.#jumpBefore = null;
    this.#timeline = timeline;
    if (from === null) this.#gaps += 1;
    if (from === null || start.offset !== this.#received?.offset) this.#names.restart();
    this.#received = start;
    this.#stored = start.offset;
    if (this.#names.renamed.size > 0) await this.#storeRenamed(this.#names.renamed);
    const onStored = (offset: number) => {
      this.#stored = offset;
      this.#history.forget(offset);
      // Clients that `WAIT` for replicas wait for the store.
      this.#replica?.acknowledge(offset);
      onWorks('store');
    };
    // Offsets of another history would be misplaced.
    this.#keys = new KeyCounts();
    this.#writer = new SegmentWriter({
      store,
      encrypt,
      timeline: timeline.id,
      offset: start.offset,
      everyMs,
      history: () => this.#history,
      ledUntil: () => (this.#endpoint === null ? 0 : this.#watch.ledUntil(this.#endpoint)),
      keys: this.#keys,
      onStored,
      onTrouble: (error) => onTrouble('store', error),
      signal: givenUp,
    });
    onTimeline(timeline, server);
    return this.#writer;
  }

  async #storeRenamed(renamed: RenamedCommands): Promise<void> {
    if (this.#timeline !== null) await storeRenamed(this.#options, this.#timeline, renamed, this.#options.signal);
  }
}
