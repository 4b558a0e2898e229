import { maxClusterNodes } from '../../redis/replies/cluster-nodes.ts';
import { endpointAt } from '../../redis/target/render.ts';
import type { Endpoint, Target } from '../../redis/target/types.ts';
import type { DeclaredTarget } from '../sources/files/project/index.ts';
import { announcements } from '../sources/probes/announce.ts';
import { compareViews } from '../sources/probes/cluster-views.ts';
import { whyFarAddress } from '../sources/probes/identity/announced.ts';
import type { AnnouncedEndpoint } from '../sources/probes/interface.ts';
import type { LostReplica } from '../sources/probes/lost-replica.ts';
import type { Consumers } from '../sources/probes/machine.ts';
import { endpointsOf } from '../sources/probes/open-server.ts';
import { askerFor } from '../sources/probes/wire/probe-wire.ts';
import { recordConsumers } from '../targets/project/declared-facts.ts';
import { type ClusterRoutes, clusterRoutes } from '../targets/routes/cluster.ts';
import { declaredServerOf } from '../targets/routes/declared-server.ts';
import { type MemberRoutes, memberRoutes } from '../targets/routes/members.ts';
import { lookedBy, type Route, routeTo, skipPlace } from '../targets/routes/route.ts';
import { consumersOf } from './from-app.ts';
import type { Run } from './run.ts';
import { checkInPlace, checkServer } from './server.ts';

/** How far announcements are followed: target → what it names → what those name. */
const maxDepth = 3;
const maxEndpoints = 48;

/** Checks a target and all servers that it announces. `usable`: a data server behind it lets us in. */
export async function checkTarget(
  target: Target,
  declared: DeclaredTarget | null,
  run: Run,
): Promise<'usable' | 'unusable' | 'not-checked'> {
  const { fact } = target;
  const { model, context, cluster } = run;
  const declaredServer = declaredServerOf(declared, model, context.options.project);
  const entries = endpointsOf(target).map((entry) => (declaredServer ? { ...entry, declaredServer } : entry));
  const subject = entries[0]?.subject ?? fact.name;
  context.record('target', subject, fact.name, fact, context.clock.tick());
  const notContacted = { target: fact.name, subject: null };
  run.unanswered.add(notContacted);
  const inCluster = cluster === null ? null : await clusterRoutes(cluster, target, declared, entries, context);
  // A server in a cluster has no container on this machine.
  const consumers = inCluster === null ? consumersOf(declared, model, context.options.project) : [];
  const known = inCluster?.whole ?? (declared === null ? 'here' : await routeTo(declared, entries, context));
  const hasNoFile = declared?.container !== undefined && declared.server === null;
  const isReachedInPlace =
    known === 'in-place' ? await checkInPlace(entries, target, consumers, hasNoFile, context) : null;
  const route = known === 'in-place' && isReachedInPlace === null ? 'not' : known;
  run.unanswered.delete(notContacted);
  if (route !== known) skipPlace(declared, context);
  if (declared !== null) {
    const looked = lookedBy(route);
    recordConsumers(
      subject,
      fact.name,
      declared.consumers.map((consumer) => ({ ...consumer, looked })),
      context,
    );
  }
  if (route === 'not') return 'not-checked';
  if (route === 'in-place') return isReachedInPlace ? 'usable' : 'unusable';
  if (leadsNowhere(target)) return 'unusable';
  const toMember = memberRoutes(inCluster === null ? declared : null, model, context);
  const group = new ServerGroup(target, consumers, inCluster, toMember, run);
  await group.checkEntries(entries, route);
  return group.isUsable ? 'usable' : 'unusable';
}

/** A problem with the declaration that leaves nothing to contact. */
const leadsNowhere = ({ fact }: Target): boolean =>
  fact.problems.some(
    ({ kind, part, tolerated }) =>
      !tolerated &&
      ['invalid-url', 'unset-variable', 'unexpanded-variable'].includes(kind) &&
      part !== 'password' &&
      part !== 'username',
  );

/** The servers that a target names, and those that they announce. */
class ServerGroup {
  /** A data server lets us in. */
  isUsable = false;
  readonly #target: Target;
  readonly #consumers: Consumers;
  readonly #inCluster: ClusterRoutes | null;
  readonly #toMember: MemberRoutes;
  readonly #run: Run;
  readonly #seen = new Set<string>();
  readonly #checked: Endpoint[] = [];

  constructor(target: Target, consumers: Consumers, inCluster: ClusterRoutes | null, toMember: MemberRoutes, run: Run) {
    this.#target = target;
    this.#consumers = consumers;
    this.#inCluster = inCluster;
    this.#toMember = toMember;
    this.#run = run;
  }

