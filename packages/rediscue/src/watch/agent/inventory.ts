import { existsSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename } from 'node:path';
import { quoted } from '../../common/text/quoted.ts';
import type { ProjectTarget } from '../../run/diagnose/find-targets.ts';
import type { Diagnosis } from '../incidents/index.ts';
import { channelContextOf } from '../notices/channels.ts';
import { ProxySearch } from '../proxy/search.ts';
import type { Subject } from '../subject.ts';
import { type ChosenTarget, chooseTargets } from './choose-targets.ts';
import { DeclaredChanges } from './declared-changes.ts';
import { diagnosisInterval, lacksReplicas } from './diagnosis-interval.ts';
import { hasLostPrimary, type KnownTarget, type KnownTargets, learn, nothingKnown } from './known-targets.ts';
import type { Member, Members } from './members.ts';
import { namedBy } from './named.ts';
import type { AgentOptions } from './options.ts';
import { type PlannedServer, plan } from './plan.ts';
import { lacksToken } from './session-messages.ts';
import { ownership } from './shard.ts';

interface Options
  extends Pick<Required<AgentOptions>, 'shard' | 'store' | 'clock' | 'network' | 'folder' | 'environment'> {
  members: Members;
  /** It is no longer watched under this name. */
  onRemoved: (subject: Subject) => void;
}

/** For each target, as in a diagnosis. */
const maxAnnounced = 48;

/** A server that ran here holds data in files of its own. */
const byHand = 'Start it again with its own settings and data: a new server would be empty';

/**
 * How to start a server as it was started before: the command, where it is known. Null for one that never ran as far as
 * we know.
 */
function startAgain(
  { subject, endpoint, isSentinel }: PlannedServer,
  { started, runIds }: Pick<KnownTarget, 'started' | 'runIds'>,
  machine: string,
): string | null {
  const { instance, host } = subject;
  const command = started[instance];
  if (runIds[instance] === undefined) return null;
  if (command?.byManager) return command.byManager.map(quoted).join(' ');
  if (host !== machine || endpoint.via !== undefined || command === undefined) return isSentinel ? null : byHand;
  const program = command.program ?? 'redis-server';
  // A server that was found on the search path reports its folder followed by the program's name.
  const found = existsSync(program) ? program : basename(program);
  return [found, command.configFile, '--daemonize', 'yes', ...(isSentinel ? ['--sentinel'] : [])].map(quoted).join(' ');
}

/** Which servers there are: those that the project declares, and those that they name. Each one gets a probe. */
export class Inventory {
  readonly #options: Options;
  readonly #declared = new DeclaredChanges();
  readonly #proxies: ProxySearch;
  readonly #variable: (name: string) => string | undefined;
  #known: KnownTargets = {};
  #planned: readonly PlannedServer[] = [];
  #found: readonly ProjectTarget[] = [];
  /** When the last search for the targets began that no diagnosis came with. */
  #foundAt = 0;
  /** The last diagnosis ran out of time, or there was none yet. */
  #isIncomplete = true;
  #lacksReplicas = false;
  #isClosed = false;
  #isOwn: ReturnType<typeof ownership> = () => true;

  constructor(options: Options) {
    this.#options = options;
    const { network, folder, environment } = options;
    this.#variable = channelContextOf(folder, { environment }).variable;
    this.#proxies = new ProxySearch(
      async (target) => (await network.groupBehind?.(target, environment)) ?? null,
      (name, behind) => {
        const known = this.#known[name] ?? nothingKnown;
        if (this.#isClosed || JSON.stringify(known.behind) === JSON.stringify(behind)) return;
        this.#known = { ...this.#known, [name]: { ...known, behind } };
        this.#replan();
      },
    );
  }

  get known(): KnownTargets {
    return this.#known;
  }

  get planned(): readonly PlannedServer[] {
    return this.#planned;
  }

  /** Whether a target belongs to this shard. */
  readonly isOwn = (target: string | null): boolean => this.#isOwn(target);

  /** A search that ends after this starts no probes. */
  close(): void {
    this.#isClosed = true;
  }

  /** Takes over what the last agent knew. */
  restore(known: KnownTargets | undefined): void {
    this.#known = known ?? this.#known;
  }

  /** How to start a server as it was started before; null for one that never ran. */
  startOf({ subject: { instance } }: PlannedServer): string | null {
    const planned = this.#options.members.of(instance)?.planned;
    const known = planned && this.#known[planned.target.fact.name];
    return planned && known ? startAgain(planned, known, hostname()) : null;
  }

