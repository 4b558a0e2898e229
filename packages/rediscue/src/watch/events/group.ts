import { isUnnamed } from '../clients/group.ts';
import { isAnswering } from '../probes/answering.ts';
import type { ProbeResult } from '../probes/server-probe.ts';
import type { TimelineEvent } from '../store/tables/events.ts';
import { type LostKeys, missingKeys, refilledShare } from './lost-keys.ts';
import { isOnlyCache, lostParts } from './lost-parts.ts';
import { Outages } from './outages.ts';
import { QuickFailovers } from './quick-failovers.ts';
import { keysIn, type Reading } from './reading.ts';
import { type Absence, namedIn, type TrackedServer, waitedIn } from './server.ts';
import { eventsBetween } from './server-events.ts';
import { type DataLoss, type Departure, type Failover, isEviction, type Story, serversOf } from './story.ts';

export interface GroupUpdate {
  lines: TimelineEvent[];
  /** A diagnosis would find something new. */
  needsDiagnosis: boolean;
}

/** Writes that wait less than this cause no page. It equals three failed probes in a row. */
const noticeableMs = 3_000;
/** A failover that was under way when the primary came back still belongs to its failure. */
const lateFailoverMs = 10_000;
/** An application that shows up on the new primary later than this may just have been started. */
const followMs = 60_000;
/** A replica or Sentinel that is back within this time was only restarted. */
const departedMs = 15_000;
/** A cluster is flushed node by node. Within this time, that is one loss. */
const allShardsMs = 60_000;

/** The servers of one group, and the stories that their events make. */
export class Group {
  readonly name: string;
  readonly servers = new Map<string, TrackedServer>();
  readonly outages = new Outages();
  readonly stories = new Set<Story>();
  /** When it last had a failing server, and no primary that takes commands. */
  failedAt = 0;
  /** The last outage of each primary. */
  readonly #down = new Map<string, { from: number; to: number | null }>();
  /** The same, while it answered with a refusal. */
  readonly #refused = new Map<string, { from: number; to: number | null }>();
  /** Old primaries that still answered when another one took over. */
  readonly #overtaken = new Map<TrackedServer, { by: TrackedServer; at: number; followedAt: number | null }>();
  readonly #quick = new QuickFailovers();

  constructor(name: string) {
    this.name = name;
  }

  /** The primaries that take commands now. */
  get working(): TrackedServer[] {
    return [...this.servers.values()].filter(({ isPrimary, isAbsent }) => isPrimary && !isAbsent);
  }

  /** The replicas of a primary that answer. */
  replicasOf(...primaries: readonly (TrackedServer | undefined)[]): TrackedServer[] {
    const ids = primaries.map((each) => each?.reading?.replicationId);
    return [...this.servers.values()].filter(
      ({ reading, isAbsent }) =>
        !isAbsent && reading?.role === 'replica' && (!reading.isClustered || ids.includes(reading.replicationId)),
    );
  }

  /** The servers that hold the same keys as this one: in a cluster its shard, and otherwise all but the Sentinels. */
  shardOf({ reading }: TrackedServer): TrackedServer[] {
    return [...this.servers.values()].filter(
      (each) =>
        !each.planned.isSentinel && (!reading?.isClustered || each.reading?.replicationId === reading.replicationId),
    );
  }

  /** As its Sentinels have it. They may watch other primaries, too. */
  sentinelSetting(setting: 'ckquorum' | 'down_after_milliseconds'): number | undefined {
    return [...this.servers.values()]
      .flatMap(({ planned, last }) => {
        const { primaryName } = planned.target.fact;
        return (last?.samples ?? []).filter(
          ({ labels }) => primaryName === null || labels?.master_name === primaryName,
        );
      })
      .find(({ name }) => name === `redis_sentinel_master_setting_${setting}`)?.value;
  }