  async checkEntries(entries: readonly Endpoint[], route: Route): Promise<void> {
    for (const { subject } of entries) this.#seen.add(subject);
    const checked = Promise.all(
      entries.map(async (entry, index) => {
        this.#learn(entry, { from: 'target', by: 'target', as: 'entry' });
        const own = index === 0 ? null : await this.#toMember(entry);
        if (own !== null) return this.#check(own.endpoint, this.#target, own.route, 0);
        return this.#check(entry, this.#target, this.#inCluster?.toEntry(entry) ?? route, 0);
      }),
    );
    const lost = route === 'here' ? this.#lostReplicas() : [];
    await Promise.all([checked, ...lost.map((each) => this.#checkLost(each, checked))]);
    await compareViews(this.#checked, this.#target, this.#run.context);
  }

  #lostReplicas(): LostReplica[] {
    const { lostReplicas = [] } = this.#run.context.options;
    return lostReplicas.filter(({ target }) => target === this.#target.fact.name);
  }

  /** `others`: the check of all other servers, which may name this one. */
  async #checkLost({ host, port, by, wasLinked }: LostReplica, others: Promise<unknown>): Promise<void> {
    const [{ context }, { name, addresses }] = [this.#run, this.#target.fact];
    const isOrphan = () => context.get('connect', by, name)?.used === null;
    await Promise.race([others, context.known('connect', by, name, context.remaining())]);
    // The search for why a primary is down may use up the time. Without its replica, the fix would be to start it.
    if (!isOrphan() || addresses.length > 1) await others;
    if (wasLinked && !isOrphan()) return;
    const endpoint = { ...endpointAt(host, port), announcedBy: by };
    if (this.#seen.has(endpoint.subject)) return;
    this.#seen.add(endpoint.subject);
    if (await this.#skipsFar(endpoint)) return;
    this.#learn(endpoint, { from: 'replication', by, as: 'replica' });
    await this.#check(endpoint, this.#learnedTarget('replica'), 'here', maxDepth);
  }

  async #check(endpoint: Endpoint, asTarget: Target, route: Route, depth: number): Promise<void> {
    if (route === 'not') return;
    const reachable = typeof route === 'object' ? { ...endpoint, via: route } : endpoint;
    this.#checked.push(reachable);
    const from = { isAbsent: route === 'absent' || route === 'refused', isElsewhere: this.#inCluster !== null };
    if (await checkServer(reachable, asTarget, from, this.#consumers, this.#run)) this.isUsable = true;
    // The survey lists the others of this machine, and no further server gets this one's password.
    if (depth >= maxDepth || this.#target.fact.isSurveyed) return;
    await Promise.all(
      this.#announcedBy(reachable).map(async ({ endpoint: announced, as, from: source }) => {
        if (source === 'replication' && (await this.#skipsFar(announced))) return;
        this.#learn(announced, { from: source, by: endpoint.subject, as });
        const own = await this.#toMember(announced);
        if (own !== null) return this.#check(own.endpoint, this.#learnedTarget(as), own.route, depth + 1);
        // A server of the cluster names others by addresses that mean nothing here.
        const onward = this.#inCluster === null ? 'here' : await this.#inCluster.toLearned(announced);
        const published = this.#target.routes?.[announced.subject];
        // Clients use the addresses of Sentinel and cluster, so those have to work as they are.
        const isBetweenServers = source === 'replication' && this.#inCluster === null;
        const via = published ?? (isBetweenServers ? await this.#toNeighbour(announced, reachable) : undefined);
        await this.#check(announced, this.#learnedTarget(as), via ?? onward, depth + 1);
      }),
    );
  }

  /** Only servers use the addresses of replication, so one that a tunnel leaves out is no fault. */
  async #skipsFar(announced: Endpoint): Promise<boolean> {
    const { context } = this.#run;
    const why = await whyFarAddress(announced, this.#target, askerFor(this.#target, context.signal));
    if (why !== null) context.skip(announced.subject, why);
    return why !== null;
  }

  async #toNeighbour(announced: Endpoint, by: Endpoint): Promise<Endpoint['via']> {
    const { findNeighbour } = await import('../sources/probes/machine.ts');
    return (await findNeighbour(announced, by, this.#run.context))?.via;
  }

  /** Announced servers that weren't known before. */
  #announcedBy(endpoint: Endpoint): AnnouncedEndpoint[] {
    const { context } = this.#run;
    const added: AnnouncedEndpoint[] = [];
    for (const one of announcements(endpoint, this.#target, context)) {
      if (this.#seen.has(one.endpoint.subject)) continue;
      // A node may have a second name, so a cluster's limit is on top of the others.
      const most = maxEndpoints + (one.from === 'cluster' ? maxClusterNodes : 0);
      if (this.#seen.size >= most) {
        const { name } = this.#target.fact;
        context.skip({ what: `more servers of ${name}`, target: name }, `one run checks at most ${most} servers`);
        break;
      }
      this.#seen.add(one.endpoint.subject);
      added.push(one);
    }
    return added;
  }

  #learn(
    { subject }: Endpoint,
    data: { from: AnnouncedEndpoint['from'] | 'target'; by: string; as: AnnouncedEndpoint['as'] },
  ): void {
    const { context } = this.#run;
    context.record('learned', subject, this.#target.fact.name, data, context.clock.tick());
  }

  /** Announced servers get the same credentials, and replicas are not written to. */
  #learnedTarget(as: AnnouncedEndpoint['as']): Target {
    const target = this.#target;
    return as === 'replica' ? { ...target, fact: { ...target.fact, readOnly: true } } : target;
  }
}
