import { setTimeout as sleep } from 'node:timers/promises';
import { parseAddress } from '../../../common/network/address.ts';
import { hourMs, minuteMs } from '../../../common/time/duration.ts';
import { endpointsOf, openServer } from '../../../diagnose/sources/probes/open-server.ts';
import { infoNumber, isAbove } from '../../../facts/servers/info.ts';
import { parseInfo, parseInfoReplicas } from '../../../redis/index.ts';
import { announcedAt, type Endpoint, type Target } from '../../../redis/target/index.ts';
import { readInfo } from '../../backup/sources/attach.ts';
import { type Candidate, findSources, type SourceGroup } from '../../backup/sources/find.ts';
import { hearSentinels, openSentinel, parseSentinelView, sentinelQuestions } from '../../group/ask-sentinels.ts';
import { demotionMs, followedBy, isPromotedFrom, isReachable } from '../../group/lead.ts';
import { sameShard } from '../format/same-shard.ts';
import { Witnesses } from './witnesses.ts';

type Info = ReadonlyMap<string, string>;
type Round = { isUrgent: boolean; signal: AbortSignal };

/** So exactly is the time of a failover known. */
const everyMs = 250;
const openMs = 2000;
/** For so long after a failover, a Sentinel or a cluster node may still name the former primary. */
const staleMs = 5000;

/** Keeps asking which server is the primary of a shard. One that was replaced, or hangs, doesn't say so itself. */
export class PrimaryWatch {
  readonly #target: Target;
  readonly #onMoved: () => void;
  readonly #witnesses = new Witnesses();
  #group: SourceGroup;
  /** From the primary's own INFO. */
  #ids: { run?: string | undefined; replication?: string | undefined } = {};
  /** Also those that have just left the primary, as one does that is promoted. */
  readonly #replicas = new Map<string, { endpoint: Endpoint; listedAt: number; hadListeners?: boolean }>();
  /** Those of a plain address, as its server names them. */
  #heard: { sentinels: string[]; primaryName: string } | null = null;
  /** When the primary was last seen to be the primary: Unix time in milliseconds. */
  #ledAt = 0;
  /** `demotedBy`: without the Sentinels' word, the failover was none if it is still a primary at that time. */
  #former: { endpoint: Endpoint; ledAt: number; leftAt: number; demotedBy: number | null } | null = null;
  /** The replication id of a replica that was promoted, and didn't replace its primary. */
  #dismissed: string | undefined;

  constructor(target: Target, group: SourceGroup, onMoved: () => void) {
    this.#target = target;
    this.#group = group;
    this.#onMoved = onMoved;
  }

  get group(): SourceGroup {
    return this.#group;
  }

  /** Or the replica that was named. */
  get primary(): Endpoint {
    return (this.#group.candidates.at(-1) as Candidate).endpoint;
  }

  /** Up to which time a server is known to have been the primary: Unix time in milliseconds. */
  ledUntil({ subject }: Endpoint): number {
    if (subject !== this.primary.subject) return this.#former?.ledAt ?? 0;
    return this.#mayFailOver ? this.#ledAt : Number.POSITIVE_INFINITY;
  }

  get #mayFailOver(): boolean {
    const { isWatched, slots, candidates } = this.#group;
    // A replica that was named passes on the stream of whichever primary it has.
    return (isWatched || slots !== null) && candidates.at(-1)?.role === 'primary';
  }

