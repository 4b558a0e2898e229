import { hostname } from 'node:os';
import { rememberedTunnels, restoreTunnels } from '../../diagnose/sources/probes/identity/tunnels.ts';
import type { Traffic } from '../../facts/servers/traffic.ts';
import { readTraces } from '../../run/diagnose/drill-traces.ts';
import type { ProjectTarget } from '../../run/diagnose/find-targets.ts';
import { ApplicationErrors, type ApplicationState } from '../applications/errors.ts';
import { watchApplications } from '../applications/index.ts';
import { connectedTo } from '../clients/connected.ts';
import { Events } from '../events/index.ts';
import { type Diagnosis, isTold, partOf, together } from '../incidents/index.ts';
import type { TimedSamples } from '../metrics/otlp.ts';
import type { ScrapeTarget } from '../metrics/scrape-target.ts';
import type { Acknowledger } from '../on-call/acknowledged.ts';
import { isAnswering } from '../probes/answering.ts';
import type { ProbeResult } from '../probes/server-probe.ts';
import { withoutProxies } from '../proxy/diagnosis.ts';
import type { Incident } from '../store/tables/incidents.ts';
import { markedIfInDrill } from '../timeline/during-drill.ts';
import { TrafficRecorder } from '../traffic/recorder.ts';
import { repeat } from './clock.ts';
import { Diagnoses } from './diagnoses.ts';
import { mayFollowHost } from './hosts.ts';
import { IncidentDesk } from './incident-desk.ts';
import { Inventory } from './inventory.ts';
import { BrokenLinks, replicasToRemember } from './lost-replicas.ts';
import { type Member, Members } from './members.ts';
import { NowRecord } from './now.ts';
import { type AgentOptions, withDefaults } from './options.ts';
import { OwnHealth } from './own-health.ts';
import { Pace } from './pace.ts';
import type { PlannedServer } from './plan.ts';
import { Recorder } from './recorder.ts';
import { Roles } from './roles.ts';
import type { Shard } from './shard.ts';
import { Strain } from './strain.ts';
import { withoutUnconfirmed } from './unconfirmed.ts';

const judgeEveryMs = 1_000;
/** While nothing is wrong and nothing new is heard, this is often enough. */
const quietEveryMs = 10_000;
const takeAcknowledgedEveryMs = 5_000;
const saveEveryMs = 60_000;

const tiltOf = (result: ProbeResult | null): number | undefined =>
  result?.samples.find(({ name }) => name === 'redis_sentinel_tilt')?.value;

/** Watches servers: chooses and probes them, and diagnoses what fails. Its `IncidentDesk` judges the results. */
export class Agent {
  readonly #options: Required<AgentOptions>;
  readonly #recorder: Recorder;
  readonly #members: Members;
  readonly #diagnoses: Diagnoses;
  readonly #incidents: IncidentDesk;
  readonly #now: NowRecord;
  readonly #traffic: TrafficRecorder;
  readonly #stopped = new AbortController();
  readonly #applicationErrors = new ApplicationErrors();
  readonly #brokenLinks = new BrokenLinks();
  readonly #strain = new Strain();
  readonly #roles = new Roles();
  readonly #events = new Events();
  readonly #pace: Pace;
  readonly #health: OwnHealth;
  readonly #inventory: Inventory;
  /** The last one. It may have checked only some of many targets. */
  #last: Diagnosis | null = null;
  #diagnosis: Diagnosis | null = null;
  #timers: (() => void)[] = [];
  /** Many probes may ask for it at the same time, and one run covers them all. */
  #isJudging = false;
  #hasHeard = false;
  #isStarted = false;
  #isStopped = false;
  /** The time of a change that no diagnosis has seen yet. */
  #changedAt = Number.POSITIVE_INFINITY;