  diagnosisIntervalMs(hasFailed: boolean): number {
    const skipped = new Set(this.#found.filter(lacksToken).map(({ target }) => target.fact.name));
    const known = Object.fromEntries(Object.entries(this.#known).filter(([name]) => !skipped.has(name)));
    return diagnosisInterval({ hasFailed: hasFailed || this.#lacksReplicas, known, planned: this.#planned });
  }

  chooseTargets(found: readonly ProjectTarget[], isUrgent: boolean): ChosenTarget[] | null {
    const failing = [...this.#options.members].flatMap(({ failures, planned }) =>
      failures > 0 ? planned.targets : [],
    );
    return chooseTargets(found, isUrgent, { lookedAt: (name) => this.#diagnosedAt(name), failing: new Set(failing) });
  }

  learn(diagnosis: Diagnosis, found: readonly ProjectTarget[]): void {
    const before = this.#known;
    this.#known = learn(this.#known, {
      at: diagnosis.at,
      only: diagnosis.only,
      targets: found.map(({ target }) => target.fact.name),
      evidence: diagnosis.report.evidence,
      answers: (instance) => {
        const last = this.#options.members.of(instance)?.last;
        return last?.isUp === true && last.at >= diagnosis.at && !hasLostPrimary(last);
      },
    });
    this.#isIncomplete = diagnosis.report.status === 'unknown';
    // The diagnosis may have run out of time before it asked for servers that the probes still hear of.
    for (const member of this.#options.members)
      if ((member.last?.at ?? 0) >= diagnosis.at)
        this.#add(member, (target, instance) => before[target]?.announced[instance] !== undefined);
    this.#lacksReplicas = lacksReplicas(diagnosis.report, this.#known);
    this.#found = found;
    this.#replan();
  }

  /** The targets, without a diagnosis of them. */
  setTargets(found: readonly ProjectTarget[], at: number): void {
    [this.#found, this.#foundAt] = [found, at];
    this.#replan();
  }

  /**
   * Follows what a server has just named. While diagnoses work, replicas are left to them: only they know which
   * addresses lead to the same server.
   */
  hear(member: Member, isUndiagnosed: boolean): void {
    this.#searchProxies(member);
    if (!member.planned.isSentinel && !isUndiagnosed && !this.#isIncomplete) return;
    if (this.#add(member, () => true)) this.#replan();
  }

  #searchProxies(member: Member): void {
    const { targets, proxyOf } = member.planned;
    if (member.planned.isSentinel) return;
    for (const name of proxyOf ? [proxyOf.target] : targets) {
      const found = this.#found.find(({ target }) => target.fact.name === name);
      // A known proxy is only asked again after its own probe.
      if (found && (proxyOf || !this.#known[name]?.behind)) this.#proxies.hear(found.target, member);
    }
  }

  /** Whether it names a server that was unknown or missed. */
  #add(member: Member, isWanted: (target: string, instance: string) => boolean): boolean {
    const { target, subject } = member.planned;
    const { name } = target.fact;
    const known = this.#known[name] ?? nothingKnown;
    const entries = this.#found.find((each) => each.target.fact.name === name)?.entries ?? [];
    const added = namedBy(member, hostname())
      .filter((each) => (known.announced[each.subject]?.at ?? -1) < known.at && isWanted(name, each.subject))
      .filter((each) => !entries.some((entry) => entry.subject === each.subject))
      .slice(0, Math.max(0, maxAnnounced - Object.keys(known.announced).length))
      .map(({ subject: instance, host, port }) => {
        const at = Math.max(known.at, member.last?.at ?? 0);
        return [instance, { host, port, by: subject.instance, isSentinel: false, at }] as const;
      });
    if (added.length === 0) return false;
    const announced = { ...known.announced, ...Object.fromEntries(added) };
    this.#known = { ...this.#known, [name]: { ...known, announced } };
    return true;
  }

  /** When it was last seen to belong to the project: the files declared it, or a server of its group named it. */
  #confirmedAt({ targets: own, endpoint, proxyOf }: PlannedServer): number {
    const targets = proxyOf ? [proxyOf.target] : own;
    const diagnosedAt = Math.max(...targets.map((name) => this.#diagnosedAt(name)));
    if (this.#foundAt <= diagnosedAt) return diagnosedAt;
    if (endpoint.announcedBy === undefined) return this.#foundAt;
    const isNaming = (member: Member) =>
      member.planned.targets.some((name) => targets.includes(name)) &&
      namedBy(member, hostname()).some(({ subject }) => subject === endpoint.subject);
    const namedAt = [...this.#options.members].filter(isNaming).map(({ last }) => last?.at ?? 0);
    return Math.max(diagnosedAt, ...namedAt);
  }

  #replan(): void {
    const found = this.#found;
    const { shard, store, clock, members, onRemoved } = this.#options;
    const all = plan(found, this.#known, hostname(), this.#variable);
    this.#isOwn = ownership(shard, all);
    this.#planned = all.filter(({ targets: [first = null], proxyOf }) => this.#isOwn(proxyOf?.target ?? first));
    for (const event of this.#declared.update(found, all, clock.now())) store.addEvent(event).catch(() => undefined);
    for (const subject of members.replace(this.#planned, (server) => this.#confirmedAt(server))) onRemoved(subject);
  }

  #diagnosedAt(target: string): number {
    return this.#known[target]?.at ?? 0;
  }
}