  hear(server: TrackedServer, result: ProbeResult, now: number): GroupUpdate {
    const { reading: before, isAbsent: wasAbsent, isPrimary: wasPrimary, instance } = server;
    const reading = server.hear(result, now);
    const { host } = server.planned.subject;
    const about = { at: result.at, group: this.name, host, instance };
    const heard: GroupUpdate = { lines: [], needsDiagnosis: false };
    if (server.isAbsent && !wasAbsent && wasPrimary && server.absence !== null) {
      const span = { from: server.absence.from, to: null };
      this.#down.set(instance, span);
      this.outages.down(span);
    }
    const ended = wasAbsent && !server.isAbsent ? server.absence : null;
    if (ended !== null) this.#endOutage(instance, ended.to ?? now);
    if (wasPrimary) this.#countStall(result, ended);
    if (wasPrimary) this.#countRefusal(server);
    if (reading !== null && before !== null && !server.planned.isSentinel) {
      const events = eventsBetween(before, reading, wasPrimary, result.version);
      heard.lines = events.lines.map((line) => ({ ...about, ...line }));
      heard.needsDiagnosis = events.isReconfigured || events.hasRestarted || events.lostKeys !== null;
      heard.needsDiagnosis ||= this.#hasRefilled(before, reading);
      const evicted = wasPrimary && server.isPrimary ? server.evictions.hear(before, reading) : null;
      if (evicted !== null) this.#lose(server, evicted, before, null);
      if (before.runId === reading.runId) this.outages.hear(instance, before, reading);
      if (wasPrimary && events.hasRestarted && reading.role === 'replica') this.#quick.add(server, ended, reading.at);
      const waitedMs = ended && waitedIn(ended);
      // A short restart of an empty server goes unnoticed.
      const isNoticed = (events.hasRestarted && keysIn(before) !== 0) || (waitedMs ?? 0) >= noticeableMs;
      if (events.lostKeys !== null) this.#lose(server, events.lostKeys, before, waitedMs);
      else if (wasPrimary && server.isPrimary && isNoticed && !this.#isInBlackout(instance)) {
        const mode = events.hasRestarted || ended === null ? 'restarted' : ended.mode;
        // A restart is news, even if the server was slow just before.
        const isSame = (story: Story) =>
          story.kind === 'interruption' &&
          story.server === instance &&
          (story.mode === 'restarted') === (mode === 'restarted');
        this.#replace(isSame, {
          kind: 'interruption',
          group: this.name,
          since: ended?.from ?? reading.at,
          server: instance,
          mode,
          command: ended?.command ?? null,
          backAt: now,
          waitedMs,
          keys: keysIn(reading),
        });
      }
    }
    if (reading?.role === 'primary' && (before === null || before.role === 'replica'))
      this.#promote(server, [result.formerReplicationId, before?.replicationId ?? null], before !== null, now);
    this.#follow(now);
    for (const story of this.#quick.take(this, now)) this.stories.add(story);
    if (server.isPrimary) this.#countWait(server);
    this.#findBlackouts(now);
    if (!result.isUp && !this.working.some(({ last }) => last?.isUp)) this.failedAt = now;
    return heard;
  }

  /** Begins the stories of replicas and Sentinels that have stayed away. */
  findDepartures(now: number): void {
    const { working } = this;
    if (working.length === 0) return;
    // After the whole group was down, its servers come back one after the other.
    const workingSince = Math.max(...working.map(({ absence }) => absence?.to ?? 0));
    const replaced = [...this.stories].flatMap((story) => (story.kind === 'failover' ? [story.server] : []));
    for (const [kind, role] of [['replicas', 'replica'] as const, ['sentinels', 'sentinel'] as const]) {
      const gone = [...this.servers.values()]
        .filter(
          ({ reading, absence, isAbsent, instance }) =>
            isAbsent && reading?.role === role && absence?.mode !== 'loading' && !replaced.includes(instance),
        )
        // A shard that has lost its primary too is an outage, and has a message of its own.
        .filter((each) => !each.reading?.isClustered || !this.shardOf(each).some(isLostPrimary));
      if (gone.length === 0) continue;
      const since = Math.min(...gone.map(({ absence }) => absence?.from ?? now));
      const servers = gone.map(({ instance }) => instance);
      const known = [...this.stories].find((story): story is Departure => story.kind === kind);
      if (known !== undefined) known.servers = [...new Set([...known.servers, ...servers])];
      else if (now - Math.max(since, workingSince) >= departedMs && gone.some((each) => each.isStillAbsent(now)))
        this.stories.add({ kind, group: this.name, since, servers });
    }
  }

  forget(server: TrackedServer, now: number): void {
    this.#endOutage(server.instance, now);
    this.#overtaken.delete(server);
    this.#down.delete(server.instance);
    this.#endRefusal(server.instance, now);
    this.servers.delete(server.instance);
  }

  #isInBlackout(instance: string): boolean {
    return [...this.stories].some((story) => story.kind === 'blackout' && story.servers.includes(instance));
  }

  /** The outage of a primary that is back ends when its applications have connected again. */
  #countWait({ instance, absence }: TrackedServer): void {
    const span = this.#down.get(instance);
    if (absence === null || absence.to === null || span?.from !== absence.from) return;
    span.to = absence.servedAt ?? absence.to;
    for (const story of this.stories)
      if ('waitedMs' in story && story.since === absence.from) story.waitedMs = waitedIn(absence);
  }

  /** A busy server answers some probes in time, some late and some not at all. */
  #countStall({ at, latencyMs }: ProbeResult, ended: Absence | null): void {
    if (latencyMs !== null) this.outages.stalled(at, at + latencyMs);
    if (ended?.to && (ended.mode === 'frozen' || ended.mode === 'blocked')) this.outages.stalled(ended.from, ended.to);
  }

  #countRefusal({ instance, refusal }: TrackedServer): void {
    if (refusal === null) return;
    const span = this.#refused.get(instance);
    if (span?.from === refusal.from) span.to = refusal.servedAt ?? refusal.to;
    else if (refusal.to === null) {
      const begun = { from: refusal.from, to: null };
      this.#refused.set(instance, begun);
      this.outages.down(begun);
    }
  }

  #endRefusal(instance: string, at: number): void {
    const span = this.#refused.get(instance);
    if (span !== undefined) span.to ??= at;
    this.#refused.delete(instance);
  }

  /** Without a Sentinel or another node that answers, the alert about their machine or their address says it better. */
  #findBlackouts(now: number): void {
    const all = [...this.servers.values()];
    for (const primary of all.filter(isLostPrimary)) {
      const servers = this.shardOf(primary);
      if (servers.length < 2 || !servers.every(({ isAbsent, absence }) => isAbsent && absence?.mode === 'died'))
        continue;
      const since = primary.absence?.from ?? now;
      const isSeen = all.some((each) => !servers.includes(each) && each.last?.isUp && each.last.at > since + 1_000);
      if (!isSeen || this.#isInBlackout(primary.instance)) continue;
      const instances = [primary, ...servers.filter((each) => each !== primary)].map(({ instance }) => instance);
      this.stories.add({ kind: 'blackout', group: this.name, since, servers: instances, waitedMs: null });
    }
  }

  #endOutage(instance: string, at: number): void {
    const span = this.#down.get(instance);
    if (span !== undefined) span.to ??= at;
  }

  /** A story that is going on is not begun again. */
  #replace(isSame: (story: Story) => boolean, story: Story): void {
    const known = [...this.stories].find(isSame);
    if (known === undefined) this.stories.add(story);
    else Object.assign(known, story, { since: known.since });
  }

  /** Whether the number of keys has just recovered from a loss. A diagnosis shows whether they are the lost ones. */
  #hasRefilled(before: Reading, now: Reading): boolean {
    return [...this.stories]
      .flatMap((story) => (story.kind === 'data-loss' ? story.losses : []))
      .some(({ database, before: had, parts = [] }) => {
        const isFull = (reading: Reading): boolean => (keysIn(reading, database) ?? 0) >= refilledShare * had;
        return parts.length > 0 && !isFull(before) && isFull(now);
      });
  }

  /** `former`: the server that had the keys. */
  #lose(server: TrackedServer, lost: LostKeys, before: Reading, waitedMs: number | null, former = server): void {
    const { instance, reading, absence } = server;
    const contents = former.contents.find(({ until }) => until <= before.at) ?? former.contents.at(-1);
    const loss = {
      ...lost,
      server: instance,
      parts: lostParts(lost, before, contents),
      ...(lost.by === 'eviction' && isOnlyCache(contents) && { isCache: true as const }),
      restores: lost.by === 'restart' ? 0 : (before.calls?.get('restore') ?? 0),
    };
    const open = [...this.stories].filter(
      (story): story is DataLoss => story.kind === 'data-loss' && isEviction(story) === (lost.by === 'eviction'),
    );
    // A restore begins by deleting what was written since the loss.
    const isKnown = open
      .flatMap(({ losses }) => losses)
      .some(({ server, database }) => server === instance && (database ?? lost.database) === lost.database);
    if (isKnown) return;
    const since = (waitedMs === null ? reading?.at : absence?.from) ?? before.at;
    // A story whose message is complete would not mention this loss.
    const known = open.find((story) => !story.isSettled || (before.isClustered && since - story.since < allShardsMs));
    if (known !== undefined) known.losses = [...known.losses, loss];
    else
      this.stories.add({
        kind: 'data-loss',
        group: this.name,
        since,
        intactAt: before.at,
        losses: [loss],
        waitedMs,
        hadAppendOnlyFile: before.hasAppendOnlyFile === true,
      });
  }

  /** `ids`: the replication IDs that it had before. By them, even its first answer shows that it took over. */
  #promote(successor: TrackedServer, ids: readonly (string | null)[], wasReplica: boolean, now: number): void {
    const primaries = [...this.servers.values()].filter((each) => each !== successor && each.isPrimary);
    const old =
      primaries.find(({ reading }) => ids.some((id) => id !== null && id === reading?.replicationId)) ??
      (wasReplica ? primaries.find(({ isAbsent, reading }) => isAbsent && !reading?.isClustered) : undefined);
    if (old === undefined) return;
    const { absence } = old;
    const hasFailed = absence !== null && now - (absence.to ?? now) < lateFailoverMs;
    this.#overtaken.set(old, { by: successor, at: now, followedAt: null });
    // While the probe keeps its connection, a refused login doesn't show that writes wait.
    const refusal = old.refusal?.mode === 'cannot-save' || !isAnswering(old.last) ? old.refusal : null;
    if (refusal !== null && now - (refusal.to ?? now) < lateFailoverMs) this.#failOver(old, refusal);
    else if (hasFailed) this.#failOver(old, absence);
    else this.#endRefusal(old.instance, now);
  }

  #failOver(old: TrackedServer, { from, mode, command, apps }: Absence): void {
    const taken = this.#overtaken.get(old);
    if (taken === undefined) return;
    this.#overtaken.delete(old);
    const lost = old.reading && taken.by.reading && missingKeys(old.reading, taken.by.reading, 'failover');
    if (lost && old.reading) this.#lose(taken.by, lost, old.reading, null, old);
    old.isReplaced = true;
    this.#endOutage(old.instance, taken.at);
    this.#down.delete(old.instance);
    this.#endRefusal(old.instance, taken.at);
    const story: Failover = {
      kind: 'failover',
      group: this.name,
      since: from,
      server: old.instance,
      mode,
      command,
      finding: null,
      successor: taken.by.instance,
      promotedAt: taken.at,
      apps,
      missing: apps,
      followedAt: taken.followedAt,
      replicas: Math.max(1, old.reading?.replicas.length ?? 1),
    };
    for (const other of this.stories)
      if (other.kind === 'interruption' && serversOf(other).includes(old.instance)) other.backAt = 0;
    this.stories.add(story);
  }

  /** Notes what became known of failovers. A planned one, whose primary never failed, is no story. */
  #follow(now: number): void {
    for (const [old, taken] of this.#overtaken) {
      const { pause } = old;
      const isSilent = (old.reading?.at ?? 0) < taken.at;
      taken.followedAt ??= hasFollowed(old.apps, taken.by) ? now : null;
      // The old primary of a planned failover pauses too, but becomes a replica at once.
      const isStuck = pause !== null && pause.from < taken.at - 1_000 && now - taken.at >= noticeableMs;
      if (isStuck && this.servers.values().some(({ planned }) => planned.isSentinel)) this.#failOver(old, pause);
      // The promotion may be seen before the failure.
      else if (isSilent && old.isAbsent && old.absence !== null) this.#failOver(old, old.absence);
      else if (!old.isPrimary || (!isSilent && now - taken.at > lateFailoverMs)) this.#overtaken.delete(old);
    }
    for (const story of this.stories) {
      if (story.kind !== 'failover') continue;
      const { absence } = this.servers.get(story.server) ?? {};
      if (absence?.from === story.since) Object.assign(story, { mode: absence.mode, command: absence.command });
      const successor = this.servers.get(story.successor);
      if (now - story.promotedAt < followMs && hasFollowed(story.apps, successor)) story.followedAt ??= now;
      // Once others have followed, a client without a name has more likely finished its work than got stuck.
      const isMissing = (name: string) => story.followedAt === null || !isUnnamed(name);
      story.missing = story.missing.filter((name) => !successor?.apps.includes(name) && isMissing(name));
    }
  }
}

const isLostPrimary = ({ isPrimary, isAbsent }: TrackedServer): boolean => isPrimary && isAbsent;

const hasFollowed = (apps: readonly string[], successor: TrackedServer | undefined): boolean =>
  namedIn(apps).some((name) => successor?.apps.includes(name));