  constructor(options: AgentOptions) {
    this.#options = withDefaults(options);
    const { clock, savesCommands, session, folder, environment, targets, store, isPaused } = this.#options;
    this.#traffic = new TrafficRecorder({
      clock,
      measure: (server, onAnswer) => this.#measure(server, onAnswer),
      isReplica: ({ subject }) => this.#members.of(subject.instance)?.last?.role === 'replica',
      onMeasured: () => this.#isStopped || this.#judge(),
    });
    this.#incidents = new IncidentDesk({
      ...this.#options,
      events: this.#events,
      drills: () => readTraces(folder),
      waiting: this.#waiting,
      isUnwatched: (name) => this.#health.isUnwatched(name),
      problems: () => [...this.#options.problems(), ...this.#health.problems(this.open)],
      saveAlerts: () => void this.#save().catch(() => undefined),
      who: (...fault) => this.#traffic.who(...fault),
    });
    this.#now = new NowRecord(this.#options);
    this.#pace = new Pace(this.#options);
    this.#recorder = new Recorder({ store, isPaused, members: () => this.#members });
    this.#members = new Members({
      everyMs: (servers, member) => this.#pace.probeEveryMs(servers, member),
      savesCommands,
      onResult: (member, before) => this.#heard(member, before),
      onLate: () => this.#diagnoses.soon(),
      onReturned: () => this.#diagnoses.soon(),
      clock,
      network: this.#options.network,
    });
    this.#health = new OwnHealth({ ...this.#options, members: this.#members, isStuck: () => this.#diagnoses.isStuck });
    this.#inventory = new Inventory({
      ...this.#options,
      members: this.#members,
      onRemoved: (subject) => {
        this.#recorder.series.forget(subject);
        if (this.#members.of(subject.instance) === undefined) this.#traffic.forget(subject.instance);
      },
    });
    this.#diagnoses = new Diagnoses({
      session,
      folder,
      environment,
      targets,
      clock,
      everyMs: () => this.#inventory.diagnosisIntervalMs(this.#health.failure !== null),
      expected: Math.max(targets.length, this.#options.declared),
      choose: (found, isUrgent) => this.#inventory.chooseTargets(found, isUrgent),
      spared: () => this.#pace.spared(this, this.#inventory.known),
      remembered: () => ({
        lostReplicas: replicasToRemember(this.#members),
        knownQueues: this.#recorder.knownQueues(),
      }),
      onTargets: (found, at) => this.#inventory.setTargets(found, at),
      onDiagnosis: (diagnosis, found, sent) => {
        this.#diagnosed(diagnosis, found);
        this.#pace.diagnosisCommands.update(sent, this.#inventory.planned, this.#inventory.known);
      },
      onFailure: (why) => {
        if (this.#health.failed(why) && this.#isStarted) this.#options.log(why.message);
        this.#now.update(this);
      },
    });
  }

  get diagnosis(): Diagnosis | null {
    return this.#diagnosis;
  }

  get members(): Iterable<Member> {
    return this.#members;
  }

  /** When a client of a server came for the first time. */
  get firstSeen(): Recorder['firstSeen'] {
    return this.#recorder.firstSeen;
  }

  get traffic(): Pick<TrafficRecorder, 'unsaved'> {
    return this.#traffic;
  }

  get queues(): Pick<Recorder['queues'], 'of'> {
    return this.#recorder.queues;
  }

  get applications(): readonly ApplicationState[] {
    return this.#applicationErrors.states;
  }

  get open(): readonly Incident[] {
    return this.#incidents.open;
  }

  get shard(): Shard | null {
    return this.#options.shard;
  }

  /** Why it isn't watching yet, or no longer is. Null if there is no problem. */
  get problem(): string | null {
    return this.#health.problem;
  }

  /** Its diagnoses or probes don't end in time. */
  get isBehind(): boolean {
    return this.#health.isBehind;
  }

  /** The project names no Redis yet. */
  get hasNoTarget(): boolean {
    return this.#health.hasNoTarget;
  }

  /** How to start a server as it was started before; null for one that never ran. */
  readonly startOf = (server: PlannedServer): string | null => this.#inventory.startOf(server);

  /** Dependents of rediscue.yaml, and the clients that were connected when the servers were lost. */
  readonly #waiting = ({ group, servers }: { group: string | null; servers: readonly PlannedServer[] }): string[] => {
    const members = servers.flatMap(({ subject }) => this.#members.of(subject.instance) ?? []);
    const lost = members.filter(({ last }) => !isAnswering(last));
    const targets = [...servers.flatMap((server) => server.targets), ...(servers.length === 0 && group ? [group] : [])];
    return [...this.#options.dependentsOn(targets), ...connectedTo(lost.length > 0 ? lost : members)];
  };

  /** Resolves with the first verdict. Throws where nothing can be watched: the project has no Redis. */
  async start(): Promise<void> {
    const { store, clock } = this.#options;
    const [open, saved] = await Promise.all([store.incidents({ isOpen: true }), this.#recorder.restore()]);
    this.#incidents.restore(open, saved?.alerts);
    this.#inventory.restore(saved?.known);
    restoreTunnels(saved?.tunnels);
    await store.addEvent({ at: clock.now(), kind: 'agent-started' });
    this.#now.update(this);
    this.#timers = [
      repeat(clock, judgeEveryMs, () => this.#hasNothingToJudge() || this.#judge()),
      repeat(clock, takeAcknowledgedEveryMs, () => void this.#incidents.takeAcknowledged()),
      repeat(clock, saveEveryMs, () => void this.#save().catch(() => undefined)),
      watchApplications({
        urls: this.#options.applications,
        clock,
        onMetrics: (subject, at, samples) => {
          this.#hasHeard = true;
          this.#recorder.series.record(subject, at, samples);
          this.#applicationErrors.record(subject.instance, at, samples);
        },
      }),
    ];
    const isUnfinished = () => this.#health.failure?.exit === 3 || this.#last?.report.status === 'unknown';
    await this.#diagnoses.runFirst(isUnfinished);
    if (this.#isStopped) return;
    if (this.#health.failure?.exit === 2 && !this.#health.isWaitingForTarget) throw this.#health.failure;
    await this.#save().catch(() => undefined);
    this.#isStarted = true;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#stopped.abort();
    for (const end of this.#timers) end();
    this.#diagnoses.close();
    this.#inventory.close();
    this.#members.close();
    const { store, clock } = this.#options;
    await this.#save();
    await store.addEvent({ at: clock.now(), kind: 'agent-stopped' });
  }

  /** Call this after a change. The next diagnosis shows its effect, and which servers are no longer in use. */
  lookAgain(): void {
    this.#changedAt = this.#options.clock.now();
    this.#diagnoses.soon();
  }

  acknowledge(id: string, by: Acknowledger | null = null): Incident | null {
    return this.#incidents.acknowledge(id, by);
  }

  measured(): Iterable<TimedSamples> {
    return this.#recorder.measured();
  }

  scrapeTargets(): Iterable<ScrapeTarget> {
    return this.#recorder.scrapeTargets();
  }

  /** Every server has answered, or failed often enough to say so. */
  async settled(signal: AbortSignal): Promise<void> {
    await this.#members.settled(signal);
    this.#judge();
  }

  /** Only a server that answers gets credentials. One that bills commands is measured only if that is configured. */
  #measure(server: PlannedServer, onAnswer: () => void): Promise<Traffic | null> | null {
    const { samples, savesCommands, network: reached } = this.#options;
    const last = this.#members.of(server.subject.instance)?.last;
    const isThere = last?.isUp || last?.failure?.reason === 'no-answer';
    if (server.isSentinel || server.proxyOf || !isThere || (savesCommands && last?.billing && !samples)) return null;
    return reached.measure?.(server, samples, this.#stopped.signal, onAnswer) ?? null;
  }

  #heard(member: Member, before: ProbeResult | null): void {
    const { planned, last } = member;
    if (last === null) return;
    this.#hasHeard = true;
    this.#recorder.recordProbe(planned, last, before);
    if (last.traffic && last.traffic !== before?.traffic)
      this.#traffic.add(planned.subject.instance, last.traffic, last.at);
    this.#inventory.hear(member, this.#health.failure !== null || this.#diagnoses.isOverdue);
    if (this.#isStarted) this.#pace.reportCost(member, this.#members.size);
    const events = this.#roles.update(planned.subject, before, last);
    this.#events.watch(this.#inventory.planned, last.at);
    const { lines, needsDiagnosis } = this.#events.hear(member, this.#options.clock.now());
    for (const event of [...lines, ...events])
      this.#options.store.addEvent(markedIfInDrill(event, readTraces(this.#options.folder))).catch(() => undefined);
    if (needsDiagnosis) this.#diagnoses.soon();
    // A server that refused writes and then stops answering has a second fault.
    const isNewFailure = !last.isUp && (before?.isUp !== false || (isAnswering(before) && !isAnswering(last)));
    const isNewlyLost = this.#brokenLinks.isNew(member, before);
    if (before?.isUp && last.failure?.reason === 'no-answer') this.#traffic.measureLate(planned);
    const isNewlyStrained = this.#strain.isNew(member, before);
    // Only now can it say what blocked it.
    const isUnblocked = last.isUp && before?.failure?.reason === 'no-answer';
    if (isNewFailure || isUnblocked || isNewlyLost || isNewlyStrained || events.length > 0) this.#diagnoses.soon();
    // TILT ends by itself, and would be shown until the next diagnosis.
    if (tiltOf(before) === 1 && tiltOf(last) === 0) this.#diagnoses.soon();
    // How bad a failure is depends on the other servers of the group.
    if (!this.#members.isFailing(planned.subject.group) || this.#isJudging) return;
    this.#isJudging = true;
    setImmediate(() => {
      this.#isJudging = false;
      this.#judge();
    });
  }

  #diagnosed(made: Diagnosis, found: readonly ProjectTarget[]): void {
    const targets = found.map(({ target }) => target.fact.name);
    const confirmed = withoutUnconfirmed(made, (instance) => this.#members.of(instance), targets);
    const diagnosis = withoutProxies(confirmed, [...this.#members]);
    this.#health.diagnosed();
    this.#inventory.learn(diagnosis, found);
    if (diagnosis.at >= this.#changedAt) {
      this.#changedAt = Number.POSITIVE_INFINITY;
      this.#incidents.forgetUnwatched();
    }
    this.#last = this.#options.shard === null ? diagnosis : partOf(diagnosis, this.#inventory.isOwn);
    this.#diagnosis = together(this.#diagnosis, this.#last);
    const subjects = this.#inventory.planned.flatMap(({ subject, proxyOf }) => (proxyOf ? [] : subject));
    this.#recorder.recordDiagnosis(diagnosis, subjects, this.#inventory.isOwn(null), this.#options.clock.now());
    this.#judge();
  }

  #hasNothingToJudge(): boolean {
    const { alerts, open } = this.#incidents;
    const isQuiet = !this.#hasHeard && alerts.alerts.length === 0 && open.length === 0;
    return isQuiet && Math.abs(this.#options.clock.now() - alerts.at) < quietEveryMs;
  }

  #judge(): void {
    // The first messages get their cause, too. A diagnosis that hangs fails after a minute.
    if (this.#health.isStarting) return;
    this.#hasHeard = false;
    this.#events.watch(this.#inventory.planned, this.#options.clock.now());
    const { isUnclear, ...news } = this.#incidents.judge(this.#recorder.series, {
      diagnosis: this.#last,
      isDiagnosing: this.#health.failure === null,
      planned: this.#inventory.planned,
      startOf: this.startOf,
      hasErrors: (servers) => servers.some(({ subject }) => this.#strain.hasErrors(this.#members.of(subject.instance))),
      mayFollowHost: (servers) => mayFollowHost(servers, this.#members, hostname()),
    });
    if (isUnclear) this.#diagnoses.soon();
    this.#now.update(this);
    if (news.incidents.length === 0 && news.notices.length === 0) return;
    this.#options.onNews({ ...news, incidents: news.incidents.filter(isTold) });
  }

  async #save(): Promise<void> {
    const servers = this.#inventory.planned.map(({ subject, targets, names = [] }) => ({
      group: subject.group,
      host: subject.host,
      names: [subject.group, subject.instance, ...targets, ...names],
    }));
    const { store, clock } = this.#options;
    const windows = this.#traffic.takeUnsaved();
    await Promise.all([
      this.#recorder.save({
        servers,
        alerts: this.#incidents.alerts,
        known: this.#inventory.known,
        tunnels: rememberedTunnels(),
      }),
      windows.length > 0 && store.addTraffic(windows, clock.now()),
    ]);
  }
}