  /** Takes its own of the shards that the target lists, and returns that. */
  noteGroups(groups: readonly SourceGroup[]): SourceGroup {
    const group = sameShard(this.#group, groups) ?? this.#group;
    const named = group.candidates.at(-1);
    const former = this.#former;
    const isFormer = named?.role === 'primary' && named.endpoint.subject === former?.endpoint.subject;
    // After a failover, Sentinels leave a server for a moment.
    const isWatched = group.isWatched || (this.#group.isWatched && named?.role === 'primary');
    if (!isFormer || performance.now() - former.leftAt > staleMs) this.#adopt({ ...group, isWatched });
    return group;
  }

  /** Takes an INFO of the primary. */
  noteInfo(info: Info): void {
    if (info.get('role') !== 'master') return;
    this.#ids = { run: info.get('run_id') ?? this.#ids.run, replication: info.get('master_replid') };
    // One that is still syncing may be promoted before the primary answers again.
    if (this.#group.slots === null) this.#noteReplicas(replicasIn(info, this.primary, { mayBeSyncing: true }));
    // Sentinels may come later than the archive.
    const hasListeners = isAbove(infoNumber(info, 'pubsub_channels'), 0) && this.#replicas.size > 0;
    if (hasListeners && this.#group.slots === null) this.#group = { ...this.#group, isWatched: true };
  }

  /** The servers of the shard now. Throws `server/unusable` and `backup/no-primary`. */
  async findGroup(signal: AbortSignal): Promise<SourceGroup> {
    // The target's own address may be that of the former primary, and hang.
    const known = this.#former && (await this.#groupAround(this.primary, signal));
    const groups = known ? [known] : await findSources(this.#target, signal);
    const named = groups[0]?.candidates.at(-1);
    const isDemoted = named?.role === 'replica' && this.#replicas.size > 0;
    const around = isDemoted ? await this.#groupAround(named.endpoint, signal) : null;
    const found = known ?? around;
    if (found !== null) this.#adopt(found);
    else this.noteGroups(groups);
    return this.#group;
  }

  /** The group of a primary, or of one that now copies a server that we know. Null if no primary answers. */
  async #groupAround(server: Endpoint, signal: AbortSignal): Promise<SourceGroup | null> {
    const own = await readInfo(server, this.#target, signal);
    const followed = own && followedBy(own, server);
    if (followed && !this.#replicas.has(followed.subject)) return null;
    const info = followed ? await readInfo(followed, this.#target, signal) : own;
    if (info?.get('role') !== 'master') return null;
    const primary = followed ?? server;
    return this.#groupOf(primary, replicasIn(info, primary), info.get('master_replid') ?? null);
  }

  #groupOf(primary: Endpoint, replicas: readonly Endpoint[], replicationId: string | null): SourceGroup {
    const candidates = replicas.map((endpoint): Candidate => ({ endpoint, role: 'replica' }));
    const { slots, isWatched } = this.#group;
    return { candidates: [...candidates, { endpoint: primary, role: 'primary' }], slots, isWatched, replicationId };
  }

  #adopt(group: SourceGroup, demotedBy: number | null = null): void {
    const endpoint = this.primary;
    this.#group = group;
    this.#noteReplicas(group.candidates.flatMap((each) => (each.role === 'replica' ? each.endpoint : [])));
    if (endpoint.subject === this.primary.subject) return;
    this.#former = { endpoint, ledAt: this.#ledAt, leftAt: performance.now(), demotedBy };
    this.#ids = {};
    this.#noteReplicas([endpoint]);
    this.#onMoved();
  }

  #noteReplicas(listed: readonly Endpoint[]): void {
    const listedAt = performance.now();
    for (const endpoint of listed)
      this.#replicas.set(endpoint.subject, { ...this.#replicas.get(endpoint.subject), endpoint, listedAt });
    for (const [name, replica] of this.#replicas) {
      if (name !== this.primary.subject && listedAt - replica.listedAt < minuteMs) continue;
      this.#replicas.delete(name);
      this.#witnesses.forget(name);
    }
  }

  async run(signal: AbortSignal): Promise<void> {
    using _ = this.#witnesses;
    const hearing = this.#keepHearing(signal);
    while (!signal.aborted) {
      await this.check({ isUrgent: false, signal });
      await sleep(everyMs, undefined, { signal }).catch(() => undefined);
    }
    await hearing;
  }

  async #keepHearing(signal: AbortSignal): Promise<void> {
    while (this.#target.fact.kind !== 'sentinel' && this.#heard === null && !signal.aborted) {
      const { isWatched } = this.#group;
      const proof = isWatched ? await hearSentinels(this.primary, this.#target, signal).catch(() => null) : null;
      if (proof !== null && 'sentinels' in proof) this.#heard = proof;
      // A user that may not ask gets an entry in the server's ACL LOG each time.
      else await sleep(isWatched ? hourMs : everyMs, undefined, { signal }).catch(() => undefined);
    }
  }

  /** Asks once: the Sentinels, and without their word the replicas, whether one of them was promoted. */
  async check(round: Round): Promise<void> {
    if (!this.#mayFailOver) return;
    const [askedAt, { subject }] = [Date.now(), this.primary];
    const named = await this.#askSentinels(round);
    const next = named ?? (await this.#askReplicas(round));
    if (round.signal.aborted || subject !== this.primary.subject) return;
    if (next.subject === subject) {
      this.#ledAt = Math.max(this.#ledAt, askedAt);
      return;
    }
    const isBack = next.subject === this.#former?.endpoint.subject && this.#former.demotedBy !== null;
    if (isBack) this.#dismissed = this.#ids.replication;
    const isSure = named !== null || this.#group.slots !== null || isBack;
    this.#adopt(this.#groupOf(next, [], null), isSure ? null : performance.now() + demotionMs);
  }

  /** Null if none answers. One that is cut off from the others has an older epoch. */
  async #askSentinels(round: Round): Promise<Endpoint | null> {
    const [target, { primary }] = [this.#target, this];
    const isNamed = target.fact.kind === 'sentinel';
    const heard = (this.#heard?.sentinels ?? []).flatMap((each) => parseAddress(each) ?? []);
    const sentinels = isNamed ? endpointsOf(target) : heard.map(({ host, port }) => announcedAt(host, port, primary));
    const questions = sentinelQuestions(this.#heard?.primaryName ?? target.fact.primaryName ?? 'mymaster');
    const asked = sentinels.map(async (sentinel) => {
      const open = async () =>
        (isNamed
          ? await openServer(sentinel, target, round.signal, openMs)
          : await openSentinel(sentinel, primary, target, round.signal, openMs)
        )?.connection ?? null;
      const view = parseSentinelView(await this.#witnesses.ask(sentinel.subject, open, questions, round));
      return view === null ? [] : [{ ...view, endpoint: announcedAt(view.named.host, view.named.port, sentinel) }];
    });
    // A plain address may be another name of the server that the Sentinels name.
    const { run } = this.#ids;
    const views = (await Promise.all(asked)).flat().map(({ epoch, endpoint, runId }) => ({
      epoch,
      isSame: endpoint.subject === primary.subject || (!isNamed && (run === undefined || (runId ?? run) === run)),
      endpoint,
    }));
    const [latest] = views.toSorted((one, other) => other.epoch - one.epoch || +other.isSame - +one.isSame);
    if (latest === undefined) return null;
    return latest.isSame ? primary : latest.endpoint;
  }

  async #askReplicas(round: Round): Promise<Endpoint> {
    const { primary } = this;
    const asked = [...this.#replicas.values()].map(async ({ endpoint }) => {
      const open = async () => (await openServer(endpoint, this.#target, round.signal, openMs)).connection;
      const replies = await this.#witnesses.ask(endpoint.subject, open, [['INFO']], round);
      return this.#isSuccessor(endpoint, parseInfo(replies?.[0] ?? null)) ? [endpoint] : [];
    });
    return (await Promise.all(asked)).flat()[0] ?? primary;
  }

  #isSuccessor({ subject }: Endpoint, info: Info | undefined): boolean {
    const [former, replica] = [this.#former, this.#replicas.get(subject)];
    if (replica === undefined) return false;
    if (subject === former?.endpoint.subject && former.demotedBy !== null) {
      if (info?.get('role') === 'master') return performance.now() > former.demotedBy;
      former.demotedBy = info === undefined ? performance.now() + demotionMs : null;
    }
    // Each Sentinel listens on every replica. A replica without listeners was detached by hand.
    if (info !== undefined && isAbove(infoNumber(info, 'pubsub_channels'), 0)) replica.hadListeners = true;
    const isManaged = this.#group.slots !== null || replica.hadListeners === true;
    const isNew = info?.get('master_replid') !== this.#dismissed;
    return isManaged && isNew && isPromotedFrom(info, this.#ids.replication ?? null);
  }
}

const replicasIn = (info: Info, primary: Endpoint, { mayBeSyncing = false } = {}): Endpoint[] =>
  parseInfoReplicas(info)
    .filter(({ state }) => mayBeSyncing || state === 'online')
    .map(({ host, port }) => announcedAt(host, port, primary))
    .filter((replica) => isReachable(replica, primary));
